package values

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Solver has the searches of one recovery.
type Solver struct {
	graph  *graph.Graph
	ledger Ledger
	Options

	searches map[*graph.Instance]*searches
	// changed are the values that have changed since the last plan.
	changed []*randomValue
	// taggable has the instances that get each provider's default tags.
	taggable map[graph.Provider][]*graph.Instance
	// rebuiltBlocks have an instance that is not in the prior state.
	rebuiltBlocks map[string]bool
	// lacksSecret is indexed by block and attribute.
	lacksSecret map[[2]string]bool
	// referrers is for referrersOf, and lasts for one plan.
	referrers map[graph.Use][]graph.Use
	held      map[*graph.Instance]holding
}

// Options describe the run.
type Options struct {
	// Dir is the root module, in which local files are looked for.
	Dir string
	// ForImportBlocks is set if the user gets import blocks, and no state.
	ForImportBlocks bool
}

// Ledger records what a Solver finds out. The loop of a recovery implements it.
type Ledger interface {
	// Recreate gives an instance an entry with some attributes.
	Recreate(i *graph.Instance, attributes map[string]any, method match.Method)
	// StandIn keeps an instance's entry for the scratch state only.
	StandIn(i *graph.Instance, p *problem.Problem)
	// LeaveOut removes an instance's entry. Flag gives the instance a problem, and leaves its entry.
	LeaveOut(i *graph.Instance, p *problem.Problem)
	Flag(i *graph.Instance, p *problem.Problem)
	// Rewrite updates the entry of a restored instance, whose Secrets or Held arguments have changed.
	Rewrite(i *graph.Instance)
	// Forget has an instance planned as new, and looked up again.
	Forget(i *graph.Instance)
}

// searches is what a Solver knows about one instance.
type searches struct {
	// random is set for a random_* instance.
	random *randomValue
	// stored are the searches for the secrets of the resource whose ID is secretsOf.
	stored    []*randomValue
	secretsOf string
	// newID is the id of an instance that exists only in the state.
	newID string
}

// New returns a solver for a graph that was made with CarriesValue.
func New(g *graph.Graph, ledger Ledger, o Options) *Solver {
	return &Solver{graph: g, ledger: ledger, Options: o, searches: map[*graph.Instance]*searches{}, referrers: map[graph.Use][]graph.Use{}}
}

// CarriesValue is false for a reference to an argument of a random_* instance, which the configuration has too.
func CarriesValue(s configuration.Source) bool {
	return randomTypes[s.Resource.Type] == nil || s.Attribute == "" || slices.Contains(randomAttributes, s.Attribute)
}

// of returns the searches of an instance, for reading. It is safe for concurrent use.
func (s *Solver) of(i *graph.Instance) searches {
	if all := s.searches[i]; all != nil {
		return *all
	}
	return searches{}
}

// edit returns the searches of an instance, for changing.
func (s *Solver) edit(i *graph.Instance) *searches {
	if s.searches[i] == nil {
		s.searches[i] = &searches{}
	}
	return s.searches[i]
}

// valuesOf returns the searches for what only the state had of an instance.
func (s *Solver) valuesOf(i *graph.Instance) []*randomValue {
	if v := s.of(i).random; v != nil {
		return []*randomValue{v}
	}
	return s.of(i).stored
}

// IsRandom reports whether the value of a random_* instance is or was searched for.
func (s *Solver) IsRandom(i *graph.Instance) bool { return s.of(i).random != nil }

// IsSolved reports whether a live resource has confirmed the value of a random_* instance.
func (s *Solver) IsSolved(i *graph.Instance) bool { return s.IsRandom(i) && s.of(i).random.confirmed }

// HasChanged reports whether any value has changed since the last plan.
func (s *Solver) HasChanged() bool { return len(s.changed) > 0 }

// AwaitsPlan reports whether the last plan lacks a random value or its placeholder. Names are then not comparable.
func (s *Solver) AwaitsPlan() bool {
	return slices.ContainsFunc(s.changed, func(v *randomValue) bool { return v.attribute == "" })
}

// AfterPlan takes in a new plan, and sets Known for each instance.
func (s *Solver) AfterPlan() {
	s.changed, s.taggable, s.rebuiltBlocks = nil, map[graph.Provider][]*graph.Instance{}, map[string]bool{}
	for _, i := range s.graph.Planned {
		if !i.IsKept() {
			s.rebuiltBlocks[i.Block] = true
		}
		if r := i.Request; r != nil && r.Config[graph.AllTags] != nil {
			s.taggable[r.Provider] = append(s.taggable[r.Provider], i)
		}
	}
	clear(s.referrers)
	s.indexSecrets()
	s.maskPlaceholders()
}

// Restart forgets the value of a random_* instance, which may have come from a resource that has proved wrong. An integer stays.
func (s *Solver) Restart(i *graph.Instance) {
	if v := s.of(i).random; v != nil && !v.isInteger() {
		s.edit(i).random = nil
		s.release(v)
		s.ledger.Forget(i)
	}
}

// Resume searches again for the values that no resource has suggested, because more resources are about to be found.
func (s *Solver) Resume() {
	for i, all := range s.searches {
		if v := all.random; v != nil && v.stage == abandoned && len(v.tried) == 0 {
			all.random = nil
		}
		if len(s.LostSecrets(i)) > 0 {
			all.secretsOf = ""
		}
	}
}

// Sensitive returns the texts that no message may quote: the passwords and secrets that were tried for an instance.
func (s *Solver) Sensitive(i *graph.Instance) (out []string) {
	for _, v := range s.valuesOf(i) {
		for _, candidate := range v.tried {
			if v.attribute != "" || IsSecret(i.Address.Type) {
				out = append(out, v.texts(candidate)...)
			}
		}
	}
	return slices.AppendSeq(out, maps.Values(s.Secrets(i)))
}
