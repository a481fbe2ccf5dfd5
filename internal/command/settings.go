package command

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/gocty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/offline"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// providerBlock has the ownership settings of one aws or estate provider block, without those of the environment.
type providerBlock struct {
	ownership.Settings
	name, module string
	native       bool
	// setsEstate is true if the block has an estate argument, and constant if that uses no variables.
	setsEstate, constant bool
}

// providerSettings are the provider blocks of a configuration.
type providerSettings struct {
	evaluation *configuration.Evaluation
	blocks     []providerBlock
	// variablesSet is true if the command requires the variables that a plan gets. Otherwise a default may stand in for
	// the real value, and only a constant estate can be relied on.
	variablesSet bool
}

func newProviderSettings(e *configuration.Evaluation) (providerSettings, error) {
	blocks, err := providerBlocks(e.Root())
	return providerSettings{evaluation: e, blocks: blocks}, err
}

// readSettings loads the provider blocks. Modules that are not installed and variables without a value are errors only
// if an exclusion depends on them.
func (o *configOptions) readSettings(in *invocation) (providerSettings, error) {
	tree, diags := o.loadTree(in.dir)
	if tree.Root == nil {
		return providerSettings{}, diags
	}
	in.tree = tree
	values, more := configuration.ReadValues(tree, os.Environ(), o.variables)
	for _, d := range append(diags, more...) {
		if d.Severity == hcl.DiagError && d.Summary != "No value for required variable" {
			warning := *d
			warning.Severity = hcl.DiagWarning
			in.add(hcl.Diagnostics{&warning})
		}
	}
	e := configuration.Evaluate(tree, configuration.Options{Values: values, Functions: offline.Functions(tree)})
	return newProviderSettings(e)
}

// wrapped reports whether the provider maintains ownership tags itself. Only then does a state record bindings.
func (p providerSettings) wrapped(resources []inventory.StateResource) bool {
	return os.Getenv(ownership.EstateVariable) != "" ||
		slices.ContainsFunc(p.blocks, func(b providerBlock) bool { return b.setsEstate && !b.native }) ||
		slices.ContainsFunc(resources, func(h inventory.StateResource) bool { return h.Binding != "" })
}

// declared returns a test of whether the configuration has, or may have, an address. It evaluates at its first use.
func (p providerSettings) declared() func(markers.Address) bool {
	known := sync.OnceValue(func() map[string]bool {
		listing, out := p.evaluation.List(), map[string]bool{}
		for _, i := range listing.Instances {
			if i.Mode == addrs.Managed {
				out[i.Address.Escaped()] = true
			}
		}
		for _, block := range listing.Unsettled {
			out["in "+block.Block] = true
		}
		return out
	})
	return func(a markers.Address) bool {
		plain := a
		plain.Index = markers.Index{}
		return known()[a.Escaped()] || known()["in "+plain.String()]
	}
}

// apply gives each resource the settings of its provider block, or of all blocks if its own is not known.
func (p providerSettings) apply(all []inventory.StateResource) {
	byKind := map[bool][]providerBlock{}
	for _, b := range p.blocks {
		byKind[b.native] = append(byKind[b.native], b)
	}
	providers := map[string]string{}
	if len(p.blocks) > 0 {
		for _, i := range p.evaluation.List().Instances {
			if name, ok := i.Provider(); ok && i.Mode == addrs.Managed {
				providers[i.Address.Block().String()] = name
			}
		}
	}
	for i, h := range all {
		name, known := providers[h.Address.Block().String()]
		blocks := byKind[isNative(h)]
		for _, b := range blocks {
			if known && (b.name != name || b.module != "") {
				continue
			}
			s := &all[i].Provider
			s.PreviousEstates = append(s.PreviousEstates, b.PreviousEstates...)
			s.Excluded = s.Excluded || b.Excluded.Covers(h.Address.Type, h.Address)
			if (known || len(blocks) == 1) && (b.constant || p.variablesSet) {
				s.Estate = b.Estate
			}
		}
	}
}

// applySettings is apply as a step that can be interrupted. After an error, the resources must not be used.
func (in *invocation) applySettings(ctx context.Context, p providerSettings, all []inventory.StateResource) error {
	_, err := compute(ctx, in, evaluating, func() (struct{}, error) {
		p.apply(all)
		return struct{}{}, nil
	})
	return err
}

// providerBlocks evaluates the aws and estate provider blocks of a module and its descendants.
func providerBlocks(m *configuration.Instance) ([]providerBlock, error) {
	var out []providerBlock
	for _, name := range slices.Sorted(maps.Keys(m.Module.Configurations)) {
		local, _, _ := strings.Cut(name, ".")
		own, _ := declarations.LocalName(m.Module)
		if local != own && local != "aws" && !strings.HasSuffix(m.Module.Providers[local], "hashicorp/aws") {
			continue
		}
		block := m.Module.Configurations[name]
		repetitions := []configuration.Repetition{{}}
		if x := m.Expand(block); len(x.Instances) > 0 { // OpenTofu allows for_each here
			repetitions = x.Instances
		}
		for _, rep := range repetitions {
			b, err := readProviderBlock(m, block, rep)
			if err != nil {
				return nil, fmt.Errorf("provider %s (%s): %w", name, block.Range, err)
			}
			b.native = local == own
			out = append(out, b)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(m.Module.Calls)) {
		for _, child := range m.Called(m.Module.Calls[name]) {
			more, err := providerBlocks(child)
			if err != nil {
				return nil, err
			}
			out = append(out, more...)
		}
	}
	return out, nil
}

func readProviderBlock(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition) (providerBlock, error) {
	decode := func(name string, typ cty.Type, into any) bool {
		if block.Args[name] == nil {
			return true
		}
		v, ok := m.Value(block.Args[name].Expr, rep)
		if !ok {
			return false
		}
		v, _ = v.UnmarkDeep()
		v, err := convert.Convert(v, typ)
		return err == nil && (v.IsNull() || gocty.FromCtyValue(v, into) == nil)
	}
	b := providerBlock{name: block.Type, module: addrs.ModulePath(m.Path)}
	var args ownership.Arguments
	if estate := block.Args[ownership.EstateArgument]; estate != nil {
		b.setsEstate, b.constant = true, len(estate.Expr.Variables()) == 0
		if !decode(ownership.EstateArgument, cty.String, &args.Estate) {
			args.Estate, args.EstateUnknown = nil, true
		}
	}
	// Unknown previous names are safe to omit: resources that are tagged with them are left alone and reported.
	if !decode(ownership.PreviousEstatesArgument, cty.List(cty.String), &args.PreviousEstates) {
		args.PreviousEstates = nil
	}
	exclusions := map[string]*[]string{
		ownership.ExcludeTypesArgument: &args.ExcludeTypes, ownership.ExcludeAddressesArgument: &args.ExcludeAddresses,
	}
	for _, name := range slices.Sorted(maps.Keys(exclusions)) {
		if !decode(name, cty.List(cty.String), exclusions[name]) {
			return b, fmt.Errorf("%s is not a known list of strings; set the variables that it uses with -var or -var-file", name)
		}
	}
	var invalid []*ownership.SettingError
	b.Settings, invalid = ownership.ReadSettings(args, func(string) string { return "" })
	for _, err := range invalid {
		if exclusions[err.Name] != nil { // an invalid name may come from a variable's default, and is for a plan to report
			return b, err
		}
	}
	return b, nil
}
