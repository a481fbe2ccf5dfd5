package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file models the dependency graph of the CLIs. Unlike the flow of values it takes every named value as a whole.

// Each module has two nodes of its own: all its contents depend on moduleStart, and moduleEnd depends on all of them.
const (
	moduleStart = "(start)"
	moduleEnd   = "(end)"
)

// referencedNodes returns the nodes that expressions of a module name.
func referencedNodes(m *Module, all ...hclsyntax.Expression) []node {
	var out []node
	for _, e := range all {
		for _, t := range e.Variables() {
			names := resolve(t)
			child := m.Children[names[1]]
			if names[0] != "module" || child == nil {
				out = append(out, node{m, declaredName(names)})
				continue
			}
			if output := m.selectedAttribute(t); child.Outputs[output] != nil && namesOutput(t, output) {
				out = append(out, node{child, "output." + output})
			} else {
				out = append(out, node{child, moduleEnd})
			}
		}
	}
	return out
}

// namesOutput reports whether the CLIs take a traversal for a reference to one output: module.m.o or module.m["k"].o.
func namesOutput(t hcl.Traversal, output string) bool {
	return addrs.NameAt(t, 2) == output || addrs.NameAt(t, 2) == "" && addrs.NameAt(t, 3) == output
}

// dependenciesOf returns the nodes that a block names in any of its arguments, meta-arguments and nested blocks.
func dependenciesOf(m *Module, b bodies) []node {
	lifecycle := b.blocks("lifecycle")
	all := slices.Concat(b.references("depends_on"), lifecycle.references("replace_triggered_by"),
		lifecycle.blocks("action_trigger").references("actions"), []hclsyntax.Expression{lifecycle.object()})
	for _, expressions := range b.expressions() {
		all = append(all, expressions...)
	}
	return referencedNodes(m, all...)
}

// dependencies returns the direct dependencies of a node.
func (g *References) dependencies(n node) []node {
	if out, ok := g.edges[n]; ok {
		return out
	}
	m := n.module
	parent, c := g.caller(m)
	out := dependenciesOf(m, m.declarations[n.name])
	switch kind, name, _ := strings.Cut(n.name, "."); {
	case kind == moduleStart && c != nil:
		meta := append(c.bodies.references("depends_on"), native(c.Count), native(c.ForEach), native(c.Enabled))
		out = append(referencedNodes(parent, meta...), node{parent, moduleStart})
	case kind == moduleEnd:
		out = contentsOf(m)
	case kind == "local":
		out = referencedNodes(m, native(m.Locals[name]))
	case kind == "var" && c != nil && c.Args[name] != nil:
		out = append(out, referencedNodes(parent, native(c.Args[name].Expr))...)
	case kind == "provider" && c != nil:
		out = append(out, providerNodes(parent, name, c.Providers[name])...)
	case n.resource() != nil:
		implied, _, _ := strings.Cut(n.resource().Type, "_")
		out = append(out, providerNodes(m, implied, n.resource().ProviderExpr)...)
	}
	if n.name != moduleStart {
		out = append(out, node{m, moduleStart})
	}
	g.edges[n] = out
	return out
}

// providerNodes returns the provider configuration that e names, or else the default one, and what its key refers to.
func providerNodes(m *Module, name string, e hcl.Expression) []node {
	var key hcl.Expression
	if e != nil {
		name, key = providerName(e)
	}
	return append(referencedNodes(m, native(key)), node{m, "provider." + name})
}

func contentsOf(m *Module) []node {
	var out []node
	for name := range m.declarations {
		out = append(out, node{m, name})
	}
	for _, child := range m.Children {
		out = append(out, node{child, moduleEnd})
	}
	return out
}

// awaitedBy returns the nodes whose planned changes defer a data source or ephemeral resource to the apply.
func (g *References) awaitedBy(n node) map[node]bool {
	out, b := map[node]bool{}, n.resource().bodies
	var reach func(...node)
	reach = func(all ...node) {
		for _, d := range all {
			if !out[d] {
				out[d] = true
				reach(g.dependencies(d)...)
			}
		}
	}
	if lifecycle := b.blocks("lifecycle"); len(lifecycle.blocks("precondition"))+len(lifecycle.blocks("postcondition")) > 0 {
		reach(n)
		return out
	}
	// The block's own depends_on is transitive only where it names something other than a resource.
	for _, d := range referencedNodes(n.module, b.references("depends_on")...) {
		if d.resource() == nil {
			reach(d)
		}
	}
	reach(g.inheritedDependsOn(n, map[*Module]bool{})...)
	for _, d := range g.dependencies(n) {
		out[d] = true
	}
	return out
}

// inheritedDependsOn returns what the depends_on of the enclosing module calls name. Terraform also counts the calls that
// the node refers to as a whole.
func (g *References) inheritedDependsOn(n node, visited map[*Module]bool) []node {
	var out []node
	for _, d := range g.dependencies(n) {
		parent, c := g.caller(d.module)
		if c == nil || visited[d.module] || d.name != moduleStart && d.name != moduleEnd {
			continue
		}
		visited[d.module] = true
		out = append(out, referencedNodes(parent, c.bodies.references("depends_on")...)...)
		out = append(out, g.inheritedDependsOn(node{d.module, moduleStart}, visited)...)
	}
	return out
}
