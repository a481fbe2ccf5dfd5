package configuration

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// References is the static reference graph of a configuration. It knows blocks, not instances, and evaluates nothing.
// Results are computed on demand and memoized. It is not safe for concurrent use.
type References struct {
	// Absent reports that a block, named as in Source, has no instance. UpdateEffect and UsedWhole disregard such
	// dependents. It may be nil, and its results are not memoized.
	Absent func(block string) bool

	root    *Module
	parents map[*Module]*Module
	// blocks are all resources, data sources and ephemeral resources, named as in Source.
	blocks map[string]node

	arguments map[node]map[string][]hclsyntax.Expression
	flows     map[flowKey]sourceSet
	edges     map[node][]node
	// effects are indexed by the updated block; nil until the first use.
	effects map[string][]effect
	// defined and interchangeable cache definitions and Interchangeable.
	defined         []definition
	interchangeable map[node]bool
}

// node is something that a module declares, such as "var.x", "output.x" or "data.aws_vpc.v".
type node struct {
	module *Module
	name   string
}

func (n node) String() string {
	var b strings.Builder
	for _, call := range n.module.Path {
		b.WriteString("module." + call + ".")
	}
	return b.String() + n.name
}

func (n node) resource() *Resource { return n.module.Resources[n.name] }

// Source is an attribute of a resource, data source or ephemeral resource that a value is derived from.
type Source struct {
	// Block is the address without instance keys, such as "module.a.random_id.s" or "module.a.data.x.y".
	Block    string
	Resource *Resource
	// Attribute is "" for the whole object, and for an attribute whose name is computed.
	Attribute string
}

func (s Source) isManagedInAWS() bool {
	return s.Resource.Mode == addrs.Managed && strings.HasPrefix(s.Resource.Type, "aws_")
}

type sourceSet map[Source]bool

func (all sourceSet) sorted() []Source {
	return slices.SortedFunc(maps.Keys(all), func(a, b Source) int {
		return cmp.Or(strings.Compare(a.Block, b.Block), strings.Compare(a.Attribute, b.Attribute))
	})
}

// NewReferences prepares the reference graph of a tree.
func NewReferences(t *Tree) *References {
	g := &References{
		root: t.Root, interchangeable: map[node]bool{},
		parents: map[*Module]*Module{}, blocks: map[string]node{}, edges: map[node][]node{},
		arguments: map[node]map[string][]hclsyntax.Expression{}, flows: map[flowKey]sourceSet{},
	}
	t.Root.Walk(func(m *Module) {
		for _, child := range m.Children {
			g.parents[child] = m
		}
		for name := range m.Resources {
			n := node{m, name}
			g.blocks[n.String()] = n
		}
	})
	return g
}

// BlockOf returns an address without any instance keys, in the form of Source.Block.
func BlockOf(a markers.Address) string {
	var b strings.Builder
	for _, call := range a.Module {
		b.WriteString("module." + call.Name + ".")
	}
	return b.String() + addrs.Reference(addrs.Managed, a.Type, a.Name)
}

// Resource returns the resource block of an instance address, or nil if it is not declared.
func (g *References) Resource(a markers.Address) *Resource {
	if n, ok := g.blocks[BlockOf(a)]; ok {
		return n.resource()
	}
	return nil
}

// Sources returns, sorted, what may flow into a top-level argument or nested block type of a resource. It continues
// through all arguments of each source, except for managed aws_ resources. Neither depends_on nor count is followed.
func (g *References) Sources(a markers.Address, argument string) []Source {
	n, ok := g.blocks[BlockOf(a)]
	if !ok {
		return nil
	}
	found, followed := sourceSet{}, map[string]bool{}
	var follow func(node, string)
	follow = func(n node, argument string) {
		for s := range g.directSources(n, argument) {
			found[s] = true
			if followed[s.Block] || s.isManagedInAWS() {
				continue
			}
			followed[s.Block] = true
			for name := range g.argumentsOf(g.blocks[s.Block]) {
				follow(g.blocks[s.Block], name)
			}
		}
	}
	follow(n, argument)
	return found.sorted()
}

// SourcesAt returns, sorted, what may flow into a nested attribute of a resource, such as metadata.name. Unlike Sources, it continues
// through a managed aws_ resource, along the argument that has the name of the attribute which is used. It does not continue through the
// blocks in ends.
func (g *References) SourcesAt(a markers.Address, path string, ends map[string]bool) []Source {
	found := sourceSet{}
	var follow func(node, string)
	follow = func(n node, path string) {
		for s := range g.directSources(n, path) {
			isFollowed := found[s]
			if found[s] = true; isFollowed || ends[s.Block] {
				continue
			}
			for name := range g.argumentsOf(g.blocks[s.Block]) {
				if !s.isManagedInAWS() || s.Attribute == "" || s.Attribute == name {
					follow(g.blocks[s.Block], name)
				}
			}
		}
	}
	if n, ok := g.blocks[BlockOf(a)]; ok {
		follow(n, path)
	}
	return found.sorted()
}

// directSources returns what flows into an argument, or into a path inside one, without passing through another resource.
func (g *References) directSources(n node, path string) sourceSet {
	return g.trace(flowKey{n, path}, func(f flow) {
		f.forEach = n.resource().ForEach
		names := strings.Split(path, ".")
		var part selection
		for _, name := range names[1:] {
			part = append(part, flatElement, name) // a nested block is a list
		}
		for _, e := range g.argumentsOf(n)[names[0]] {
			f.follow(e, part)
		}
	})
}

// argumentsOf returns the arguments and nested blocks that the provider receives.
func (g *References) argumentsOf(n node) map[string][]hclsyntax.Expression {
	if g.arguments[n] == nil {
		g.arguments[n] = n.resource().bodies.expressions()
		for _, meta := range []string{"count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection"} {
			delete(g.arguments[n], meta)
		}
	}
	return g.arguments[n]
}

// caller returns the module block that calls m, and the module it is in. Both are nil for the root.
func (g *References) caller(m *Module) (*Module, *Call) {
	parent := g.parents[m]
	if parent == nil {
		return nil, nil
	}
	return parent, parent.Calls[m.Path[len(m.Path)-1]]
}
