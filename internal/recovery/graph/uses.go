package graph

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file records which arguments use which blocks. Static references do not tell the instances of a block apart.

// Use is an argument of an instance that has a request.
type Use struct {
	Instance *Instance
	Argument string
}

func (u Use) String() string { return u.Instance.Name + "." + u.Argument }

// Planned returns the argument as the last plan has it.
func (u Use) Planned() tfvalue.Leaves { return tfvalue.LeavesOf(u.Instance.Argument(u.Argument)) }

// Live returns the argument as a read reports it, without any value from the configuration.
func (u Use) Live() tfvalue.Leaves {
	out := tfvalue.Leaves{}
	for _, state := range u.Instance.Evidence {
		out.Add("", tfvalue.Decode(u.Instance.contentOf(state, strings.TrimSuffix(u.Argument, "_wo")))) // an import reads value_wo into value
	}
	return out
}

// Sources returns what may flow into the argument.
func (u Use) Sources() []configuration.Source {
	if u.Instance.Sources == nil {
		return nil
	}
	return u.Instance.Sources.byArgument[u.Argument]
}

// Sources has what may flow into the arguments of one block.
type Sources struct {
	// byArgument and blocks lack the arguments without a source. arguments are their keys, sorted.
	byArgument map[string][]configuration.Source
	blocks     map[string][]string
	arguments  []string
	// ephemeral has the arguments that use an ephemeral resource.
	ephemeral map[string]bool
}

// NewSources returns the sources of a block, from those of each argument.
func NewSources(byArgument map[string][]configuration.Source) *Sources {
	maps.DeleteFunc(byArgument, func(_ string, all []configuration.Source) bool { return len(all) == 0 })
	s := &Sources{byArgument: byArgument, blocks: map[string][]string{}, arguments: slices.Sorted(maps.Keys(byArgument))}
	for argument, all := range byArgument {
		for _, source := range all {
			s.blocks[argument] = append(s.blocks[argument], source.Block)
		}
	}
	return s
}

// SourceBlocks returns the blocks whose values the arguments of an instance use.
func (i *Instance) SourceBlocks() []string {
	if i.Sources == nil {
		return nil
	}
	return (&match.Instance{Sources: i.Sources.blocks}).SourceBlocks()
}

// IsEphemeral reports whether an argument uses an ephemeral resource, and so can have another value in each plan.
func (i *Instance) IsEphemeral(argument string) bool {
	return i.Sources != nil && i.Sources.ephemeral[argument]
}

func (g *Graph) sourcesOf(i *Instance) *Sources {
	if g.sources[i.Block] == nil {
		byArgument, ephemeral := map[string][]configuration.Source{}, map[string]bool{}
		for argument := range i.Request.Config {
			all := g.References.Sources(i.Address, argument)
			if slices.ContainsFunc(all, func(s configuration.Source) bool { return s.Resource.Mode == addrs.Ephemeral }) {
				ephemeral[argument] = true
			}
			byArgument[argument] = slices.DeleteFunc(all, func(s configuration.Source) bool {
				return s.Resource.Mode != addrs.Managed || !g.carriesValue(s)
			})
		}
		g.sources[i.Block] = NewSources(byArgument)
		g.sources[i.Block].ephemeral = ephemeral
	}
	return g.sources[i.Block]
}

// NameSources returns what may flow into each path of a named instance's name. It returns nothing for any other instance.
func (g *Graph) NameSources(i *Instance) map[string][]configuration.Source {
	p, isNamed := i.Request.Provider.(NamedProvider)
	if !isNamed {
		return nil
	}
	out := map[string][]configuration.Source{}
	for _, path := range p.NamePaths(i.Address.Type) {
		all := g.References.SourcesAt(i.Address, path, g.hasLiveValues)
		out[path] = slices.DeleteFunc(all, func(s configuration.Source) bool { return !g.carriesValue(s) })
	}
	return out
}

// IndexUses gives the instances of the last plan their Sources, and records which arguments use each block.
func (g *Graph) IndexUses() {
	g.uses, g.hasLiveValues = map[string][]Use{}, map[string]bool{}
	for _, i := range g.Where(func(i *Instance) bool { return i.Request != nil }) {
		soFar, hasSibling := g.hasLiveValues[i.Block]
		g.hasLiveValues[i.Block] = (soFar || !hasSibling) && (i.IsKept() || i.Restored() != nil)
		if i.Sources == nil {
			i.Sources = g.sourcesOf(i)
		}
		for _, argument := range i.Sources.arguments {
			u := Use{i, argument}
			for _, s := range u.Sources() {
				key := UseKey(s.Block, SharedCalls(s.Block, i.Address))
				if all := g.uses[key]; len(all) == 0 || all[len(all)-1] != u {
					g.uses[key] = append(all, u)
				}
			}
		}
	}
}

// UsesOf returns the arguments that may use an instance.
func (g *Graph) UsesOf(source *Instance) (out []Use) {
	for depth := range len(source.Address.Module) + 1 {
		out = append(out, g.uses[UseKey(source.Block, source.Address.Module[:depth])]...)
	}
	return out
}

// UseKey names a block within an instance of some of the module calls around it. No value can pass between different
// instances of one call.
func UseKey(block string, calls []markers.Step) string {
	for _, call := range calls {
		block += " " + call.Index.String()
	}
	return block
}

// SharedCalls returns the module calls of an address that also contain a block.
func SharedCalls(block string, a markers.Address) []markers.Step {
	for depth, call := range a.Module {
		var inside bool
		if block, inside = strings.CutPrefix(block, "module."+call.Name+"."); !inside {
			return a.Module[:depth]
		}
	}
	return a.Module
}
