package provider

import (
	"maps"
	"slices"
	"strconv"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
)

// ignoring finds the ignore_changes of a resource that is not in the state. The CLI sends neither its lifecycle block
// nor its address, so the block is recognized by the arguments that identify the resource.
type ignoring struct {
	run *runstate.Run

	// byType has the patterns of each resource type.
	byType memo.Cache
}

// candidate is a resource instance with those identifying arguments that the configuration alone determines.
type candidate struct {
	block *configuration.Resource
	known map[string]string
}

// pattern has the candidates of which the same arguments are known.
type pattern struct {
	names []string
	// blocks are keyed by the values of those arguments.
	blocks map[string][]*configuration.Resource
}

func newIgnoring(run *runstate.Run) *ignoring {
	return &ignoring{run: run}
}

// blocks implements engine.Configuration.Ignoring.
func (g *ignoring) blocks(typeName string, arguments map[string]string) (out []*configuration.Resource) {
	all := memo.Value(&g.byType, typeName, func() []pattern { return patterns(g.candidates(typeName, arguments)) })
	var possible []*configuration.Resource
	for _, p := range all {
		found := p.blocks[p.key(arguments)]
		if len(found) > 0 && len(p.names) == len(arguments) { // a certain match
			possible = found
			break
		}
		possible = append(possible, found...)
	}
	for _, block := range possible {
		if len(block.Ignored) > 0 && !slices.Contains(out, block) {
			out = append(out, block)
		}
	}
	return out
}

func patterns(candidates []candidate) (out []pattern) {
	for _, c := range candidates {
		names := slices.Sorted(maps.Keys(c.known))
		i := slices.IndexFunc(out, func(p pattern) bool { return slices.Equal(p.names, names) })
		if i < 0 {
			i, out = len(out), append(out, pattern{names, map[string][]*configuration.Resource{}})
		}
		if key := out[i].key(c.known); !slices.Contains(out[i].blocks[key], c.block) {
			out[i].blocks[key] = append(out[i].blocks[key], c.block)
		}
	}
	return out
}

func (p pattern) key(arguments map[string]string) (key string) {
	for _, name := range p.names {
		key += strconv.Quote(arguments[name])
	}
	return key
}

// candidates evaluates the named arguments for every instance of a type, unless no block of it ignores anything.
func (g *ignoring) candidates(typeName string, arguments map[string]string) (out []candidate) {
	tree, options, err := g.run.Configuration()
	if err != nil {
		return nil // the plan still names what an adoption changes
	}
	var unexpanded []candidate
	tree.Root.Walk(func(m *configuration.Module) {
		for _, r := range m.Resources {
			if r.Mode == addrs.Managed && r.Type == typeName && len(r.Ignored) > 0 {
				unexpanded = append(unexpanded, candidate{block: r})
			}
		}
	})
	if len(unexpanded) == 0 {
		return nil
	}
	for _, r := range configuration.Evaluate(tree, options).Candidates(addrs.Managed, typeName) {
		c := candidate{block: r.Resource, known: map[string]string{}}
		for name := range arguments {
			if value, ok := stringArgument(r, name); ok {
				c.known[name] = value
			}
		}
		out = append(out, c)
	}
	if len(out) == 0 { // a count or for_each cannot be evaluated here
		return unexpanded
	}
	return out
}

// stringArgument returns "" for an argument that is not set, and false for one that is unknown.
func stringArgument(r configuration.ResourceInstance, name string) (string, bool) {
	argument := r.Resource.Args[name]
	if argument == nil {
		return "", true
	}
	value, ok := r.Module.Value(argument.Expr, r.Repetition)
	value, _ = value.UnmarkDeep()
	value, err := convert.Convert(value, cty.String)
	if known := ok && err == nil && value.IsKnown(); !known || value.IsNull() {
		return "", known
	}
	return value.AsString(), true
}
