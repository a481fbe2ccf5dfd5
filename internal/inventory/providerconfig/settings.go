// Package providerconfig reads the ownership and access settings of a configuration's provider blocks, for the commands.
// A provider gets its settings from the CLI instead.
package providerconfig

import (
	"cmp"
	"os"
	"slices"
	"sync"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Block has the settings of one aws or estate provider block, without those of the environment.
type Block struct {
	ownership.Settings
	// Name includes the alias. Module is "" or a prefix of addresses, such as "module.net.".
	Name, Module string
	// Key is that of a block with for_each, such as ["eu"], or "".
	Key string
	// Access is an object with the arguments that concern access to AWS. It has unknown values where a plan must read them.
	Access cty.Value
	// Native is true for a block of this provider, and false for one of hashicorp/aws.
	Native bool
	// SetsEstate is true if the block has an estate argument, and constant if that uses no variables.
	SetsEstate, constant bool
	// IgnoresOwnership is true if ignore_tags covers the ownership tags, as it must without the wrapper.
	IgnoresOwnership bool
	// source is that of the provider, as the module names it.
	source string
}

// Address identifies the block, as in "aws", "aws.by_region["eu"]" and "module.net.aws.eu".
func (b Block) Address() string { return b.Module + b.Name + b.Key }

// Settings are the provider blocks of a configuration.
type Settings struct {
	// Tree is set by Load.
	Tree       *configuration.Tree
	Evaluation *configuration.Evaluation
	Blocks     []Block
	// VariablesSet is true if the command requires the variables that a plan gets. Otherwise a default may replace the
	// real value, and only a constant estate can be relied on.
	VariablesSet bool
	// UnsetVariables are the required variables that have no value. Load sets them.
	UnsetVariables []string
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
	var unset []string
	more = slices.DeleteFunc(more, func(d *hcl.Diagnostic) bool {
		name, missing := missingVariable(tree, d)
		if missing {
			unset = append(unset, name)
		}
		return missing
	})
	for _, d := range append(diags, more...) {
		if d.Severity == hcl.DiagError {
			warning := *d
			warning.Severity = hcl.DiagWarning
			warnings = append(warnings, &warning)
		}
	}
	s, err = New(configuration.Evaluate(tree, configuration.Options{Values: values, Functions: functions(tree)}))
	s.Tree, s.UnsetVariables = tree, slices.Sorted(slices.Values(unset))
	return s, warnings, err
}

// missingVariable returns the variable if a diagnostic of ReadValues is about one without a value. Only that one points to
// the variable's declaration, because the others have a value to point to.
func missingVariable(tree *configuration.Tree, d *hcl.Diagnostic) (name string, ok bool) {
	for name, v := range tree.Root.Variables {
		if d.Subject != nil && *d.Subject == v.Range {
			return name, true
		}
	}
	return "", false
}

// ConfiguresWrapper reports whether a block of hashicorp/aws has an estate argument.
func (p Settings) ConfiguresWrapper() bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.SetsEstate && !b.Native })
}

// AllEstates returns every estate and previous estate that the provider blocks or the environment name.
func (p Settings) AllEstates() []string {
	names := []string{os.Getenv(ownership.EstateVariable)}
	for _, b := range p.Blocks {
		names = append(append(names, b.Estate), b.PreviousEstates...)
	}
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool { return name == "" })
}

// IgnoresOwnership reports whether a block of hashicorp/aws in the root module ignores the ownership tags.
func (p Settings) IgnoresOwnership() bool {
	return slices.ContainsFunc(p.Blocks, func(b Block) bool { return b.IgnoresOwnership && b.Module == "" && !b.Native })
}

// RemovingBlocks returns the provider blocks whose applies would remove ownership tags from resources, if hashicorp/aws runs
// without the wrapper.
func (p Settings) RemovingBlocks(resources []inventory.StateResource) (addresses []string) {
	for _, r := range resources {
		block := cmp.Or(r.Provider.Block, "aws")
		ignores := func(b Block) bool { return b.IgnoresOwnership && b.Address() == block }
		if r.Taggable && !r.IsNative() && !slices.Contains(addresses, block) && !slices.ContainsFunc(p.Blocks, ignores) {
			addresses = append(addresses, block)
		}
	}
	return addresses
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

// Estates returns the estates that a plan would use, in the order of the blocks. TOFU_ESTATE counts if a block sets none.
func (p Settings) Estates() (names []string, err error) {
	usesVariable := func(b Block) bool { return b.Estate == "" && !b.EstateUnknown }
	if len(p.Blocks) == 0 || slices.ContainsFunc(p.Blocks, usesVariable) {
		environment, invalid := ownership.ReadSettings(ownership.Arguments{}, os.Getenv)
		if len(invalid) > 0 {
			return nil, invalid[0]
		}
		names = append(names, environment.Estate)
	}
	for _, b := range p.Blocks {
		if !slices.Contains(names, b.Estate) {
			names = append(names, b.Estate)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" }), nil
}
