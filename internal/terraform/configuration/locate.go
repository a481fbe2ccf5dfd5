package configuration

import (
	"path/filepath"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// This file tells what an error of a plan is about, and what the plan then does not reach.

// DeclaredAt names what is declared at a line of a file in native syntax, such as "module.a.data.x.y", "local.z" or
// "provider.helm". There is one name for each call of the file's module. file may be relative to the root module.
func (t *Tree) DeclaredAt(file string, line int) (names []string) {
	if !filepath.IsAbs(file) {
		file = filepath.Join(t.Root.Dir, file)
	}
	covers := func(r hcl.Range) bool {
		return r.Start.Line <= line && line <= r.End.Line && filepath.Clean(r.Filename) == file
	}
	add := func(n node, all bodies) {
		for _, b := range all {
			if body, ok := b.(*hclsyntax.Body); ok && covers(body.SrcRange) {
				names = append(names, n.String())
			}
		}
	}
	t.Root.Walk(func(m *Module) {
		for _, name := range sorted(m.declarations) {
			add(node{m, name}, m.declarations[name])
		}
		for _, name := range sorted(m.Locals) {
			if covers(m.Locals[name].Range()) {
				names = append(names, node{m, "local." + name}.String())
			}
		}
		for _, name := range sorted(m.Calls) {
			add(node{m, "module." + name}, m.Calls[name].bodies)
		}
	})
	return names
}

// Prerequisites returns what a plan must evaluate before it is done with a resource block, a module call or anything else
// that DeclaredAt names. The result has that name too, and the calls of all modules on the way.
func (g *References) Prerequisites(root *Module, name string) map[string]bool {
	out, seen := map[string]bool{name: true}, map[node]bool{}
	var reach func(node)
	reach = func(n node) {
		if seen[n] {
			return
		}
		seen[n], out[strings.TrimSuffix(n.String(), "."+moduleStart)] = true, true
		for _, d := range g.dependencies(n) {
			reach(d)
		}
	}
	start := node{root, name}
	for start.module != nil && strings.HasPrefix(start.name, "module.") {
		call, rest, inside := strings.Cut(strings.TrimPrefix(start.name, "module."), ".")
		if start = (node{start.module.Children[call], rest}); !inside {
			start.name = moduleEnd
		}
	}
	if start.module != nil {
		reach(start)
	}
	return out
}
