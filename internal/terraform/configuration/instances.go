package configuration

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/dynblock"
	"github.com/hashicorp/hcl/v2/hcldec"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// ResourceInstance is one entry of the flat list.
type ResourceInstance struct {
	Mode addrs.Mode
	// Address is where the state will hold it; for data sources and ephemeral resources without their mode.
	Address  markers.Address
	Resource *Resource
	// Module is the instance of the module that holds the block.
	Module *Instance
	Repetition
}

// String is the address as a state list shows it.
func (r ResourceInstance) String() string { return addrs.Format(addrs.Steps(r.Mode, r.Address)) }

// StandsForAll tells whether nobody knows yet which instances there are in the place of this one.
func (r ResourceInstance) StandsForAll() bool {
	for i := r.Module; i != nil; i = i.parent {
		if i.rep.unknown {
			return true
		}
	}
	return r.unknown
}

// HasBlock tells whether the instance's block holds one of this type, as it stands or made by a dynamic one.
func (r ResourceInstance) HasBlock(typ string) bool {
	return slices.ContainsFunc(r.Resource.Blocks, func(b *hclsyntax.Block) bool {
		return b.Type == typ || b.Type == "dynamic" && slices.Contains(b.Labels, typ)
	})
}

// Blocks evaluates the nested blocks of an instance as the tools do, dynamic ones included. False says that they have no value here.
func (r ResourceInstance) Blocks(spec hcldec.Spec) (cty.Value, bool) {
	i, body := r.Module, &hclsyntax.Body{Blocks: r.Resource.Blocks, SrcRange: r.Resource.Range, EndRange: r.Resource.Range}
	var ctx *hcl.EvalContext
	var isThere bool
	if !i.e.attempt(func() { ctx, isThere = i.scope(dynblock.VariablesHCLDec(body, spec), r.Repetition) }) || !isThere {
		return cty.DynamicVal, false
	}
	value, diags := hcldec.Decode(dynblock.Expand(body, ctx), spec, ctx)
	return value, !diags.HasErrors()
}

// Listing is the flat list of a configuration.
type Listing struct {
	Instances []ResourceInstance
	// Unsettled are the blocks of which the configuration does not say what instances they have: nothing of them is among Instances.
	Unsettled []Unsettled
}

// Unsettled is a block whose expansion is not known.
type Unsettled struct {
	// Block is its address without a key, of a resource or a module.
	Block string
	Expansion
	// Mode is that of a resource, and Managed for a module.
	Mode addrs.Mode
}

// Covers tells whether an address is that of one of the block's instances, or of something in them.
func (u Unsettled) Covers(address string) bool {
	rest, ok := strings.CutPrefix(address, u.Block)
	return ok && (rest == "" || rest[0] == '[' || rest[0] == '.')
}

// List expands the whole tree. What is wrong with an expansion is among the evaluation's diagnostics.
func (e *Evaluation) List() Listing {
	var out Listing
	isSettled := func(i *Instance, c *Call) bool { return i.expansion("module."+c.Name, c.Repeat).Unknown == nil }
	e.root.walk(isSettled, func(i *Instance) {
		for _, reference := range sorted(i.Module.Resources) {
			r := i.Module.Resources[reference]
			if x := i.Expand(r); x.Unknown != nil {
				out.Unsettled = append(out.Unsettled, Unsettled{Block: addrs.ModulePath(i.Path) + reference, Expansion: x, Mode: r.Mode})
			} else {
				out.Instances = append(out.Instances, i.Instances(r)...)
			}
		}
		for _, name := range sorted(i.Module.Calls) {
			if c := i.Module.Calls[name]; !isSettled(i, c) {
				out.Unsettled = append(out.Unsettled, Unsettled{Block: addrs.ModulePath(i.Path) + "module." + name, Expansion: i.expansion("module."+name, c.Repeat)})
			}
		}
	})
	slices.SortFunc(out.Instances, compare)
	return out
}

// walk visits a module instance and those below it, parents first; into tells whether to follow a call, nil for all.
func (i *Instance) walk(into func(*Instance, *Call) bool, visit func(*Instance)) {
	visit(i)
	for _, name := range sorted(i.Module.Calls) {
		if c := i.Module.Calls[name]; into == nil || into(i, c) {
			for _, child := range i.Called(c) {
				child.walk(into, visit)
			}
		}
	}
}

// Instances are those of a block of this module, or the one that stands for all.
func (i *Instance) Instances(r *Resource) []ResourceInstance {
	var out []ResourceInstance
	for _, rep := range i.Expand(r).Instances {
		out = append(out, ResourceInstance{
			Mode: r.Mode, Resource: r, Module: i, Repetition: rep,
			Address: markers.Address{Module: i.Path, Type: r.Type, Name: r.Name, Index: rep.Index},
		})
	}
	return out
}

// Candidates are the instances of a type, for who has a request and wants to know which one it may be for. Where only later values tell
// which instances a block has, one stands for all of them. Modules without the type are not expanded. There are none where an
// expansion is wrong, for some would be missing.
func (e *Evaluation) Candidates(mode addrs.Mode, typ string) []ResourceInstance {
	var out []ResourceInstance
	isOne := func(r *Resource) bool { return r.Mode == mode && r.Type == typ }
	leads := func(i *Instance, c *Call) (found bool) {
		i.Module.Children[c.Name].Walk(func(m *Module) {
			for _, r := range m.Resources {
				found = found || isOne(r)
			}
		})
		return found
	}
	e.root.walk(leads, func(i *Instance) {
		for _, reference := range sorted(i.Module.Resources) {
			if r := i.Module.Resources[reference]; isOne(r) {
				out = append(out, i.Instances(r)...)
			}
		}
	})
	if e.incomplete {
		return nil
	}
	return out
}

// Absent reports whether a block, named as in Source, certainly has no instance in any instance of its module.
func (e *Evaluation) Absent(block string) bool {
	return once(e.root, block+" (absent)", false, func() bool { return e.root.lacks(block) })
}

func (i *Instance) lacks(block string) bool {
	isEmpty := func(x Expansion) bool { return len(x.Instances) == 0 && x.Unknown == nil && !x.invalid }
	rest, inModule := strings.CutPrefix(block, "module.")
	if !inModule {
		r := i.Module.Resources[block]
		return r == nil || isEmpty(i.Expand(r))
	}
	name, rest, _ := strings.Cut(rest, ".")
	c := i.Module.Calls[name]
	if c == nil || isEmpty(i.expansion("module."+name, c.Repeat)) {
		return true
	}
	called := i.Called(c)
	return len(called) > 0 && !slices.ContainsFunc(called, func(child *Instance) bool { return !child.lacks(rest) })
}

// compare is the order of a state list: shorter module paths first, then by each part; data sources before resources, no key before numbers,
// and numbers before texts.
func compare(a, b ResourceInstance) int {
	modes := []addrs.Mode{addrs.Data, addrs.Managed, addrs.Ephemeral}
	steps := func(a, b markers.Step) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), cmp.Compare(a.Index.Kind, b.Index.Kind), cmp.Compare(a.Index.Number, b.Index.Number), strings.Compare(a.Index.Key, b.Index.Key))
	}
	return cmp.Or(
		cmp.Compare(len(a.Address.Module), len(b.Address.Module)),
		slices.CompareFunc(a.Address.Module, b.Address.Module, steps),
		cmp.Compare(slices.Index(modes, a.Mode), slices.Index(modes, b.Mode)),
		strings.Compare(a.Address.Type, b.Address.Type),
		steps(markers.Step{Name: a.Address.Name, Index: a.Address.Index}, markers.Step{Name: b.Address.Name, Index: b.Address.Index}),
	)
}

// Diagnostics name the blocks whose instances are not known: an error where a plan cannot tell them either.
func (l Listing) Diagnostics() hcl.Diagnostics {
	var out hcl.Diagnostics
	for _, u := range l.Unsettled {
		at := u.Unknown.Range()
		d := failure("Instances are not known before apply", fmt.Sprintf(
			"What instances %s has depends on a value that only an apply can tell, so that nothing says their addresses beforehand, and a plan of an empty state stops here. "+
				"Give it a value that the configuration knows, such as keys of a local map, and keep what AWS assigns for the arguments inside the block.", u.Block), &at)
		if !u.NeedsApply {
			d.Severity, d.Summary = hcl.DiagWarning, "Instances are not known here"
			d.Detail = fmt.Sprintf("What instances %s has depends on a value that the configuration does not say, such as what a data source reads or a provider fills in. "+
				"Where a plan knows it, nothing is wrong.", u.Block)
		}
		out = append(out, d)
	}
	return out
}
