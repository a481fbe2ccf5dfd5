package codefix

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"
	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file converts between the values of a report and the native syntax.

// isEmpty reports whether a value is the way in which a state shows an argument that is not set. 0 and false are values.
func isEmpty(value any) bool {
	switch v := value.(type) {
	case []any:
		return len(v) == 0
	case map[string]any:
		return len(v) == 0
	}
	return value == nil || value == ""
}

func isZero(value any) bool { return report.IsSame(nil, value) }

// contains reports whether a placeholder is anywhere in a value, also inside a text.
func contains(value any, p report.Placeholder) bool {
	return strings.Contains(fmt.Sprint(value), string(p))
}

func isMasked(value any) bool {
	return contains(value, report.Sensitive) || contains(value, report.Withheld) || contains(value, report.Unknown)
}

// elementsOf returns a list. As in a policy, any other value is its own only element.
func elementsOf(value any) []any {
	if list, isList := value.([]any); isList || value == nil {
		return list
	}
	return []any{value}
}

func fieldsOf(value any) map[string]any {
	fields, _ := value.(map[string]any) // any other value has none
	return fields
}

// valueAt returns what some steps lead to, or nil.
func valueAt(value any, steps []report.Step) any {
	for _, s := range steps {
		if value = report.Content(value); s.Name != "" && s.Label == "" {
			value = fieldsOf(value)[s.Name]
			continue
		}
		list := elementsOf(value)
		n := slices.IndexFunc(list, func(e any) bool { return s.Label == "" || fieldsOf(e)[s.Name] == s.Label })
		if n < 0 {
			return nil
		}
		value = list[n]
	}
	return value
}

// literalOf returns the value of an expression without references and function calls, other than conversions.
func literalOf(e hcl.Expression) (value any, isLiteral bool) {
	if e == nil {
		return nil, false
	}
	v, diags := unwrap(e).Value(nil)
	if diags.HasErrors() || len(e.Variables()) > 0 || !v.IsWhollyKnown() {
		return nil, false
	}
	text, err := ctyjson.SimpleJSONValue{Value: v}.MarshalJSON()
	decoder := json.NewDecoder(strings.NewReader(string(text)))
	decoder.UseNumber()
	err2 := decoder.Decode(&value)
	return value, v.IsNull() || err == nil && err2 == nil
}

// unwrap returns what is inside parentheses, "${...}" and conversions.
func unwrap(e hcl.Expression) hcl.Expression {
	switch e := e.(type) {
	case *hclsyntax.ParenthesesExpr:
		return unwrap(e.Expression)
	case *hclsyntax.TemplateWrapExpr:
		return unwrap(e.Wrapped)
	case *hclsyntax.FunctionCallExpr:
		if slices.Contains([]string{"toset", "tolist", "tomap"}, e.Name) && len(e.Args) == 1 && !e.ExpandFinal {
			return unwrap(e.Args[0])
		}
	}
	return e
}

// argumentsOf returns the arguments of a call of a function, or nil for any other expression.
func argumentsOf(e hcl.Expression, functions ...string) []hclsyntax.Expression {
	if call, isCall := unwrap(e).(*hclsyntax.FunctionCallExpr); isCall && !call.ExpandFinal && slices.Contains(functions, call.Name) {
		return call.Args
	}
	return nil
}

// quote returns a string literal, in which no template sequence is active.
func quote(text string) string { return string(hclwrite.TokensForValue(cty.StringVal(text)).Bytes()) }

// keyText returns a key of an object. It is quoted unless it reads as a name.
func keyText(name string) string {
	if hclsyntax.ValidIdentifier(name) && !slices.Contains([]string{"for", "null", "true", "false"}, name) {
		return name
	}
	return quote(name)
}

// inline returns a value as an expression on one line.
func inline(value any) string { return expression(value, "") }

// expression returns a value as an expression. If unit is not empty, each key of an object gets a line, indented by unit.
func expression(value any, unit string) string {
	var items []string
	switch v := value.(type) {
	case nil:
		return "null"
	case string:
		return quote(v)
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case []any:
		for _, element := range v {
			items = append(items, expression(element, unit))
		}
		if text := strings.Join(items, ", "); !strings.Contains(text, "\n") {
			return "[" + text + "]"
		}
		return "[\n" + indented(strings.Join(items, ",\n")+",", unit) + "\n]"
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			items = append(items, keyText(name)+" = "+expression(v[name], unit))
		}
		if len(items) == 0 {
			return "{}"
		} else if unit == "" {
			return "{ " + strings.Join(items, ", ") + " }"
		}
		return "{\n" + indented(strings.Join(items, "\n"), unit) + "\n}"
	}
	return fmt.Sprint(value)
}

// survivesWriting reports whether the expression of a value gives that value again. Not every text can be written: HCL normalizes
// Unicode, and has no escape for bytes that are not UTF-8.
func survivesWriting(value any) bool {
	e, diags := hclsyntax.ParseExpression([]byte(inline(value)), "", hcl.InitialPos)
	if diags.HasErrors() {
		return false
	}
	again, _ := literalOf(e)
	return inline(again) == inline(value) && (fieldsOf(value) != nil || report.IsSame(again, value) || isNumber(value))
}

func isNumber(value any) bool {
	_, isText := value.(string)
	_, err := strconv.ParseFloat(fmt.Sprint(value), 64)
	return !isText && err == nil
}

// indented puts a margin before each line that is not empty.
func indented(text, margin string) string {
	lines := strings.Split(text, "\n")
	for n, line := range lines {
		if line != "" {
			lines[n] = margin + line
		}
	}
	return strings.Join(lines, "\n")
}

// blockText returns a nested block with the arguments that give it its live value.
func blockText(name string, shape *report.Shape, live any, unit string) string {
	var arguments, blocks, written []string
	fields := fieldsOf(live)
	for _, field := range slices.Sorted(maps.Keys(fields)) {
		inner, value := shapeIn(shape, field), fields[field]
		// The default of a switch may be true. Where an attribute is written as blocks, the schema does not show what is required.
		isNeeded := !isZero(value) || value != nil && inner.IsRequired || shape.IsBlock && value == false && !inner.IsComputed ||
			!shape.IsBlock && isNumber(value) || inner.IsBlock && !isEmpty(value)
		switch {
		case !isNeeded, inner.IsReadOnly, slices.ContainsFunc(written, func(other string) bool { return conflict(field, other) }):
			continue
		case inner.IsBlock:
			for _, element := range elementsOf(value) {
				blocks = append(blocks, blockText(field, inner, element, unit))
			}
		default:
			arguments = append(arguments, field+" = "+expression(value, unit))
		}
		if !isZero(value) {
			written = append(written, field)
		}
	}
	if len(arguments) > 0 {
		blocks = slices.Insert(blocks, 0, strings.Join(arguments, "\n"))
	} else if len(blocks) == 0 {
		return name + " {}"
	}
	return name + " {\n" + indented(strings.Join(blocks, "\n\n"), unit) + "\n}"
}

// shapeIn returns the shape of something inside a value. The result is the zero Shape where the schema declares nothing.
func shapeIn(outer *report.Shape, name string) *report.Shape {
	if inner := outer.Fields[name]; inner != nil {
		return inner
	}
	return &report.Shape{}
}
