package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// cycleExtra is the Extra of a diagnostic about a dependency cycle.
type cycleExtra struct{}

func cycleError(path []string) *hcl.Diagnostic {
	d := failure("Cycle", "These depend on each other: "+strings.Join(path, " -> ")+".", nil)
	d.Extra = cycleExtra{}
	return d
}

// validateCycles reports cycles in the dependency graph. The CLIs reject them even if no value depends on itself.
func (e *Evaluation) validateCycles() {
	if slices.ContainsFunc(e.found.All, func(d *hcl.Diagnostic) bool { return d.Extra == (cycleExtra{}) }) {
		return
	}
	g, finished := NewReferences(e.tree), map[node]bool{}
	var path []string
	var visit func(node)
	visit = func(n node) {
		if done, seen := finished[n]; seen {
			if !done {
				e.report(cycleError(append(slices.Clone(path[slices.Index(path, n.String()):]), n.String())))
			}
			return
		}
		finished[n], path = false, append(path, n.String())
		for _, next := range g.certainDependencies(n) {
			visit(next)
		}
		finished[n], path = true, path[:len(path)-1]
	}
	e.tree.Root.Walk(func(m *Module) {
		visit(node{m, moduleEnd})
		for _, name := range sorted(m.Locals) {
			visit(node{m, "local." + name})
		}
	})
}

// certainDependencies returns, sorted, the dependencies that every CLI version has, and none of a node on itself.
func (g *References) certainDependencies(n node) []node {
	explicit := referencedNodes(n.module, n.module.declarations[n.name].references("depends_on")...)
	if parent, call := g.caller(n.module); n.name == moduleStart && call != nil {
		explicit = referencedNodes(parent, call.bodies.references("depends_on")...)
	}
	var out []node
	for _, d := range g.dependencies(n) {
		switch {
		case d == n, strings.HasPrefix(d.name, "provider."), strings.HasPrefix(d.name, "action."):
		case n.name == moduleEnd && d.resource() != nil && d.resource().inCheck:
		case d.name == moduleEnd && n.name != moduleEnd && !slices.Contains(explicit, d):
			for name := range d.module.Outputs {
				out = append(out, node{d.module, "output." + name})
			}
		default:
			out = append(out, d)
		}
	}
	slices.SortFunc(out, func(a, b node) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(out)
}
