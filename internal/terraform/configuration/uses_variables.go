package configuration

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// UsesVariables reports whether a variable of the root module may flow into an argument or a nested block type of a resource. It
// follows local values, modules and data sources, and ends at managed resources.
func (g *References) UsesVariables(a markers.Address, argument string) bool {
	block, ok := g.blocks[BlockOf(a)]
	if !ok {
		return false
	}
	seen := map[node]bool{}
	var reaches func(node) bool
	// from follows the nodes that the expressions of a block name. Those of its for_each stand behind each.key and each.value.
	from := func(m *Module, r Repeat, named []node) bool {
		if slices.ContainsFunc(named, func(n node) bool { return strings.HasPrefix(n.name, "each.") }) && r.ForEach != nil {
			named = append(named, referencedNodes(m, native(r.ForEach))...)
		}
		return slices.ContainsFunc(named, reaches)
	}
	reaches = func(n node) bool {
		if seen[n] {
			return false
		}
		seen[n] = true
		parent, call := g.caller(n.module)
		switch kind, name, _ := strings.Cut(n.name, "."); {
		case kind == "var" && call == nil:
			return true
		case kind == "var":
			return call.Args[name] != nil && from(parent, call.Repeat, referencedNodes(parent, native(call.Args[name].Expr)))
		case kind == moduleStart, kind == "provider", n.resource() != nil && n.resource().Mode == addrs.Managed:
			return false
		}
		return slices.ContainsFunc(g.dependencies(n), reaches)
	}
	return from(block.module, block.resource().Repeat, referencedNodes(block.module, g.argumentsOf(block)[argument]...))
}
