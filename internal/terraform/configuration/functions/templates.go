package functions

import (
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/customdecode"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
)

// templates returns the template functions. A template may call the functions in table. OpenTofu lets a template render
// another and Terraform does not, so inside a template these functions return unknown values.
func (dir baseDir) templates(table map[string]function.Function) map[string]function.Function {
	inside := maps.Clone(table)
	for _, name := range []string{"templatefile", "templatestring"} {
		inside[name] = Unknown(name)
	}
	inside = withPrefix(inside)
	// A template that consists of one interpolation has the type of its value.
	template := func(from cty.Type, read func(cty.Value) (cty.Value, error)) function.Function {
		return function.New(&function.Spec{
			Params: []function.Parameter{{Name: "template", Type: from}, {Name: "vars", Type: cty.DynamicPseudoType}},
			Type:   function.StaticReturnType(cty.DynamicPseudoType),
			Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
				text, err := read(args[0])
				text, marks := text.Unmark()
				if err != nil || !text.IsKnown() || text.IsNull() || text.Type() != cty.String {
					return cty.DynamicVal.WithMarks(marks), err
				}
				v, err := render(text.AsString(), args[1], inside)
				return v.WithMarks(marks), err
			},
		})
	}
	file := dir.reader(false)
	return map[string]function.Function{
		"templatefile": unknownIf(dir.isDevice, template(cty.String, func(path cty.Value) (cty.Value, error) {
			return file.Call([]cty.Value{path})
		})),
		"templatestring": template(customdecode.ExpressionClosureType, func(closure cty.Value) (cty.Value, error) {
			text, diags := customdecode.ExpressionClosureFromVal(closure).Value()
			if diags.HasErrors() {
				return cty.DynamicVal, diags
			}
			return text, nil
		}),
	}
}

// render evaluates a template with only its variables and the functions in scope. Provider-defined functions return
// unknown values.
func render(template string, vars cty.Value, table map[string]function.Function) (cty.Value, error) {
	if err := input.CheckTemplate([]byte(template)); err != nil {
		return cty.DynamicVal, err
	}
	expression, diags := hclsyntax.ParseTemplate([]byte(template), "the template", hcl.InitialPos)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	if t := vars.Type(); !t.IsMapType() && !t.IsObjectType() {
		return cty.DynamicVal, function.NewArgErrorf(1, "the variables must be a map or an object")
	}
	ctx := &hcl.EvalContext{Variables: vars.AsValueMap(), Functions: maps.Clone(table)}
	for name := range ctx.Variables {
		if !hclsyntax.ValidIdentifier(name) {
			return cty.DynamicVal, function.NewArgErrorf(1, "each key must be a valid variable name")
		}
	}
	// The visitor returns no diagnostics.
	_ = hclsyntax.VisitAll(expression, func(n hclsyntax.Node) hcl.Diagnostics {
		if call, ok := n.(*hclsyntax.FunctionCallExpr); ok && strings.Contains(call.Name, "::") && !strings.HasPrefix(call.Name, core) {
			ctx.Functions[call.Name] = Unknown(call.Name)
		}
		return nil
	})
	v, diags := expression.Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	return v, nil
}
