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
		if i.parent != nil && v.Name == i.e.Supposed.Path {
			return cty.StringVal(addrs.ModulePath(i.Path))
		}
		value, at := i.given(v)
		if value == cty.NilVal || value.IsKnown() && value.IsNull() && !v.Nullable && v.Default != cty.NilVal {
			value = v.Default
		}
		if value == cty.NilVal {
			return cty.UnknownVal(v.Type) // it is required, which was said when the call or the values were read
		}
		converted, err := v.convert(value)
		switch {
		case err != nil:
			i.e.report(failure("Invalid value for input variable", fmt.Sprintf("The value of %q does not fit the variable's type: %s.", v.Name, err), at))
			return cty.UnknownVal(v.Type)
		case converted.IsKnown() && converted.IsNull() && !v.Nullable:
			i.e.report(failure("Invalid value for input variable", fmt.Sprintf("The variable %q takes no null.", v.Name), at))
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

// given is what the caller gives for a variable, cty.NilVal for nothing, and where.
func (i *Instance) given(v *Variable) (cty.Value, *hcl.Range) {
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

// Given evaluates what the caller of this instance gives for a variable, as Value does; false where it gives nothing.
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
	return once(i, name+expansionSuffix, cycle, func() Expansion { return i.e.Supposed.expansion(i.expand(r)) })
}

// Called are the instances of a module that a call of this instance makes.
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

// callValue is what a reference to a module call stands for: the outputs that are wanted, all of them for nil.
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
			return cty.DynamicVal // to OpenTofu such a call has no instances, to Terraform it has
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

// Argument is what one instance of a resource gives for an argument; false where it gives nothing.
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

// resourceValue is what a reference to a resource stands for: the attributes that are wanted, or all that the tree ever asks
// for. What the configuration says of them is known, and all else is not.
func (i *Instance) resourceValue(r *Resource, wanted []string) cty.Value {
	switch {
	case r.Mode == addrs.Ephemeral:
		return i.Expand(r).assemble(func(Repetition) cty.Value { return cty.DynamicVal })
	case r.Type == builtinType: // all of it is known, and who counts its attributes gets their number
		wanted = []string{"id", "input", "output", "triggers_replace"}
	case wanted == nil:
		wanted = sorted(i.e.tree.asked)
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

// builtinType is the one type that the tools bring themselves. Its values are what the configuration says.
const builtinType = "terraform_data"

// attribute is an attribute of a planned resource, as far as the configuration says it.
func (i *Instance) attribute(r *Resource, rep Repetition, name string, seen map[string]cty.Value) cty.Value {
	if value, ok := seen[name]; ok {
		return value
	}
	value, given := i.Argument(r, rep, name)
	switch mayExist := i.e.Supposed.Seen != nil; {
	case given && value.HasMarkDeep(functions.Ephemeral): // a write-only argument is not stored
		return cty.DynamicVal
	case mayExist && r.ignores(name), mayExist && given && r.Type != builtinType && dependsOnSchema(r.Args[name], value):
		return cty.DynamicVal
	case r.Type == builtinType && name == "output" && (i.e.Supposed.Outputs || mayExist && r.ignores("input")):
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
	case name == "id" || name == "arn": // no provider knows them of an object that is yet to be made
		return cty.DynamicVal.Mark(byApply{})
	}
	return cty.DynamicVal // a provider may compute what is not given
}

// seen is what a run has seen of an instance; nil where it has not.
func (i *Instance) seen(r *Resource, rep Repetition) map[string]cty.Value {
	if i.e.Supposed.Seen == nil || rep.unknown {
		return nil
	}
	address := addrs.ModulePath(i.Path) + r.Reference() + rep.Index.String()
	i.e.useSeen(address)
	return i.e.Supposed.Seen(r, address)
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

// data is the unknown value of a data source that has not been seen. A plan reads it, unless an argument has to wait for an apply.
func (i *Instance) data(r *Resource, rep Repetition) cty.Value {
	return once(i, r.Reference()+rep.Index.String()+" (read)", cty.DynamicVal, func() cty.Value {
		i.useExpansion(r.Reference())
		for _, name := range sorted(r.Args) {
			if value, _ := i.Argument(r, rep, name); NeedsApply(value) {
				return cty.DynamicVal.Mark(byApply{})
			}
		}
		for _, b := range r.Blocks {
			if i.waits(b, rep) {
				return cty.DynamicVal.Mark(byApply{})
			}
		}
		return cty.DynamicVal
	})
}

// waits tells whether an argument of a nested block needs an apply. Dynamic ones have names of their own, and are passed over.
func (i *Instance) waits(b *hclsyntax.Block, rep Repetition) bool {
	if b.Type == "dynamic" {
		return false
	}
	for _, name := range sorted(b.Body.Attributes) {
		if NeedsApply(i.eval(b.Body.Attributes[name].Expr, rep)) {
			return true
		}
	}
	return slices.ContainsFunc(b.Body.Blocks, func(b *hclsyntax.Block) bool { return i.waits(b, rep) })
}
