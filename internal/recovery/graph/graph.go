package graph

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Graph is the configuration, with the instances that its plans have shown.
type Graph struct {
	Tree       *configuration.Tree
	References *configuration.References
	// Prior is what remains of the state.
	Prior *tfstate.File
	// Gone has the entries that were taken out of Prior, and Renamed those that were moved in there, by the addresses of their instances.
	Gone    map[string]tfstate.RawObject
	Renamed map[string]Rename
	// Last is the last plan, and Planned are its instances, sorted. ByName also has those that a failed plan has not reached,
	// if AWS has confirmed them.
	Last    *Plan
	Planned []*Instance
	ByName  map[string]*Instance
	// Relays is set before each plan.
	Relays Relays

	carriesValue func(configuration.Source) bool
	sources      map[string]*Sources
	// uses is indexed by UseKey.
	uses          map[string][]Use
	prerequisites map[string]map[string]bool
	// hasLiveValues is true for the blocks of which the last plan has taken all instances from a read or from the prior state.
	hasLiveValues map[string]bool
}

// Of returns a graph without instances. carriesValue tells whether a reference passes on a value that only the state had.
func Of(tree *configuration.Tree, prior *tfstate.File, carriesValue func(configuration.Source) bool) *Graph {
	return &Graph{
		Tree: tree, References: configuration.NewReferences(tree), Prior: prior, ByName: map[string]*Instance{},
		Gone: map[string]tfstate.RawObject{}, Renamed: map[string]Rename{},
		carriesValue: carriesValue, sources: map[string]*Sources{}, prerequisites: map[string]map[string]bool{},
	}
}

// ByName orders instances by their addresses.
func ByName(a, b *Instance) int { return strings.Compare(a.Name, b.Name) }

// Sorted returns all instances of the graph, in the order of their addresses.
func (g *Graph) Sorted() []*Instance { return slices.SortedFunc(maps.Values(g.ByName), ByName) }

// Where returns the instances of the last plan that pass a test.
func (g *Graph) Where(passes func(*Instance) bool) []*Instance {
	return slices.DeleteFunc(slices.Clone(g.Planned), func(i *Instance) bool { return !passes(i) })
}

// Prerequisites returns the names of all that a plan evaluates before a block.
func (g *Graph) Prerequisites(name string) map[string]bool {
	if g.prerequisites[name] == nil {
		g.prerequisites[name] = g.References.Prerequisites(g.Tree.Root, name)
	}
	return g.prerequisites[name]
}

// MovePrior applies the moved blocks to the prior state, and returns its addresses. Left pending, the move of a block
// would be prevented by a recovered instance at its destination. A move to another type is left to the provider.
func (g *Graph) MovePrior() map[string]bool {
	var before tfstate.State
	for _, o := range g.Prior.Objects {
		before.Objects = append(before.Objects, o.Object)
	}
	addresses := map[string]bool{}
	for n, moved := range g.Tree.Moved(&before).Objects {
		o := &g.Prior.Objects[n]
		if moved.Address.Type == o.Address.Type {
			o.Address = moved.Address
		}
		if o.Deposed == "" {
			addresses[o.String()] = true
		}
	}
	return addresses
}

// Planned is an instance in a plan. Only those that can be looked up have a request.
type Planned struct {
	tfplan.Change
	Request *Request
}

// Plan is the result of one evaluation. If it has errors, it lacks the instances that failed and their dependents.
type Plan struct {
	Instances []Planned
	// Prior is the given state, to which the CLI has added data sources, outputs and dependencies. Its managed resources lack their
	// attributes and private state. Only a CLI sets it.
	Prior  *tfstate.File
	Errors []string
}

// MaxErrorsShown limits the errors of a plan in a message: one cause often fails every instance.
const MaxErrorsShown = 5

// Err returns the first errors of the plan, or nil.
func (p *Plan) Err() error {
	if len(p.Errors) == 0 {
		return nil
	}
	return fmt.Errorf("the plan failed:\n\n%s", strings.Join(p.Errors[:min(len(p.Errors), MaxErrorsShown)], "\n\n"))
}
