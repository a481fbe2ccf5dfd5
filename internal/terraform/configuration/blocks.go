package configuration

import (
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// This file decodes each type of block.

func (r *reader) variable(d *draft) *Variable {
	v := &Variable{Name: d.Labels[0], Type: cty.DynamicPseudoType, Range: d.DefRange, Validations: d.conditions}
	v.Nullable = d.Args["nullable"] == nil || r.flag(d.Args, "nullable")
	v.Sensitive, v.Ephemeral = r.flag(d.Args, "sensitive"), r.flag(d.Args, "ephemeral")
	if typ := d.take("type"); typ != nil {
		var diags hcl.Diagnostics
		v.Type, v.defaults, diags = constraint(typ)
		r.add(diags)
		v.parseAsHCL = !v.Type.IsPrimitiveType() // true for "any", unlike for no type at all
	}
	if a := d.Args["default"]; a != nil {
		value, diags := a.Expr.Value(nil)
		r.add(diags)
		var err error
		if v.Default, err = v.convert(value); err != nil {
			at := a.Expr.Range()
			r.add(hcl.Diagnostics{errorAt(at, "Invalid default value for variable",
				"The default does not match the variable's type: %s.", err)})
			v.Default = cty.DynamicVal
		}
	}
	return v
}

func (r *reader) output(d *draft) *Output {
	o := &Output{Expr: d.take("value"), Preconditions: d.conditions, Range: d.DefRange}
	o.Sensitive, o.Ephemeral = r.flag(d.Args, "sensitive"), r.flag(d.Args, "ephemeral")
	if e := d.take("type"); e != nil {
		typ, defaults, diags := constraint(e)
		r.add(diags)
		o.typed = &Variable{Type: typ, defaults: defaults}
	}
	return o
}

// constraint parses a type constraint. A bare list or map means list(any) or map(any).
func constraint(e hcl.Expression) (cty.Type, *typeexpr.Defaults, hcl.Diagnostics) {
	if err := input.CheckExpression([]byte(literal(e))); err != nil { // in JSON a type is a string
		return cty.DynamicPseudoType, nil, unreadable(fmt.Errorf("%s: %w", e.Range(), err))
	}
	switch hcl.ExprAsKeyword(e) {
	case "list":
		return cty.List(cty.DynamicPseudoType), nil, nil
	case "map":
		return cty.Map(cty.DynamicPseudoType), nil, nil
	}
	return typeexpr.TypeConstraintWithDefaults(e)
}

func (r *reader) call(d *draft) *Call {
	c := &Call{Name: d.Labels[0], Range: d.DefRange}
	if c.source = d.take("source"); c.source != nil {
		c.Source = literal(c.source)
	}
	if providers := d.take("providers"); providers != nil {
		c.Providers = map[string]hcl.Expression{}
		pairs, _ := hcl.ExprMap(providers) // the CLI reports an invalid value
		for _, pair := range pairs {
			if name, _ := providerName(pair.Key); name != "" {
				c.Providers[name] = pair.Value
			}
		}
	}
	c.Repeat = d.repeat()
	for _, name := range []string{"version", "depends_on"} {
		d.take(name)
	}
	d.unescape()
	c.Arguments = d.Arguments
	return c
}

// unescape adds the arguments of the block "_", which may have the names of meta-arguments.
func (d *draft) unescape() {
	for _, body := range d.bodies.blocks("_") {
		attrs, _ := body.JustAttributes()
		maps.Copy(d.Args, attrs)
		maps.Copy(d.own, attrs)
	}
}

func (d *draft) repeat() Repeat {
	out := Repeat{Count: d.take("count"), ForEach: d.take("for_each")}
	if a := d.lifecycle["enabled"]; a != nil {
		out.Enabled = a.Expr
	}
	return out
}

func (r *reader) resource(d *draft) *Resource {
	res := &Resource{Type: d.Labels[0], Name: d.Labels[1], Blocks: d.blocks, Range: d.DefRange, ProviderExpr: d.take("provider"), Preconditions: d.conditions}
	if d.Type != "resource" {
		res.Mode = addrs.Mode(d.Type)
	}
	res.Repeat, res.inCheck = d.repeat(), d.inCheck
	res.CreateBeforeDestroy = r.flag(d.lifecycle, "create_before_destroy")
	res.SkipDestroy = d.lifecycle["destroy"] != nil && !r.flag(d.lifecycle, "destroy")
	res.Ignored, res.IgnoredPaths = readIgnored(d.bodies)
	d.take("depends_on")
	d.unescape()
	res.Arguments = d.Arguments
	return res
}

func (r *reader) terraform(d *draft) {
	for _, b := range d.nested {
		attrs, _ := b.Body.JustAttributes()
		if b.Type != "required_providers" {
			r.m.Backend = location.Backend{Type: append(b.Labels, b.Type)[0], Config: map[string]any{}}
			for name, a := range attrs {
				r.m.Backend.Config[name] = literal(a.Expr)
			}
			continue
		}
		for name, a := range attrs {
			r.m.Providers[name] = "hashicorp/" + name // Terraform 0.12 syntax has only a version
			pairs, _ := hcl.ExprMap(a.Expr)
			for _, pair := range pairs {
				if hcl.ExprAsKeyword(pair.Key) == "source" || literal(pair.Key) == "source" {
					r.m.Providers[name] = literal(pair.Value)
				}
			}
		}
	}
}

// address parses an argument that is a static address. It returns nil if the argument is missing or invalid.
func (r *reader) address(d *draft, name string) []addrs.Step {
	if d.Args[name] == nil {
		return nil
	}
	t, diags := hcl.AbsTraversalForExpr(d.Args[name].Expr)
	if r.add(diags); diags.HasErrors() {
		return nil
	}
	out, invalid := addrs.Parse(t)
	if invalid != nil {
		r.add(hcl.Diagnostics{invalid})
	}
	return out
}

func (r *reader) moved(d *draft) {
	from, to := r.address(d, "from"), r.address(d, "to")
	switch {
	case from == nil || to == nil:
	case addrs.IsModule(from) != addrs.IsModule(to):
		r.add(hcl.Diagnostics{failure(`Invalid "moved" addresses`, `Either both "from" and "to" are modules, or both are resources.`, &d.DefRange)})
	default:
		r.m.Moves = append(r.m.Moves, &Move{from: from, to: to, Range: d.DefRange})
	}
}

func (r *reader) removed(d *draft) {
	from := r.address(d, "from")
	if slices.ContainsFunc(from, func(s addrs.Step) bool { return s.Key != noKey && s.Key != addrs.AllKeys }) {
		r.add(hcl.Diagnostics{failure("Address with keys is not allowed", "A removed block names a whole module or resource, without the key of one instance.", &d.DefRange)})
	} else if from != nil {
		r.m.Removals = append(r.m.Removals, &Removal{
			from: from, destroy: r.flag(d.lifecycle, "destroy"), isSet: d.lifecycle["destroy"] != nil, at: d.DefRange,
		})
	}
}
