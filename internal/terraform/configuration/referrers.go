package configuration

import (
	"maps"
	"slices"
)

// Includes reports whether a source is an attribute of a block, or all of that block.
func (s Source) Includes(block, attribute string) bool {
	return s.Block == block && (s.Attribute == attribute || s.Attribute == "")
}

// Referrers returns, sorted, what an attribute of a block may flow into without passing through another resource: arguments such as
// "aws_ssm_parameter.db.value" and "provider.postgresql.password", and outputs of the root module such as "output.password".
func (g *References) Referrers(block, attribute string) (names []string) {
	add := func(name string, sources sourceSet) {
		if slices.ContainsFunc(slices.Collect(maps.Keys(sources)), func(s Source) bool { return s.Includes(block, attribute) }) {
			names = append(names, name)
		}
	}
	for name, n := range g.blocks {
		for argument := range g.argumentsOf(n) {
			add(name+"."+argument, g.directSources(n, argument))
		}
	}
	g.root.Walk(func(m *Module) {
		for name, provider := range m.Configurations {
			n := node{m, "provider." + name}
			for argument, all := range provider.bodies.expressions() {
				add(n.String()+"."+argument, g.trace(flowKey{n, argument}, func(f flow) { f.whole(all...) }))
			}
		}
	})
	for name, o := range g.root.Outputs {
		n := node{g.root, "output." + name}
		add(n.name, g.trace(flowKey{node: n}, func(f flow) { f.whole(native(o.Expr)) }))
	}
	slices.Sort(names)
	return names
}
