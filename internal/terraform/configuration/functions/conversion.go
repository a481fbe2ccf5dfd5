package functions

import (
	"github.com/hashicorp/hcl/v2/ext/customdecode"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
)

// convertTo is Terraform's convert. Its second argument is a type constraint, which is not evaluated.
var convertTo = function.New(&function.Spec{
	Params: []function.Parameter{anyValue, {Name: "type", Type: customdecode.ExpressionType}},
	Type:   function.StaticReturnType(cty.DynamicPseudoType),
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		want, defaults, diags := typeexpr.TypeConstraintWithDefaults(customdecode.ExpressionFromVal(args[1]))
		if diags.HasErrors() {
			return cty.NilVal, function.NewArgError(1, diags)
		}
		value := args[0]
		if defaults != nil {
			value = defaults.Apply(value)
		}
		return convert.Convert(value, want)
	},
})

var ephemeralAsNull = markFunction(func(value cty.Value) cty.Value {
	out, _ := cty.Transform(value, func(_ cty.Path, v cty.Value) (cty.Value, error) { // the callback never fails
		if !v.HasMark(Ephemeral) {
			return v, nil
		}
		v, marks := v.Unmark()
		delete(marks, Ephemeral)
		if !v.IsKnown() { // the mark may belong to only a part of the final value
			return cty.UnknownVal(v.Type()).WithMarks(marks), nil
		}
		return cty.NullVal(v.Type()).WithMarks(marks), nil
	})
	return out
})
