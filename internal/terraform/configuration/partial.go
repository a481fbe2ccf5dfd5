package configuration

import (
	"errors"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/customdecode"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// Without a schema, the object of a resource has only the attributes that expressions name. This file keeps such a partial
// object from giving a known result that the complete one would not give.

// otherAttributes is an unknown attribute of every partial object. It stands for those that are left out.
const otherAttributes = "(other attributes)"

func isPartial(v cty.Value) bool {
	return v.Type().IsObjectType() && v.Type().HasAttribute(otherAttributes)
}

// guardFunctions replaces the functions that can observe the absence of an attribute.
func guardFunctions(table map[string]function.Function) {
	for _, prefix := range []string{"", "core::"} {
		for _, name := range []string{"keys", "values", "length", "lookup"} {
			table[prefix+name] = withArguments(table[prefix+name], hidePartial)
		}
		for _, name := range []string{"try", "can"} {
			table[prefix+name] = withArguments(table[prefix+name], guardClosures)
		}
	}
}

// withArguments returns f with its arguments changed before each call. All checks are left to f.
func withArguments(f function.Function, change func(args []cty.Value)) function.Function {
	spec := &function.Spec{
		Params: f.Params(), VarParam: f.VarParam(), Type: function.StaticReturnType(cty.DynamicPseudoType),
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			args = slices.Clone(args)
			change(args)
			return f.Call(args)
		},
	}
	for n := range spec.Params {
		p := &spec.Params[n]
		p.AllowUnknown, p.AllowDynamicType, p.AllowMarked = true, true, true
	}
	return function.New(spec)
}

// hidePartial makes a partial object unknown, unless the second argument is the name of an attribute that it has.
func hidePartial(args []cty.Value) {
	if !isPartial(args[0]) {
		return
	}
	if len(args) > 1 {
		if _, diags := hcl.Index(args[0], args[1], nil); !diags.HasErrors() {
			return
		}
	}
	args[0] = cty.DynamicVal.WithSameMarks(args[0])
}

func guardClosures(args []cty.Value) {
	for n, arg := range args {
		closure := *customdecode.ExpressionClosureFromVal(arg)
		closure.Expression = attempted{closure.Expression}
		args[n] = customdecode.ExpressionClosureVal(&closure)
	}
}

// attempted is an argument of try or can. It is unknown if its failure may be due to a partial object or an unknown value.
type attempted struct{ hcl.Expression }

func (a attempted) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	value, diags := a.Expression.Value(ctx)
	if diags.HasErrors() && !slices.ContainsFunc(diags, isCertain) {
		return cty.DynamicVal, nil
	}
	return value, diags
}

// isCertain reports whether an error would also occur with complete values.
func isCertain(d *hcl.Diagnostic) bool {
	call, ok := hcl.DiagnosticExtra[hclsyntax.FunctionCallDiagExtra](d)
	if ok && errors.Is(call.FunctionCallError(), input.ErrLimit) { // the CLIs do not have these limits
		return false
	}
	switch e := d.Expression.(type) {
	case *hclsyntax.IndexExpr:
		collection, _ := e.Collection.Value(d.EvalContext)
		return !isPartial(collection)
	case *hclsyntax.FunctionCallExpr, *hclsyntax.ConditionalExpr: // both may fail to unify types that are not known yet
		return !slices.ContainsFunc(e.Variables(), func(t hcl.Traversal) bool {
			v, diags := t.TraverseAbs(d.EvalContext)
			return !diags.HasErrors() && !v.IsWhollyKnown()
		})
	}
	return true
}

// iteratedBy returns the collections that the for expressions in e iterate over, as far as they are references.
func iteratedBy(e hcl.Expression) []hcl.Expression {
	var out []hcl.Expression
	visitNodes(e, func(n hclsyntax.Node) {
		if loop, ok := n.(*hclsyntax.ForExpr); ok {
			switch loop.CollExpr.(type) {
			case *hclsyntax.ScopeTraversalExpr, *hclsyntax.IndexExpr, *hclsyntax.RelativeTraversalExpr:
				out = append(out, loop.CollExpr)
			}
		}
	})
	return out
}

// dependsOnSchema reports whether the attribute may differ in structure from the value of its argument: a list may become
// a set, which sorts it and drops duplicates, and in JSON an object may be a nested block.
func dependsOnSchema(argument *hcl.Attribute, value cty.Value) bool {
	if _, ok := argument.Expr.(hclsyntax.Expression); !ok && mayBeBlocks(argument.Expr) {
		return true
	}
	value, _ = value.UnmarkDeep()
	if typ := value.Type(); !value.IsKnown() || value.IsNull() || !typ.IsListType() && !typ.IsTupleType() {
		return false
	}
	isText := func(v cty.Value) bool { return v.Type() == cty.String && v.IsKnown() && !v.IsNull() }
	all := value.AsValueSlice()
	for n := 1; n < len(all); n++ {
		if !isText(all[n-1]) || !isText(all[n]) || all[n-1].AsString() >= all[n].AsString() {
			return true
		}
	}
	return false
}
