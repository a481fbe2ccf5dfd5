package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file has the rules for what the user has said at a prompt. A chosen resource counts as if an import block named it. Nobody
// reviews an answer as they review a block, so an answer cannot take a resource from another instance or another state.

const saidToBeNew = "You said that it is new."

// takeChosen takes the resource that the user has chosen.
func takeChosen(s *solver) {
	for _, n := range s.where(func(n *node) bool { return n.needsLookup() && n.IsAnswered }) {
		if answer := s.lookUp(n, AskChosen); answer != nil && answer.Problem != nil {
			s.leaveOut(n, answer.Problem)
		} else {
			s.takeProved(n, answer, ByImport)
		}
	}
}

// choiceIsAnothers rejects a chosen resource that another instance has, or an owner that cannot release it.
func choiceIsAnothers(s *solver, c claim) *objection {
	if !c.Match.IsAnswer {
		return nil
	}
	for _, other := range s.nodes {
		if r := other.live(); other != c.node && r != nil && r.Key == c.resource.Key {
			return objectWith(problem.ManagedOtherwise(c.resource.ID + " is the resource of " + other.Address + "."))
		}
	}
	if slices.Contains(s.graph.Taken, c.resource.Key) {
		return objectWith(problem.ManagedOtherwise("The state has " + c.resource.ID + " under another address."))
	}
	if p := s.otherOwner(c.node, c.resource); p != nil && !canBeTaken(p) && p.Cause != problem.Unreadable {
		return objectWith(p)
	}
	return nil
}

// leaveNewOut ends the search for an instance that the user has called new. It follows the lookups, so that an answer which has been
// kept from an earlier run cannot hide a resource that has the instance's ownership tags or its unique name by now.
func leaveNewOut(s *solver) {
	for _, n := range s.where(func(n *node) bool { return n.IsNew && n.Problem != nil && n.Problem.Reason != saidToBeNew }) {
		s.leaveOut(n, problem.LeftOut(problem.NotFound, saidToBeNew, "The next apply creates it."))
	}
}
