package match

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file keeps a recovery from taking the untagged resources of another deployment. That can happen with the wrong workspace,
// or with that deployment's variables. One resource that is bound to this state's location rules it out.

// Deployment is what a recovery knows about whether its variables are those of the lost state.
type Deployment struct {
	// Estate is the one that is recovered. Confirmed is set if the user has named it.
	Estate    string
	Confirmed bool
	// Anywhere is set if resources of any state location count.
	Anywhere bool
	// HasPriorState is set if some instances remain.
	HasPriorState bool
	// HasImplicitVariables is set if a variable has its default, or a value from a file that is loaded without an option.
	HasImplicitVariables bool
	// Forgotten are the variables whose implicit values give another estate than the one that the user has named.
	Forgotten []string
}

func (n *node) hasEstateTag() bool { return n.Match != nil && n.Match.Resource.HasEstateTag }

func (n *node) isMatched() bool { return n.Match != nil }

// dropUntagged leaves out the resources that no tags assign to this state, if the tagged ones all belong to another.
func dropUntagged(s *solver) {
	at := slices.IndexFunc(s.nodes, func(n *node) bool { return n.isAWS() && n.Problem.Has(problem.OtherLocation, problem.OtherOwner) })
	if at < 0 || slices.ContainsFunc(s.nodes, (*node).hasEstateTag) {
		return
	}
	p := *s.nodes[at].Problem
	const untagged = "It has no tags, and the tagged resources are not this state's."
	p.Brief = problem.Clause(untagged) + ": " + cmp.Or(p.Brief, problem.Clause(p.Reason))
	p.Reason, p.Choices = untagged+" "+p.Reason, p.Choices[:min(len(p.Choices), 1)]
	for _, n := range s.where((*node).isMatched) {
		s.leaveOut(n, &p)
	}
}

// dropIfVariablesForgotten leaves out the untagged resources if the provider blocks do not set the estate that the user has named.
func dropIfVariablesForgotten(s *solver) {
	d := s.policy.Deployment
	if d == nil || len(d.Forgotten) == 0 {
		return
	}
	p := problem.LeftOut(problem.OtherDeployment, fmt.Sprintf("With these variables the provider blocks do not set the estate %s, so "+
		"its arguments may name another deployment's resource; give the options of a plan that set %s.", d.Estate,
		problem.List(d.Forgotten)), problem.MayDuplicate)
	for _, n := range s.where(func(n *node) bool { return n.isMatched() && !n.hasEstateTag() }) {
		s.leaveOut(n, p)
	}
}

// dropIfUnconfirmed leaves out what was found by its arguments, if no tags show that those are the right ones.
func dropIfUnconfirmed(s *solver) {
	d := s.policy.Deployment
	// A state can also be moved to a location that an abandoned one had, and then only the user can tell.
	if d == nil || d.Anywhere && d.Confirmed ||
		slices.ContainsFunc(s.nodes, func(n *node) bool { return n.isMatched() && n.Match.Resource.IsBoundHere }) {
		return
	}
	all := s.where(func(n *node) bool {
		isLost := n.Problem.IsMissing() &&
			n.Problem.Has(problem.NotFound, problem.Mismatch, problem.NoIdentity, problem.Ambiguous, problem.OtherLocation)
		return n.canBeLookedUp() && n.Stored == nil && (n.isMatched() || isLost)
	})
	if len(all) == 0 {
		return
	}
	switch answer := s.ask(nil, Need{Question: Question{Kind: AskEstates}}); {
	case answer == nil:
	case len(answer.Estates) > 0:
		for _, n := range all { // also those that are missing, whose advice names that deployment's resources
			s.leaveOut(n, otherDeployment(d.Estate, answer.Estates))
		}
	case s.mayHaveOtherVariables(d):
		for _, n := range s.where((*node).isMatched) {
			s.leaveOut(n, unconfirmed(d.Estate))
		}
	}
}

// mayHaveOtherVariables reports whether nothing but the user can tell that the variables are right.
func (s *solver) mayHaveOtherVariables(d *Deployment) bool {
	isMissing := func(n *node) bool { return n.isAWS() && n.Problem.IsMissing() }
	return !d.Confirmed && !d.HasPriorState && !slices.ContainsFunc(s.nodes, (*node).hasEstateTag) &&
		(d.HasImplicitVariables || slices.ContainsFunc(s.nodes, isMissing))
}

func otherDeployment(estate string, others []string) *problem.Problem {
	p := problem.LeftOut(problem.OtherDeployment,
		fmt.Sprintf("The resources of this state's location are tagged with the estate %s, and none with %s. The variables may "+
			"be another deployment's.", problem.List(others), estate),
		"An apply with these variables could create or overwrite that deployment's resources.",
		problem.Say("If a plan of this state needs -var or -var-file, give recover the same options."),
		problem.Say("If the estate was renamed since the last apply, list the old name in previous_estates, and "+problem.Again))
	p.Brief = fmt.Sprintf("the resources of this state's location are tagged with the estate %s, not %s; give the variables of a "+
		"plan, or after a rename list the old name in previous_estates", problem.List(others), estate)
	p.OutlastsImport = true
	return p
}

func unconfirmed(estate string) *problem.Problem {
	p := problem.LeftOut(problem.Unconfirmed, "A resource matches its arguments, but no resource has this state's ownership tags, so "+
		"it may be another deployment's.", problem.MayDuplicate,
		problem.Say("Check the variables. If they are those of the last apply, run recover again with -estate "+estate+"."))
	p.Brief = "no resource has this state's tags, so its arguments may name another deployment's; check the variables, and if " +
		"they are right, add -estate " + estate
	return p
}
