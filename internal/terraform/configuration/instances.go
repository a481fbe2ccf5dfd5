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

// ResourceInstance is one instance of a resource, data source or ephemeral resource.
type ResourceInstance struct {
	Mode addrs.Mode
	// Address is the instance's address in the state, without its mode.
	Address  markers.Address
	Resource *Resource
	// Module is the module instance that contains the block.
	Module *Instance
	Repetition
}

// String returns the address as `state list` prints it.
func (r ResourceInstance) String() string { return addrs.Format(addrs.Steps(r.Mode, r.Address)) }

// IsPlaceholder reports whether this instance represents all those of a count or for_each that is not known yet.
func (r ResourceInstance) IsPlaceholder() bool {
	for i := r.Module; i != nil; i = i.parent {
		if i.rep.unknown {
			return true
		}
	}
	return r.unknown
}

// HasBlock reports whether the resource has a nested block of this type, static or dynamic.
func (r ResourceInstance) HasBlock(typ string) bool {
	if r.hasDynamicJSON() && r.Resource.Args[typ] == nil {
		return r.Resource.bodies.expressions()[typ] != nil
	}
	return slices.ContainsFunc(r.Resource.Blocks, func(b *hclsyntax.Block) bool {
		return b.Type == typ || b.Type == "dynamic" && slices.Contains(b.Labels, typ)
	})
}

// hasDynamicJSON reports whether the resource has dynamic blocks in JSON syntax, where they are among the arguments.
func (r ResourceInstance) hasDynamicJSON() bool { return r.Resource.Args["dynamic"] != nil }

// Blocks evaluates the nested blocks of an instance as the CLI does, including dynamic ones. It returns false if they
// cannot be evaluated.
func (r ResourceInstance) Blocks(spec hcldec.Spec) (cty.Value, bool) {
	i, body := r.Module, &hclsyntax.Body{Blocks: r.Resource.Blocks, SrcRange: r.Resource.Range, EndRange: r.Resource.Range}
	var ctx *hcl.EvalContext
	var ok bool
	if r.hasDynamicJSON() || !i.e.attempt(func() { ctx, ok = i.scope(dynblock.VariablesHCLDec(body, spec), r.Repetition) }) || !ok {
		return cty.DynamicVal, false
	}
	value, diags := hcldec.Decode(dynblock.Expand(body, ctx), spec, ctx)
	return value, !diags.HasErrors()
}

// Listing is the flat list of a configuration's resource instances.
type Listing struct {
	Instances []ResourceInstance
	// Unexpanded are the blocks whose instances are not known. Instances has nothing from them.
	Unexpanded []UnexpandedBlock
}

// UnexpandedBlock is a resource or module block whose count, for_each or enabled is not known.
type UnexpandedBlock struct {
	// Block is the address of the block, without an instance key.
	Block string
	Expansion
	// Mode is that of a resource, and Managed for a module.
	Mode addrs.Mode
}

// Covers reports whether an address is an instance of the block, or is inside one.
func (u UnexpandedBlock) Covers(address string) bool {
	rest, ok := strings.CutPrefix(address, u.Block)
	return ok && (rest == "" || rest[0] == '[' || rest[0] == '.')
}

// List expands the whole tree. Invalid expansions are added to the evaluation's diagnostics.
func (e *Evaluation) List() Listing {
	var out Listing
	isKnown := func(i *Instance, c *Call) bool { return i.expansion("module."+c.Name, c.Repeat).Unknown == nil }
	e.root.walk(isKnown, func(i *Instance) {
		for _, reference := range sorted(i.Module.Resources) {
			r := i.Module.Resources[reference]
			if x := i.Expand(r); x.Unknown != nil {
				out.Unexpanded = append(out.Unexpanded, UnexpandedBlock{Block: addrs.ModulePath(i.Path) + reference, Expansion: x, Mode: r.Mode})
			} else {
				out.Instances = append(out.Instances, i.Instances(r)...)
			}
		}
		for _, name := range sorted(i.Module.Calls) {
			if c := i.Module.Calls[name]; !isKnown(i, c) {
				out.Unexpanded = append(out.Unexpanded, UnexpandedBlock{Block: addrs.ModulePath(i.Path) + "module." + name, Expansion: i.expansion("module."+name, c.Repeat)})
			}
		}
	})
	slices.SortFunc(out.Instances, compare)
	return out
}

// walk visits a module instance and its descendants, parents first. into selects the calls to follow; nil follows all.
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

// Instances returns the instances of a resource of this module, or one placeholder if they are not known.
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

// Candidates returns the instances of a resource type, for matching a provider request with its instance. A block whose
// instances are not known yet has one placeholder. Modules without the type are not expanded. If any expansion is invalid
// the result is empty, because it could be incomplete.
func (e *Evaluation) Candidates(mode addrs.Mode, typ string) []ResourceInstance {
	var out []ResourceInstance
	isWanted := func(r *Resource) bool { return r.Mode == mode && r.Type == typ }
	containsType := func(i *Instance, c *Call) (found bool) {
		i.Module.Children[c.Name].Walk(func(m *Module) {
			for _, r := range m.Resources {
				found = found || isWanted(r)
			}
		})
		return found
	}
	e.root.walk(containsType, func(i *Instance) {
		for _, reference := range sorted(i.Module.Resources) {
			if r := i.Module.Resources[reference]; isWanted(r) {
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

// compare orders instances like `state list`: shorter module paths first, then step by step. Data sources come before
// managed resources, no key before numbers, and numbers before strings.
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

// Diagnostics reports the blocks whose instances are not known: as an error if a plan cannot know them either, and
// otherwise as a warning.
func (l Listing) Diagnostics() hcl.Diagnostics {
	var out hcl.Diagnostics
	for _, u := range l.Unexpanded {
		at := u.Unknown.Range()
		d := failure("Instances are not known before apply", fmt.Sprintf(
			"The count or for_each of %s is not known until apply, so a plan from an empty state fails here. "+
				"Use a value that is known from the configuration, such as the keys of a local map, "+
				"and use computed attributes only in the block's other arguments.", u.Block), &at)
		if !u.NeedsApply {
			d.Severity, d.Summary = hcl.DiagWarning, "Instances are not known here"
			d.Detail = fmt.Sprintf("The count or for_each of %s depends on a value that is not in the configuration, "+
				"such as the result of a data source or a provider's default. "+
				"This is harmless if a plan knows the value.", u.Block)
		}
		out = append(out, d)
	}
	return out
}
