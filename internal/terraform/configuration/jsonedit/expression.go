package jsonedit

import (
	"encoding/json"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file translates expressions between the JSON and the native syntax.

func fromNative(expr string) string {
	if strings.HasPrefix(expr, `"`) && json.Valid([]byte(expr)) { // a quoted template that is the same in both
		return expr
	}
	return quote("${" + expr + "}")
}

func quote(text string) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(text) // encoding a string cannot fail
	return strings.TrimSuffix(b.String(), "\n")
}

func (d *Document) toNative(e hcl.Expression) string {
	var parts []string
	switch d.Text[start(e)] {
	case '"':
		return templateToNative(stringOf(e))
	case '[':
		items, _ := hcl.ExprList(e)
		for _, item := range items {
			parts = append(parts, d.toNative(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case '{':
		for _, p := range properties(e) {
			parts = append(parts, quoteTemplate(nameOf(p))+" = "+d.toNative(p.Value))
		}
		return "{ " + strings.Join(parts, ", ") + " }"
	}
	return d.Text[start(e):end(e)]
}

// templateToNative unwraps a template that is a single interpolation, and quotes any other.
func templateToNative(template string) string {
	parsed, diags := hclsyntax.ParseTemplate([]byte(template), "", hcl.InitialPos)
	if wrap, ok := parsed.(*hclsyntax.TemplateWrapExpr); ok && !diags.HasErrors() && !strings.Contains(template, "\n") {
		return template[start(wrap.Wrapped):end(wrap.Wrapped)]
	}
	return quoteTemplate(template)
}

var literalEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)

// quoteTemplate escapes the literal parts of a template. Its interpolations and directives stay as they are.
func quoteTemplate(template string) string {
	tokens, _ := hclsyntax.LexTemplate([]byte(template), "", hcl.InitialPos)
	var out strings.Builder
	depth, copied := 0, 0
	for _, token := range tokens {
		switch {
		case token.Type == hclsyntax.TokenTemplateInterp || token.Type == hclsyntax.TokenTemplateControl:
			depth++
		case token.Type == hclsyntax.TokenTemplateSeqEnd:
			depth--
		case depth == 0:
			out.WriteString(template[copied:token.Range.Start.Byte] + literalEscapes.Replace(string(token.Bytes)))
			copied = token.Range.End.Byte
		}
	}
	return `"` + out.String() + template[copied:] + `"`
}
