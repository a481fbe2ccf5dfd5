package codefix

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file finds values in the native syntax. It hides whether an object is written as a block or as an expression.

// node is a block, all static blocks of one type in a body, or an expression. The zero node is a value that is not written.
type node struct {
	block  *hclsyntax.Block
	blocks []*hclsyntax.Block
	expr   hcl.Expression
	// isDynamic is set if dynamic blocks add to the blocks.
	isDynamic bool
	// at is where the node starts, with its name.
	at hcl.Range
}

func (n node) exists() bool { return n.block != nil || n.expr != nil || n.isBlocks() }

func (n node) isBlocks() bool { return len(n.blocks) > 0 || n.isDynamic }

// content returns the expression of an object or a list: inside jsonencode, and in the last argument of merge, which takes
// precedence. isPartial is set if other arguments of merge may have more keys.
func (n node) content() (e hcl.Expression, isPartial bool) {
	e = unwrap(n.expr)
	if encoded := argumentsOf(e, "jsonencode"); len(encoded) == 1 {
		e = unwrap(encoded[0])
	}
	if merged := argumentsOf(e, "merge"); len(merged) > 0 {
		return unwrap(merged[len(merged)-1]), true
	}
	return e, false
}

// object returns the object that the node's content is, or nil.
func (n node) object() *hclsyntax.ObjectConsExpr {
	e, _ := n.content()
	object, _ := e.(*hclsyntax.ObjectConsExpr) // nil for any other expression
	return object
}

// list returns the list that the node's content is, or nil.
func (n node) list() *hclsyntax.TupleConsExpr {
	e, _ := n.content()
	list, _ := e.(*hclsyntax.TupleConsExpr) // nil for any other expression
	return list
}

// keyIndex returns the index of the last item of an object that has a literal key, or -1.
func keyIndex(object *hclsyntax.ObjectConsExpr, name string) int {
	for n, item := range slices.Backward(object.Items) {
		if key, _ := literalOf(item.KeyExpr); key != nil && report.IsSame(key, name) {
			return n
		}
	}
	return -1
}

// field returns an argument of a block, or a key of an object.
func (n node) field(name string) (out node) {
	if n.block == nil {
		if object := n.object(); object != nil && keyIndex(object, name) >= 0 {
			item := object.Items[keyIndex(object, name)]
			return node{expr: item.ValueExpr, at: item.KeyExpr.Range()}
		}
		return out
	}
	if a := n.block.Body.Attributes[name]; a != nil {
		return node{expr: a.Expr, at: a.NameRange}
	}
	return blocksNamed(n.block.Body.Blocks, name)
}

// typeOf returns the type of a nested block, or of those that a dynamic block generates.
func typeOf(b *hclsyntax.Block) string {
	if b.Type == "dynamic" && len(b.Labels) == 1 {
		return b.Labels[0]
	}
	return b.Type
}

func blocksNamed(all []*hclsyntax.Block, name string) (out node) {
	for _, b := range all {
		if typeOf(b) != name {
			continue
		}
		if !out.exists() {
			out.at = b.TypeRange
		}
		if b.Type == name {
			out.blocks = append(out.blocks, b)
		} else {
			out.isDynamic = true
		}
	}
	return out
}

// elements returns the static blocks, or the elements of a list. As in a policy, an object is its own only element.
func (n node) elements() (out []node) {
	for _, b := range n.blocks {
		out = append(out, node{block: b, at: b.TypeRange})
	}
	if list := n.list(); list != nil {
		for _, e := range list.Exprs {
			out = append(out, node{expr: e, at: e.Range()})
		}
	} else if n.object() != nil {
		return []node{n}
	}
	return out
}

// indexOf returns the element that a step leads to, or -1 unless exactly one is known to be it.
func (n node) indexOf(s report.Step) int {
	elements := n.elements()
	if s.Label == "" && len(elements) == 1 && !n.isDynamic {
		return 0
	}
	if s.Label == "" {
		return -1
	}
	hasLabel := func(e node) bool {
		value, _ := literalOf(e.field(s.Name).expr)
		return value == s.Label
	}
	if n.isDynamic || slices.ContainsFunc(elements, hasLabel) {
		return only(elements, hasLabel)
	}
	// A computed label, such as each.key, is the one if all other elements show that they have another.
	index := only(elements, func(e node) bool {
		_, isLiteral := literalOf(e.field(s.Name).expr)
		return !isLiteral
	})
	if index >= 0 && !elements[index].field(s.Name).exists() {
		return -1
	}
	return index
}

// only returns the index of the only element that passes a test, or -1.
func only(all []node, passes func(node) bool) int {
	n := slices.IndexFunc(all, passes)
	if n >= 0 && slices.ContainsFunc(all[n+1:], passes) {
		return -1
	}
	return n
}

// enter returns what a step leads to.
func (n node) enter(s report.Step) node {
	if s.Name != "" && s.Label == "" {
		return n.field(s.Name)
	}
	if index := n.indexOf(s); index >= 0 {
		return n.elements()[index]
	}
	return node{}
}

// names returns the arguments and nested block types of a block, or the literal keys of an object.
func (n node) names() (out []string) {
	if n.block != nil {
		for name := range n.block.Body.Attributes {
			out = append(out, name)
		}
		for _, b := range n.block.Body.Blocks {
			out = append(out, typeOf(b))
		}
	} else if object := n.object(); object != nil {
		for _, item := range object.Items {
			if key, _ := literalOf(item.KeyExpr); key != nil {
				name, _ := key.(string) // "" for a number
				out = append(out, name)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(out)))
}

// isLiteral reports whether nothing in the node has a reference or is computed.
func (n node) isLiteral() bool {
	isComputed := func(inner node) bool { return !inner.isLiteral() }
	if n.expr != nil {
		_, isLiteral := literalOf(n.expr)
		return isLiteral
	}
	return !n.isDynamic && !slices.ContainsFunc(n.elements(), isComputed) &&
		!slices.ContainsFunc(n.names(), func(name string) bool { return isComputed(n.field(name)) })
}

// mayGive reports whether nothing that is literal in the node contradicts a value.
func (n node) mayGive(value any) bool {
	switch {
	case n.isBlocks():
		return n.isDynamic || len(n.blocks) == len(elementsOf(value)) && !slices.ContainsFunc(n.elements(), func(e node) bool {
			return !slices.ContainsFunc(elementsOf(value), e.mayGive)
		})
	case n.block != nil, n.object() != nil && fieldsOf(value) != nil:
		return !slices.ContainsFunc(n.names(), func(name string) bool { return !n.field(name).mayGive(fieldsOf(value)[name]) })
	}
	literal, isLiteral := literalOf(n.expr)
	return !isLiteral || report.IsSame(literal, value)
}

// indexOfValue returns the element that gives a configured value, or -1 unless exactly one is known to be it.
func (n node) indexOfValue(value any) int {
	elements := n.elements()
	mayGive := func(e node) bool {
		return e.mayGive(value) && (e.isLiteral() || !n.isDynamic && fieldsOf(value) != nil)
	}
	// An element that sets all of the value goes before one that could get some of it from defaults.
	setsAll := func(e node) bool {
		for name, field := range fieldsOf(value) {
			if !isZero(field) && !e.field(name).exists() {
				return false
			}
		}
		return mayGive(e) && (e.block != nil || e.object() != nil || e.isLiteral())
	}
	if index := only(elements, setsAll); index >= 0 || n.isDynamic {
		return index
	}
	return only(elements, mayGive)
}
