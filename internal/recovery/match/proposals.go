package match

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file proposes the only fit of an instance that nothing ties to this deployment.

// proposeFits gives a verdict to each open instance whose arguments are known, or that has an anchor.
func proposeFits(s *solver) { s.judgeAll(s.where(s.isComparable), false) }

// proposeDespiteUnknowns is the last resort, because a fit on only some arguments is weaker. It leaves out the instances that
// depend on an absent one: what fits those is another deployment's.
func proposeDespiteUnknowns(s *solver) {
	if len(s.proposals) > 0 {
		return
	}
	dependsOnAbsent := s.dependsOnAbsent()
	s.judgeAll(s.where(func(n *node) bool { return s.isOpen(n) && !dependsOnAbsent(n) }), true)
}

// judgeAll sets the verdicts and the proposals. An objection with a text keeps the proposal's reason, and adds to it.
func (s *solver) judgeAll(all []*node, despiteUnknowns bool) {
	assessed := s.assessAll(all)
	if s.lacksFacts() {
		return
	}
	s.proposals, s.search.anyHasResource = s.onlyFits(assessed), s.anyHasResource()
	maps.Copy(s.proposals, s.onlyNearFits(assessed, func(n *node) bool { return !n.isWaiting() }))
	for _, n := range all {
		c, o := claim{node: n, fit: s.proposals[n], assessment: assessed[n]}, &objection{}
		if c.resource != nil && (despiteUnknowns || !n.isWaiting()) {
			o = s.veto(ofProposal, c)
		}
		if o != nil {
			delete(s.proposals, n)
		}
		if o != nil && o.text == "" {
			s.conclude(n, s.judge(n, c.assessment))
			continue
		}
		v := &Verdict{Status: StatusProposed, Reason: "It is the only resource of its type that fits, " + s.grounds(n, c.assessment) + "."}
		if v.Candidates = s.candidates(n, c.assessment); len(n.differences(c.fit)) > 0 {
			v.Reason = "It is the only resource of its type that has " + describeTraits(n.agreeingNames(c.resource.Scalars())) +
				", and no conflicting name or tag."
			own := Candidate{Resource: c.resource, Differences: n.differences(c.fit)}
			v.Candidates = slices.Insert(v.Candidates, 0, own)
		} else if rivals := describeRivals(v.Candidates); rivals != "" {
			v.Reason = "It fits, " + s.grounds(n, c.assessment) + ". " + rivals
		}
		if !c.assessment.IsComplete {
			v.Reason += " The listing of its type may lack others."
		}
		if o != nil {
			v.Status, v.Reason = StatusAmbiguous, v.Reason+" "+o.text
		}
		s.conclude(n, v)
	}
}

// describeRivals returns a sentence that says what sets the other candidates apart from the only fit, or "" if none differs.
func describeRivals(all []Candidate) string {
	var differences []string
	for _, c := range all {
		differences = append(differences, c.Differences...)
	}
	if len(differences) == 0 {
		return ""
	}
	return "Similar resources differ from the configuration in " + problem.Enumerate(slices.Compact(slices.Sorted(slices.Values(differences)))) + "."
}

// othersDenied objects if the credentials may not read all resources of the type, because another one may fit as well.
func othersDenied(_ *solver, c claim) *objection { return objectIf(c.assessment.Denied > 0) }

// nothingDistinctive objects if the fit is no more than a resource of the right type.
func nothingDistinctive(s *solver, c claim) *objection {
	return objectIf(s.grounds(c.node, c.assessment) == "")
}

// nothingElseDeployed objects if a part of the instance is absent, and no resource of the configuration has been found.
func nothingElseDeployed(s *solver, c claim) *objection {
	if absent, _ := s.absentPart(c.node); absent != nil && !s.search.anyHasResource {
		return &objection{text: "But it may be another deployment's: " + absent.Address + " is absent, and no instance is identified."}
	}
	return nil
}

// grounds returns what makes a fit more than a resource of the right type, or "".
func (s *solver) grounds(n *node, a *assessment) string {
	if n.hasDistinctiveTrait() {
		return "by " + describeTraits(n.Traits())
	}
	switch other := cmp.Or(s.parentOf(n), s.referentWhere(n, func(referent) bool { return true })); {
	case other != nil:
		return "by its reference to " + other.Address
	case n.uniqueKey() != nil:
		return "by its " + problem.Enumerate(n.uniqueKey())
	case a.IsSetting:
		return "but every deployment in the account would find it"
	}
	return ""
}

// describeTraits enumerates the distinctive ones of some traits.
func describeTraits(traits []Trait) string {
	var names []string
	for _, t := range traits {
		if t.isDistinctive() {
			names = append(names, t.describe())
		}
	}
	return problem.Enumerate(names)
}

// dependsOnAbsent returns a test for the instances that wait, directly or not, for a block whose resources do not exist.
func (s *solver) dependsOnAbsent() func(*node) bool {
	absent, mayExist := map[string]bool{}, map[string]bool{}
	for _, n := range s.where(func(n *node) bool { return n.isAWS() && !n.hasResource() }) {
		if n.status() == StatusAbsent {
			absent[n.Block] = true
		} else {
			mayExist[n.Block] = true
		}
	}
	maps.DeleteFunc(absent, func(block string, _ bool) bool { return mayExist[block] }) // one instance that may exist is enough
	waitsForAbsent := func(n *node) bool {
		return slices.ContainsFunc(n.waitsFor(), func(argument string) bool {
			return slices.ContainsFunc(n.Sources[argument], func(block string) bool { return absent[block] })
		})
	}
	open := s.where(s.isOpen)
	for before := -1; before != len(absent); {
		before = len(absent)
		for _, n := range open {
			if waitsForAbsent(n) {
				absent[n.Block] = true
			}
		}
	}
	return waitsForAbsent
}
