package match

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// A bucket has one notification configuration, and a route table one route to a range. So an instance of such a type has only one
// possible resource, its occupant, whatever its other arguments are. The earlier rules wait for those arguments, which tell whether the
// occupant is another deployment's. This file decides when they will not be known. Left without its occupant, the instance would
// look new, and its create would overwrite that resource unseen. The create of a route fails instead, so a route, which may be another
// deployment's, is left to the user.

// PlaceIsFree is the reason of an instance whose only possible resource does not exist, or has no content.
const PlaceIsFree = "Nothing is set in the only place that it can have."

func (n *node) isOnlyOccupant() bool { return n.Match != nil && n.Match.IsOnlyOccupant }

// takeOccupants gives an instance its occupant if no comparison is to come, and a default resource even if it differs.
func takeOccupants(s *solver) {
	if s.lacksFacts() || s.result.Restart {
		return
	}
	missing := map[string][]*node{}
	for _, n := range s.where(func(n *node) bool { return n.isAWS() && !n.hasResource() }) {
		missing[n.Block] = append(missing[n.Block], n)
	}
	occupants := s.occupants(missing)
	// A proposal for another instance may make the arguments known.
	awaitsProposal := slices.ContainsFunc(slices.Collect(maps.Keys(s.proposals)), func(n *node) bool { return occupants[n] == nil })
	dependsOnAbsent, fits := s.dependsOnAbsent(), map[*node]fit{}
	for _, n := range s.where(func(n *node) bool { return occupants[n] != nil }) {
		r, row := occupants[n], awstypes.Of(n.Type)
		switch isDefault := row.TakesDefault && s.proposals[n].resource == nil; {
		case s.otherOwner(n, r) != nil:
			continue
		case n.IsNew, dependsOnAbsent(n), n.usesNew(missing):
		case isDefault && row.SharedByAll && !s.search.anyHasResource:
			s.conclude(n, &Verdict{Status: StatusAmbiguous, Candidates: []Candidate{{Resource: r}},
				Reason: "A create would take over " + r.ID + ", which every deployment in the account would find."})
			continue
		case !isDefault && (awaitsProposal || !n.isWaiting()):
			continue
		}
		if answer := s.compare(n, r); answer != nil && answer.Problem == nil {
			fits[n] = fit{r, answer.Comparison}
		}
	}
	for _, n := range s.where(func(n *node) bool { return fits[n].resource != nil && !s.lacksFacts() }) {
		delete(s.proposals, n)
		s.take(n, fits[n], ByArguments, "It is in the only place that the instance can have. Check its live values, because "+
			"another deployment may have set them.")
		n.Match.IsOnlyOccupant = true
	}
}

// occupants returns those that no other instance has or wants. It makes an instance absent if its place is free.
func (s *solver) occupants(missing map[string][]*node) map[*node]*Resource {
	all, claimants := map[*node]*Resource{}, map[Key]int{}
	for _, n := range s.where(func(n *node) bool { return s.mayTakeOccupant(n, missing) }) {
		switch answer := s.ask(n, Need{Question: Question{Kind: AskOccupant}}); {
		case answer == nil, answer.Problem != nil:
		case answer.Resource != nil && !awstypes.Of(n.Type).TakesOver():
		case answer.Resource != nil:
			all[n] = answer.Resource
			claimants[answer.Resource.Key]++
		case !n.IsNew && (s.proposals[n].resource == nil || len(n.differences(s.proposals[n])) > 0): // the configuration may be empty too
			delete(s.proposals, n)
			s.conclude(n, &Verdict{Status: StatusAbsent, Problem: problem.NoResource(n.Type, PlaceIsFree)})
		}
	}
	maps.DeleteFunc(all, func(_ *node, r *Resource) bool { return s.claimed[r.Key] || claimants[r.Key] > 1 })
	return all
}

// mayTakeOccupant reports whether an instance is open, or has been called new although its create would overwrite an occupant.
// missing has the instances without a resource, by block.
//
// An instance is left out if it has the configured name of a resource that may exist and is not settled, because that resource may be its
// parent. So is one with a placeholder, whose random value the occupant must not solve.
func (s *solver) mayTakeOccupant(n *node, missing map[string][]*node) bool {
	row := awstypes.Of(n.Type)
	isCalledNew := n.IsNew && n.isAWS() && !n.hasResource() && row.TakesOver()
	if !s.isOpen(n) && !isCalledNew || n.isTaggable() && !row.TakesDefault || n.UsesPlaceholder {
		return false
	}
	return !n.usesKnownValueOf(missing, func(source *node) bool { return source != n && !source.isSafeToCreate() })
}

// usesNew reports whether an instance has the configured name of one that an apply will create.
func (n *node) usesNew(missing map[string][]*node) bool {
	return n.usesKnownValueOf(missing, (*node).isSafeToCreate)
}

// usesKnownValueOf reports whether a known argument of an instance may come from one of some instances that passes a test.
func (n *node) usesKnownValueOf(byBlock map[string][]*node, passes func(*node) bool) bool {
	for argument, blocks := range n.Sources {
		for _, block := range blocks {
			if !slices.Contains(n.waitsFor(), argument) && slices.ContainsFunc(byBlock[block], passes) {
				return true
			}
		}
	}
	return false
}
