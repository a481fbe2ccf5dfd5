package codefix

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file hides secrets in a diff. No edit writes one, but the user's own files may have one on a line near an edit.

// secretFinder collects the texts of a file that may be secrets.
type secretFinder struct {
	source []byte
	found  []span
	// typeName is that of the present resource. isSensitive is set in a sensitive variable or output.
	typeName    string
	isSensitive bool
}

var lineContent = regexp.MustCompile(`\S[^\r\n]*`)

// withoutSecrets replaces each line of a text that may be a secret by a placeholder.
func withoutSecrets(source []byte) (out []byte) {
	file, _ := hclsyntax.ParseConfig(source, "", hcl.InitialPos) // the file and each edit have been parsed
	f := &secretFinder{source: source}
	if body, ok := file.Body.(*hclsyntax.Body); ok {
		for _, b := range body.Blocks {
			f.topLevel(b)
		}
	}
	slices.SortFunc(f.found, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	copied := 0
	for _, s := range f.found {
		if s.from >= copied {
			out = append(append(out, source[copied:s.from]...), lineContent.ReplaceAllLiteral(source[s.from:s.to], []byte(report.Withheld))...)
			copied = s.to
		}
	}
	return append(out, source[copied:]...)
}

func (f *secretFinder) topLevel(b *hclsyntax.Block) {
	var names []string
	f.typeName, f.isSensitive = "", false
	if b.Type == "variable" || b.Type == "output" {
		names = b.Labels
	} else if len(b.Labels) > 0 {
		f.typeName = b.Labels[0]
	}
	if a := b.Body.Attributes["sensitive"]; a != nil {
		value, _ := literalOf(a.Expr)
		f.isSensitive = value == true
	}
	f.body(b.Body, names)
}

func (f *secretFinder) body(b *hclsyntax.Body, names []string) {
	names = withLabel(names, node{block: &hclsyntax.Block{Body: b}})
	for name, a := range b.Attributes {
		f.expression(a.Expr, append(slices.Clip(names), name))
	}
	for _, inner := range b.Blocks {
		if inner.Type == "content" {
			f.body(inner.Body, names)
		} else {
			f.body(inner.Body, append(slices.Clip(names), typeOf(inner)))
		}
	}
}

// withLabel adds the name in a pair such as { name = "db_password", value = "x" }, or the variable in the condition of a policy.
func withLabel(names []string, pair node) []string {
	for label, content := range map[string]string{"name": "value", "variable": "values"} {
		value, _ := literalOf(pair.field(label).expr)
		if text, isText := value.(string); isText && pair.field(content).exists() {
			names = append(slices.Clip(names), text)
		}
	}
	return names
}

// expression looks at the outermost objects and texts in an expression.
func (f *secretFinder) expression(e hclsyntax.Expression, names []string) {
	var seen []hcl.Range
	// The visitor returns no diagnostics.
	_ = hclsyntax.VisitAll(e, func(n hclsyntax.Node) hcl.Diagnostics {
		if slices.ContainsFunc(seen, func(r hcl.Range) bool { return r.ContainsOffset(n.Range().Start.Byte) }) {
			return nil
		}
		switch n := n.(type) {
		case *hclsyntax.ObjectConsExpr:
			outer := withLabel(names, node{expr: n})
			for _, item := range n.Items {
				key, _ := literalOf(item.KeyExpr)
				name, _ := key.(string) // "" if it is computed
				f.expression(item.ValueExpr, append(slices.Clip(outer), name))
			}
			seen = append(seen, n.Range())
		case *hclsyntax.TemplateExpr:
			f.text(n, names)
			seen = append(seen, n.Range())
		case *hclsyntax.LiteralValueExpr: // a number, which is elsewhere no secret
			if report.IsSecretPlace(f.typeName, strings.Join(names, ".")) {
				f.found = append(f.found, spanOf(n.Range()))
			}
		}
		return nil
	})
}

func (f *secretFinder) text(e *hclsyntax.TemplateExpr, names []string) {
	at := spanOf(e.Range())
	written := string(f.source[at.from:at.to])
	if strings.HasPrefix(written, "<<") {
		at = span{at.from + strings.IndexByte(written, '\n') + 1, at.from + strings.LastIndexByte(written, '\n') + 1}
	} else if strings.HasPrefix(written, `"`) {
		at = span{at.from + 1, at.to - 1}
	}
	value, _ := literalOf(e)
	text, isLiteral := value.(string)
	if !isLiteral {
		text = string(f.source[at.from:at.to])
	}
	if f.isSensitive || report.MayBeSecret(f.typeName, names, text) {
		f.found = append(f.found, at)
	}
}
