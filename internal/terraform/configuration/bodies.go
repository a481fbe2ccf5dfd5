package configuration

import (
	"maps"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// This file reads blocks without their schema, and hides the differences between the native and the JSON syntax.

// bodies are the body of a block followed by those that override it, or the bodies of several nested blocks.
type bodies []hcl.Body

// blocks returns the nested blocks of a type without labels.
func (b bodies) blocks(typ string) bodies {
	var out bodies
	for _, body := range b {
		content, _, _ := body.PartialContent(&hcl.BodySchema{Blocks: []hcl.BlockHeaderSchema{{Type: typ}}})
		for _, block := range content.Blocks {
			out = append(out, block.Body)
		}
	}
	return out
}

// attributes returns the expression of an argument from each body that sets it.
func (b bodies) attributes(name string) []hcl.Expression {
	var out []hcl.Expression
	for _, body := range b {
		content, _, _ := body.PartialContent(&hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: name}}})
		if a := content.Attributes[name]; a != nil {
			out = append(out, a.Expr)
		}
	}
	return out
}

// unquoted parses a reference that is written as a string, as in JSON and in the syntax of Terraform 0.11.
func unquoted(e hcl.Expression) hclsyntax.Expression {
	if text := literal(e); text != "" {
		if parsed, diags := parseExpression(text, e.Range().Filename, e.Range().Start); !diags.HasErrors() {
			return parsed
		}
	}
	return native(e)
}

// native translates a JSON expression to the native syntax. Constants other than strings, and nil, become unknown.
func native(e hcl.Expression) hclsyntax.Expression {
	switch e := e.(type) {
	case nil:
		return &hclsyntax.LiteralValueExpr{Val: cty.DynamicVal}
	case hclsyntax.Expression:
		return e
	}
	if pairs, diags := hcl.ExprMap(e); !diags.HasErrors() {
		out := &hclsyntax.ObjectConsExpr{}
		for _, pair := range pairs {
			out.Items = append(out.Items, hclsyntax.ObjectConsItem{KeyExpr: native(pair.Key), ValueExpr: native(pair.Value)})
		}
		return out
	}
	if items, diags := hcl.ExprList(e); !diags.HasErrors() {
		out := &hclsyntax.TupleConsExpr{}
		for _, item := range items {
			out.Exprs = append(out.Exprs, native(item))
		}
		return out
	}
	return templateOf(literal(e))
}

func templateOf(text string) hclsyntax.Expression {
	parsed, diags := hclsyntax.ParseTemplate([]byte(text), "", hcl.InitialPos)
	if text == "" || diags.HasErrors() {
		return native(nil)
	}
	return parsed
}

// references returns the items of an argument that is a list of references or keywords, such as depends_on.
func (b bodies) references(name string) []hclsyntax.Expression {
	var out []hclsyntax.Expression
	for _, e := range b.attributes(name) {
		items, _ := hcl.ExprList(e)
		for _, item := range items {
			out = append(out, unquoted(item))
		}
	}
	return out
}

// expressions returns, by name, each argument and an equivalent expression for each nested block, after overrides.
func (b bodies) expressions() map[string][]hclsyntax.Expression {
	out := map[string][]hclsyntax.Expression{}
	for _, body := range b {
		maps.Copy(out, bodyExpressions(body))
	}
	return out
}

func bodyExpressions(body hcl.Body) map[string][]hclsyntax.Expression {
	out := map[string][]hclsyntax.Expression{}
	content, _, _ := body.PartialContent(blocksOf("dynamic"))
	for _, block := range content.Blocks {
		if e := dynamicExpression(block); e != nil {
			out[block.Labels[0]] = append(out[block.Labels[0]], e)
		}
	}
	hasDynamic := len(out) > 0
	syntax, isNative := body.(*hclsyntax.Body)
	attrs, _ := body.JustAttributes()
	for name, a := range attrs {
		switch {
		case isNative || !mayBeBlocks(a.Expr):
			out[name] = append(out[name], native(a.Expr))
		case name != "dynamic" || !hasDynamic:
			out[name] = append(out[name], bodies{body}.blocks(name).object())
		}
	}
	if isNative {
		for _, block := range syntax.Blocks {
			if block.Type != "dynamic" {
				out[block.Type] = append(out[block.Type], bodies{block.Body}.object())
			}
		}
	}
	return out
}

// mayBeBlocks reports whether a JSON expression is an object or an array of objects.
func mayBeBlocks(e hcl.Expression) bool {
	isOther := func(e hcl.Expression) bool { _, diags := hcl.ExprMap(e); return diags.HasErrors() }
	items, _ := hcl.ExprList(e)
	return !isOther(e) || len(items) > 0 && !slices.ContainsFunc(items, isOther)
}

// object returns one expression that refers to everything that the bodies refer to.
func (b bodies) object() hclsyntax.Expression {
	out := &hclsyntax.ObjectConsExpr{}
	for _, body := range b {
		for name, all := range bodyExpressions(body) {
			out.Items = append(out.Items, hclsyntax.ObjectConsItem{
				KeyExpr: templateOf(name), ValueExpr: &hclsyntax.TupleConsExpr{Exprs: all},
			})
		}
	}
	return out
}

// dynamicExpression rewrites a dynamic block, or returns nil if it has no for_each:
//
//	[for ITERATOR in [for key, value in FOR_EACH : {key = key, value = value}] : CONTENT]
func dynamicExpression(block *hcl.Block) hclsyntax.Expression {
	b, iterator := bodies{block.Body}, block.Labels[0]
	collection := b.attributes("for_each")
	if len(collection) == 0 {
		return nil
	}
	for _, e := range b.attributes("iterator") {
		iterator = hcl.ExprAsKeyword(e)
	}
	pair := &hclsyntax.ObjectConsExpr{}
	for _, name := range []string{"key", "value"} {
		symbol := &hclsyntax.ScopeTraversalExpr{Traversal: hcl.Traversal{hcl.TraverseRoot{Name: name}}}
		pair.Items = append(pair.Items, hclsyntax.ObjectConsItem{KeyExpr: templateOf(name), ValueExpr: symbol})
	}
	content := &hclsyntax.TupleConsExpr{Exprs: []hclsyntax.Expression{b.blocks("content").object()}}
	for _, e := range b.attributes("labels") {
		content.Exprs = append(content.Exprs, native(e))
	}
	pairs := &hclsyntax.ForExpr{KeyVar: "key", ValVar: "value", CollExpr: native(collection[0]), ValExpr: pair}
	return &hclsyntax.ForExpr{ValVar: iterator, CollExpr: pairs, ValExpr: content}
}

// Sets reports whether the block has an argument or a nested block of a name.
func (r *Resource) Sets(name string) bool { return len(r.bodies.expressions()[name]) > 0 }
