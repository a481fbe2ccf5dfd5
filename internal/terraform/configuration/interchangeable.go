package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// Interchangeable reports whether the instances of a block with count can trade places without changing anything else:
// their arguments do not use count.index, and no expression picks one of them by its position. In doubt it reports false.
func (g *References) Interchangeable(a markers.Address) bool {
	n, ok := g.blocks[BlockOf(a)]
	if !ok || n.resource().Count == nil {
		return false
	}
	if _, known := g.interchangeable[n]; !known {
		g.interchangeable[n] = !usesIndex(n.resource()) && !g.isPickedFrom(n)
	}
	return g.interchangeable[n]
}

func usesIndex(r *Resource) bool {
	for name, all := range r.bodies.expressions() {
		if name != AddressArgument && name != KeyArgument && slices.ContainsFunc(all, func(e hclsyntax.Expression) bool { return usesRoot(e, "count") }) {
			return true
		}
	}
	return false
}

func usesRoot(e hclsyntax.Expression, name string) bool {
	return slices.ContainsFunc(e.Variables(), func(t hcl.Traversal) bool { return t.RootName() == name })
}

// definition is an expression in a module. defines is the value that it contributes to, or the zero node if that passes
// nothing on.
type definition struct {
	module  *Module
	expr    hclsyntax.Expression
	defines node
}

// definitions returns all expressions that can use a resource. Those of moved and import blocks only name instances.
func (g *References) definitions() []definition {
	if g.defined != nil {
		return g.defined
	}
	g.root.Walk(func(m *Module) {
		add := func(defines node, e hcl.Expression) { g.defined = append(g.defined, definition{m, native(e), defines}) }
		addBlock := func(defines node, r *Resource) {
			for _, all := range r.bodies.expressions() {
				for _, e := range all {
					add(defines, e)
				}
			}
		}
		for name, e := range m.Locals {
			add(node{m, "local." + name}, e)
		}
		for name, o := range m.Outputs {
			add(node{m, "output." + name}, o.Expr)
		}
		for _, c := range m.Calls {
			add(node{m, "each.value"}, c.ForEach)
			for name, argument := range c.Args {
				add(node{m.Children[c.Name], "var." + name}, argument.Expr)
			}
		}
		for name, r := range m.Resources {
			add(node{m, "each.value"}, r.ForEach)
			if r.Type == "terraform_data" || r.Type == "null_resource" { // they return their arguments
				addBlock(node{m, name}, r)
			} else {
				addBlock(node{}, r)
			}
		}
		for _, block := range m.Configurations {
			addBlock(node{}, block)
		}
	})
	return g.defined
}

// carriers are the values that may contain the instances of one block, or their attributes, in the order of their indexes.
type carriers map[node]bool

func (g *References) isPickedFrom(block node) bool {
	c := carriers{block: true}
	for known := 0; known < len(c); {
		known = len(c)
		for _, d := range g.definitions() {
			if d.defines.module != nil && !c[d.defines] && c.areUsedIn(d.module, d.expr) {
				c[d.defines] = true
			}
		}
	}
	return slices.ContainsFunc(g.definitions(), func(d definition) (picks bool) {
		if c.areUsedIn(d.module, d.expr) {
			visitNodes(d.expr, func(n hclsyntax.Node) { picks = picks || c.arePickedBy(d.module, n) })
		}
		return picks
	})
}

func (c carriers) areUsedIn(m *Module, e hclsyntax.Expression) bool {
	return slices.ContainsFunc(e.Variables(), func(t hcl.Traversal) bool {
		names := resolve(t)
		child := m.Children[names[1]]
		if names[0] != "module" || child == nil {
			return c[node{m, declaredName(names)}]
		}
		selected := m.selectedAttribute(t)
		return slices.ContainsFunc(sorted(child.Outputs), func(name string) bool {
			return (selected == "" || selected == name) && c[node{child, "output." + name}]
		})
	})
}

// positionalFunctions can select from a list by position, or from a string that was joined from one.
var positionalFunctions = []string{
	"chunklist", "element", "formatlist", "index", "matchkeys", "regex", "regexall", "slice", "substr", "templatefile", "templatestring",
	"zipmap",
}

// isPositional reports whether a call may select by position. With "...", the positions become those of the arguments.
func isPositional(call *hclsyntax.FunctionCallExpr) bool {
	name := strings.TrimPrefix(call.Name, "core::")
	return slices.Contains(positionalFunctions, name) || strings.HasPrefix(name, "provider::") || call.ExpandFinal && name != "concat"
}

// arePickedBy reports whether one syntax node selects by position from a carrier.
func (c carriers) arePickedBy(m *Module, n hclsyntax.Node) bool {
	switch e := n.(type) {
	case *hclsyntax.ScopeTraversalExpr:
		return hasPosition(e.Traversal) && c.areUsedIn(m, e)
	case *hclsyntax.RelativeTraversalExpr:
		return hasPosition(e.Traversal) && c.areUsedIn(m, e.Source)
	case *hclsyntax.IndexExpr:
		return c.areUsedIn(m, e.Collection)
	case *hclsyntax.FunctionCallExpr:
		return isPositional(e) && c.areUsedIn(m, e)
	case *hclsyntax.ForExpr:
		return c.areUsedIn(m, e.CollExpr) && (e.KeyVar != "" || picksFromVariable(e))
	}
	return false
}

// picksFromVariable reports whether a for expression selects by position from its elements, which may be whole lists.
func picksFromVariable(loop *hclsyntax.ForExpr) (picks bool) {
	visitNodes(loop, func(n hclsyntax.Node) {
		switch e := n.(type) {
		case *hclsyntax.ScopeTraversalExpr:
			picks = picks || e.Traversal.RootName() == loop.ValVar && hasPosition(e.Traversal)
		case *hclsyntax.IndexExpr:
			picks = picks || usesRoot(e.Collection, loop.ValVar)
		case *hclsyntax.FunctionCallExpr:
			picks = picks || isPositional(e) && usesRoot(e, loop.ValVar)
		}
	})
	return picks
}

func hasPosition(t hcl.Traversal) bool {
	return slices.ContainsFunc(t, func(step hcl.Traverser) bool {
		index, ok := step.(hcl.TraverseIndex)
		key, _ := addrs.KeyOf(step)
		return ok && (index.Key.Type() == cty.Number || strings.Trim(key.Key, "0123456789") == "") // a list also takes "0"
	})
}
