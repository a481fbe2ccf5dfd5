package configuration

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
)

func (i *Instance) variable(v *Variable) cty.Value {
	return once(i, "var."+v.Name, cty.DynamicVal, func() cty.Value {
		if i.parent != nil && v.Name == i.e.Assumptions.PathVariable {
			return cty.StringVal(addrs.ModulePath(i.Path))
		}
		value, at := i.inputValue(v)
		if value == cty.NilVal || value.IsKnown() && value.IsNull() && !v.Nullable && v.Default != cty.NilVal {
			value = v.Default
		}
		if value == cty.NilVal {
			return cty.UnknownVal(v.Type) // the missing value was reported when the call or the values were read
		}
		converted, err := v.convert(value)
		switch {
		case err != nil:
			i.e.report(failure("Invalid value for input variable",
				fmt.Sprintf("The value of %q does not match the variable's type: %s.", v.Name, err), at))
			return cty.UnknownVal(v.Type)
		case converted.IsKnown() && converted.IsNull() && !v.Nullable:
			i.e.report(failure("Invalid value for input variable", fmt.Sprintf("The variable %q is not nullable.", v.Name), at))
			return cty.UnknownVal(v.Type)
		}
		return withMarks(converted, v.Sensitive, v.Ephemeral)
	})
}

func withMarks(value cty.Value, sensitive, ephemeral bool) cty.Value {
	if sensitive {
		value = value.Mark(functions.Sensitive)
	}
	if ephemeral {
		value = value.Mark(functions.Ephemeral)
	}
	return value
}

// inputValue returns the value that is passed for a variable, or cty.NilVal, and its source range.
func (i *Instance) inputValue(v *Variable) (cty.Value, *hcl.Range) {
	if i.parent == nil {
		return i.e.rootValue(v)
	}
	a := i.call.Args[v.Name]
	if a == nil {
		return cty.NilVal, &i.call.Range
	}
	at := a.Expr.Range()
	return i.parent.eval(a.Expr, i.rep), &at
}

// Given evaluates the module block's argument for a variable, as Value does. It returns false if there is none.
func (i *Instance) Given(variable string) (cty.Value, bool) {
	if i.parent == nil || i.call.Args[variable] == nil {
		return cty.NilVal, false
	}
	return i.parent.Value(i.call.Args[variable].Expr, i.rep)
}

func (i *Instance) output(name string) cty.Value {
	return once(i, "output."+name, cty.DynamicVal, func() cty.Value {
		o := i.Module.Outputs[name]
		if o.Expr == nil {
			return cty.DynamicVal
		}
		value := i.eval(o.Expr, Repetition{})
		if o.typed != nil {
			var err error
			if value, err = o.typed.convert(value); err != nil {
				i.e.report(errorAt(o.Expr.Range(), "Invalid output value", "The value of %q does not match its type: %s.", name, err))
				return cty.DynamicVal
			}
		}
		return withMarks(value, o.Sensitive, o.Ephemeral)
	})
}

// Expand returns the instances of a resource in this instance of its module.
func (i *Instance) Expand(r *Resource) Expansion { return i.expansion(r.Reference(), r.Repeat) }

const expansionSuffix = " (expansion)"

func (i *Instance) expansion(name string, r Repeat) Expansion {
	cycle := Expansion{Unknown: hcl.StaticExpr(cty.DynamicVal, hcl.Range{}), shape: keyed}
	return once(i, name+expansionSuffix, cycle, func() Expansion { return i.e.Assumptions.expansion(i.expand(r)) })
}

// Called returns the module instances of a module block in this instance.
func (i *Instance) Called(c *Call) []*Instance {
	child := i.Module.Children[c.Name]
	if child == nil {
		return nil // reported when the tree was read
	}
	x := i.expansion("module."+c.Name, c.Repeat)
	return once(i, "module."+c.Name+" (instances)", nil, func() []*Instance {
		i.useExpansion("module." + c.Name)
		var out []*Instance
		for _, rep := range x.Instances {
			path := append(slices.Clone(i.Path), markers.Step{Name: c.Name, Index: rep.Index})
			out = append(out, &Instance{Module: child, Path: path, e: i.e, parent: i, call: c, rep: rep, memo: map[string]*result{}})
		}
		return out
	})
}

// callValue returns the value of a reference to a module call, with the wanted outputs, or all if wanted is nil.
func (i *Instance) callValue(c *Call, wanted []string) cty.Value {
	child := i.Module.Children[c.Name]
	if child == nil {
		return cty.DynamicVal
	}
	if wanted == nil {
		wanted = sorted(child.Outputs)
	}
	return once(i, "module."+c.Name+" ("+strings.Join(wanted, ", ")+")", cty.DynamicVal, func() cty.Value {
		x, instances := i.expansion("module."+c.Name, c.Repeat), i.Called(c)
		if len(child.Outputs) == 0 && len(instances) > 0 && x.shape != single {
			return cty.DynamicVal // OpenTofu treats such a call as having no instances, and Terraform does not
		}
		n := -1
		return x.assemble(func(Repetition) cty.Value {
			n++
			outputs := map[string]cty.Value{}
			for _, name := range wanted {
				if child.Outputs[name] != nil {
					outputs[name] = instances[n].output(name)
				}
			}
			return cty.ObjectVal(outputs)
		})
	})
}

// Argument evaluates an argument of one resource instance. It returns false if the argument is not set.
func (i *Instance) Argument(r *Resource, rep Repetition, name string) (cty.Value, bool) {
	a := r.Args[name]
	if a == nil {
		return cty.NilVal, false
	}
	return once(i, r.Reference()+rep.Index.String()+"."+name, cty.DynamicVal, func() cty.Value {
		i.useExpansion(r.Reference())
		return i.eval(a.Expr, rep)
	}), true
}

// resourceValue returns the value of a reference to a resource, with the wanted attributes, or, if wanted is nil, all that
// the tree refers to. Attributes that the configuration does not determine are unknown.
func (i *Instance) resourceValue(r *Resource, wanted []string) cty.Value {
	switch {
	case r.Mode == addrs.Ephemeral:
		return i.Expand(r).assemble(func(Repetition) cty.Value { return cty.DynamicVal })
	case r.Type == builtinType: // its schema is known, so the object is complete and its attributes can be counted
		wanted = []string{"id", "input", "output", "triggers_replace"}
	case wanted == nil:
		wanted = sorted(i.e.tree.attributeNames)
	}
	return once(i, r.Reference()+" ("+strings.Join(wanted, ", ")+")", cty.DynamicVal, func() cty.Value {
		return i.Expand(r).assemble(func(rep Repetition) cty.Value {
			if r.Mode == addrs.Data {
				return i.dataValue(r, rep, wanted)
			}
			attrs := map[string]cty.Value{}
			if r.Type != builtinType {
				attrs[otherAttributes] = cty.DynamicVal
			}
			seen := i.seen(r, rep)
			for _, name := range wanted {
				attrs[name] = i.attribute(r, rep, name, seen)
			}
			return cty.ObjectVal(attrs)
		})
	})
}

// builtinType is the only resource type that is built into the CLIs. The configuration determines its values.
const builtinType = "terraform_data"

// attribute returns an attribute of a planned resource, as far as the configuration determines it.
func (i *Instance) attribute(r *Resource, rep Repetition, name string, seen map[string]cty.Value) cty.Value {
	if value, ok := seen[name]; ok {
		return value
	}
	value, given := i.Argument(r, rep, name)
	switch mayExist := i.e.Assumptions.Seen != nil; {
	case given && value.HasMarkDeep(functions.Ephemeral): // a write-only argument is not stored
		return cty.DynamicVal
	case mayExist && r.ignores(name), mayExist && given && r.Type != builtinType && dependsOnSchema(r.Args[name], value):
		return cty.DynamicVal
	case r.Type == builtinType && name == "output" && (i.e.Assumptions.Outputs || mayExist && r.ignores("input")):
		return i.attribute(r, rep, "input", seen)
	case r.Type == builtinType && name == "output":
		if input, ok := i.Argument(r, rep, "input"); ok && !(input.IsKnown() && input.IsNull()) {
			plain, _ := input.UnmarkDeep()
			return cty.UnknownVal(plain.Type()).Mark(byApply{})
		}
		return cty.NullVal(cty.DynamicPseudoType)
	case r.Type == builtinType && name != "id" && !given:
		return cty.NullVal(cty.DynamicPseudoType)
	case given && (r.Type == builtinType || !value.IsKnown() || !value.IsNull()):
		return value
	case r.Type == builtinType:
		return cty.UnknownVal(cty.String).RefineNotNull().Mark(byApply{})
	case name == "id" || name == "arn": // no provider knows these before the create
		return cty.DynamicVal.Mark(byApply{})
	}
	return cty.DynamicVal // a provider may compute an argument that is not set
}

// seen returns the attributes that the run has seen of an instance, or nil.
func (i *Instance) seen(r *Resource, rep Repetition) map[string]cty.Value {
	if i.e.Assumptions.Seen == nil || rep.unknown {
		return nil
	}
	address := addrs.ModulePath(i.Path) + r.Reference() + rep.Index.String()
	i.e.useSeen(address)
	return i.e.Assumptions.Seen(r, address)
}

// dataValue is the object of a data source. Wanted attributes that have not been seen are unknown.
func (i *Instance) dataValue(r *Resource, rep Repetition, wanted []string) cty.Value {
	seen := i.seen(r, rep)
	if seen == nil {
		return i.data(r, rep)
	}
	attrs := map[string]cty.Value{otherAttributes: cty.DynamicVal}
	for _, name := range wanted {
		attrs[name] = cty.DynamicVal
	}
	maps.Copy(attrs, seen)
	return cty.ObjectVal(attrs)
}

// data returns the unknown value of a data source that has not been seen. A plan reads it, unless an argument is not known
// until apply.
func (i *Instance) data(r *Resource, rep Repetition) cty.Value {
	return once(i, r.Reference()+rep.Index.String()+" (read)", cty.DynamicVal, func() cty.Value {
		i.useExpansion(r.Reference())
		for _, name := range sorted(r.Args) {
			if value, _ := i.Argument(r, rep, name); NeedsApply(value) {
				return cty.DynamicVal.Mark(byApply{})
			}
		}
		for _, b := range r.Blocks {
			if i.blockNeedsApply(b, rep) {
				return cty.DynamicVal.Mark(byApply{})
			}
		}
		return cty.DynamicVal
	})
}

// blockNeedsApply reports whether an argument of a nested block is not known until apply. It skips dynamic blocks, which
// have their own scope.
func (i *Instance) blockNeedsApply(b *hclsyntax.Block, rep Repetition) bool {
	if b.Type == "dynamic" {
		return false
	}
	for _, name := range sorted(b.Body.Attributes) {
		if NeedsApply(i.eval(b.Body.Attributes[name].Expr, rep)) {
			return true
		}
	}
	return slices.ContainsFunc(b.Body.Blocks, func(b *hclsyntax.Block) bool { return i.blockNeedsApply(b, rep) })
}
