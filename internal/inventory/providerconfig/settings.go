// Package providerconfig reads the ownership settings and regions of a configuration's provider blocks, for the commands.
// A provider gets its settings from the CLI instead.
package providerconfig

import (
	"cmp"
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
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/gocty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/declarations"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Block has the ownership settings of one aws or estate provider block, without those of the environment.
type Block struct {
	ownership.Settings
	// Name includes the alias. Module is "" or a prefix of addresses, such as "module.net.".
	Name, Module string
	// Native is true for a block of this provider, and false for one of hashicorp/aws.
	Native bool
	// SetsEstate is true if the block has an estate argument, and constant if that uses no variables.
	SetsEstate, constant bool
}

// Settings are the provider blocks of a configuration.
type Settings struct {
	// Tree is set by Load.
	Tree       *configuration.Tree
	Evaluation *configuration.Evaluation
	Blocks     []Block
	// VariablesSet is true if the command requires the variables that a plan gets. Otherwise a default may replace the
	// real value, and only a constant estate can be relied on.
	VariablesSet bool
}

// New reads the provider blocks of an evaluated configuration.
func New(e *configuration.Evaluation) (Settings, error) {
	blocks, err := providerBlocks(e.Root())
	return Settings{Evaluation: e, Blocks: blocks}, err
}

// Load reads the provider blocks of a root module and its descendants. Modules that are not installed and variables
// without a value are errors only if an exclusion depends on them. functions returns those that providers define.
func Load(
	dir string, o configuration.LoadOptions, functions func(*configuration.Tree) map[string]function.Function,
) (s Settings, warnings hcl.Diagnostics, err error) {
	tree, diags := configuration.LoadWith(dir, o)
	if tree.Root == nil {
		return Settings{}, nil, diags
	}
	values, more := configuration.ReadValues(tree, os.Environ(), o.Variables)
	more = slices.DeleteFunc(more, func(d *hcl.Diagnostic) bool { return isMissingValue(tree, d) })
	for _, d := range append(diags, more...) {
		if d.Severity == hcl.DiagError {
			warning := *d
			warning.Severity = hcl.DiagWarning
			warnings = append(warnings, &warning)
		}
	}
	s, err = New(configuration.Evaluate(tree, configuration.Options{Values: values, Functions: functions(tree)}))
	s.Tree = tree
	return s, warnings, err
}

// isMissingValue reports whether a diagnostic of ReadValues is about a variable without a value. Only that one points to
// the variable's declaration, because the others have a value to point to.
func isMissingValue(tree *configuration.Tree, d *hcl.Diagnostic) bool {
	for _, v := range tree.Root.Variables {
		if d.Subject != nil && *d.Subject == v.Range {
			return true
		}
	}
	return false
}

// ConfiguresWrapper reports whether a block of hashicorp/aws has an estate argument.
func (p Settings) ConfiguresWrapper() bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.SetsEstate && !b.Native })
}

// PreviousEstates returns the previous_estates of the provider blocks that are for an estate.
func (p Settings) PreviousEstates(estate string) (names []string) {
	for _, b := range p.Blocks {
		if !b.EstateUnknown && cmp.Or(b.Estate, estate) == estate {
			names = append(names, b.PreviousEstates...)
		}
	}
	return names
}

// Wrapped reports whether the provider maintains ownership tags itself. Only then does a state record bindings.
func (p Settings) Wrapped(resources []inventory.StateResource) bool {
	return os.Getenv(ownership.EstateVariable) != "" || p.ConfiguresWrapper() ||
		slices.ContainsFunc(resources, func(r inventory.StateResource) bool { return r.Binding != "" })
}

// Declared returns a test of whether the configuration has, or may have, an address. It evaluates at its first use.
func (p Settings) Declared() func(markers.Address) bool {
	known := sync.OnceValue(func() map[string]bool {
		listing, out := p.Evaluation.List(), map[string]bool{}
		for _, i := range listing.Instances {
			if i.Mode == addrs.Managed {
				out[i.Address.Escaped()] = true
			}
		}
		for _, block := range listing.Unexpanded {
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

// Apply gives each resource the settings of its provider block, or of all blocks if its own is not known. After an
// error, the resources must not be used.
func (p Settings) Apply(ctx context.Context, ui console.UI, all []inventory.StateResource) error {
	_, err := console.Compute(ctx, ui, "Evaluating the configuration", func() (struct{}, error) {
		p.apply(all)
		return struct{}{}, nil
	})
	return err
}

func (p Settings) apply(all []inventory.StateResource) {
	byKind := map[bool][]Block{}
	for _, b := range p.Blocks {
		byKind[b.Native] = append(byKind[b.Native], b)
	}
	providers := map[string]string{}
	if len(p.Blocks) > 0 {
		for _, i := range p.Evaluation.List().Instances {
			if name, ok := i.Provider(); ok && i.Mode == addrs.Managed {
				providers[i.Address.Block().String()] = name
			}
		}
	}
	for i, r := range all {
		name, known := providers[r.Address.Block().String()]
		blocks := byKind[r.IsNative()]
		for _, b := range blocks {
			if known && (b.Name != name || b.Module != "") {
				continue
			}
			s := &all[i].Provider
			s.PreviousEstates = append(s.PreviousEstates, b.PreviousEstates...)
			s.Excluded = s.Excluded || b.Excluded.Covers(r.Address.Type, r.Address)
			if (known || len(blocks) == 1) && (b.constant || p.VariablesSet) {
				s.Estate = b.Estate
			}
		}
	}
}

// providerBlocks evaluates the aws and estate provider blocks of a module and its descendants.
func providerBlocks(m *configuration.Instance) ([]Block, error) {
	var out []Block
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
			b.Native = local == own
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

func readProviderBlock(m *configuration.Instance, block *configuration.Resource, rep configuration.Repetition) (Block, error) {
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
	b := Block{Name: block.Type, Module: addrs.ModulePath(m.Path)}
	var args ownership.Arguments
	if estate := block.Args[ownership.EstateArgument]; estate != nil {
		b.SetsEstate, b.constant = true, len(estate.Expr.Variables()) == 0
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
