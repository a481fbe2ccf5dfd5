package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file withdraws an inferred match that later evidence contradicts. The match was made while other arguments were unknown.

// verify runs when a plan has shown nothing new, so that every argument is as known as it will be.
func verify(s *solver) {
	inferred := s.inferred(ByReference, ByParent, ByProposal)
	results := s.readReferences(inferred, s.referencesTo)
	// Drop the mismatches first, so that their references cannot reject good matches.
	for _, at := range []checkpoint{ofMatch, ofReferrers} {
		if s.lacksFacts() || s.result.Restart {
			return
		}
		for _, n := range inferred {
			if o := s.veto(at, n.claim(results[n])); o != nil {
				s.withdraw(n, o.text, results[n].all)
			}
		}
	}
}

func (n *node) claim(references *referenceResult) claim {
	return claim{node: n, fit: fit{n.Match.Resource, n.Match.Comparison}, references: references}
}

// inferred returns the instances that this round has found by some methods.
func (s *solver) inferred(methods ...Method) []*node {
	return s.where(func(n *node) bool {
		return n.compared() != nil && !n.IsSettled && slices.Contains(methods, n.Match.Method)
	})
}

// withdraw leaves an instance to the user. objection is a clause.
func (s *solver) withdraw(n *node, objection string, others []Candidate) {
	own := Candidate{Resource: n.Match.Resource, Differences: n.differences(n.claim(nil).fit)}
	s.conclude(n, disputed("The evidence points to "+own.ID()+", but "+objection+".", append([]Candidate{own}, others...)))
	n.IsWithdrawn, s.result.Restart = true, true
}

// differsFromConfiguration objects if a resource differs by more than its evidence allows. In an import, a reference allows
// any drift that neither suggests another resource nor replaces this one.
func differsFromConfiguration(s *solver, c claim) *objection {
	differences := c.differences(c.fit)
	if c.Match.Method == ByReference && s.policy.Command == Import {
		differences = slices.Concat(c.contrast(c.resource).Conflicts(), c.comparison.Replaces)
	}
	differences = slices.DeleteFunc(differences, func(name string) bool { return slices.Contains(c.Match.Tolerated, name) })
	if len(differences) > 0 {
		return &objection{text: "that differs from the configuration in " + problem.Enumerate(differences)}
	}
	return nil
}

// refersElsewhere objects if a resource has drifted in an argument that should refer to an identified instance.
func refersElsewhere(s *solver, c claim) *objection {
	for _, argument := range c.comparison.Changes {
		if source := s.bypassed(c.node, argument); source != nil {
			return &objection{text: "its " + argument + " does not refer to " + source.Address + ", and so it may be another's"}
		}
	}
	return nil
}

// referrerNamesAnother objects if an identified resource has another possible resource where it should have this one.
func referrerNamesAnother(_ *solver, c claim) *objection {
	for _, one := range c.references.references {
		if !one.has(c.resource.Key) && slices.ContainsFunc(one.resources, c.references.isPossible) {
			return &objection{text: "the " + one.argument + " of " + one.referrer.Address + " refers to another"}
		}
	}
	return nil
}

// replacesReferrer objects if the next apply would replace a resource because of its reference to this one.
func replacesReferrer(s *solver, c claim) *objection {
	trace := s.graph.Trace
	for _, l := range trace.to[c.Address] {
		referrer := s.byAddress[l.referrer]
		if compared := referrer.compared(); compared != nil && slices.Contains(compared.Replaces, l.argument) &&
			trace.configs[l.referrer].GetString(l.argument) == l.text && len(trace.addressesIn(l.text)) == 1 {
			return &objection{text: "with it the next apply would replace " + referrer.Address}
		}
	}
	return nil
}

// verifyParts withdraws an inferred match if the next apply would add its parts, such as a role's policy, or point them
// elsewhere. That needs the verdicts of the parts. A referenced resource stays unless another one fits as well.
func verifyParts(s *solver) {
	for _, n := range s.inferred(ByReference, ByParent) {
		o := s.veto(ofParts, n.claim(nil))
		if o == nil {
			continue
		}
		var others []Candidate
		if n.Match.Method == ByReference {
			for _, f := range s.freeFits(n, s.assessAll([]*node{n})[n]) {
				others = append(others, Candidate{Resource: f.resource})
			}
			if len(others) == 0 || s.isFixedByReferrer(n) {
				continue
			}
		}
		s.withdraw(n, o.text+", and so it may be another's", others)
	}
}

// lacksPart objects if a part is absent. The only fit in a parent stays if it has another part, a name or a label.
func lacksPart(s *solver, c claim) *objection {
	absent, hasPart := s.absentPart(c.node)
	if absent != nil && (c.Match.Method != ByParent || !hasPart && !c.hasDistinctiveTrait()) {
		return &objection{text: "that lacks " + absent.Address}
	}
	return nil
}

// partRefersElsewhere objects if an untaggable part of a referenced resource does not refer to the instance that it should.
func partRefersElsewhere(s *solver, c claim) *objection {
	for _, l := range s.graph.Trace.to[c.Address] {
		part := s.byAddress[l.referrer]
		if c.Match.Method != ByReference || part.compared() == nil || part.isTaggable() {
			continue
		}
		for _, argument := range part.compared().Changes {
			if source := s.bypassed(part, argument); source != nil {
				return &objection{text: "there the " + argument + " of " + part.Address + " does not refer to " + source.Address}
			}
		}
	}
	return nil
}

// absentPart returns a part of an instance that is absent, and whether any of its parts is identified.
func (s *solver) absentPart(n *node) (absent *node, hasPart bool) {
	for _, l := range s.graph.Trace.to[n.Address] {
		switch part := s.byAddress[l.referrer]; {
		case part == nil, part.isTaggable() && !part.hasRole(l.argument, awstypes.RoleParent):
		case part.hasResource():
			hasPart = true
		case absent == nil && part.status() == StatusAbsent:
			absent = part
		}
	}
	return absent, hasPart
}

// isFixedByReferrer reports whether an identified resource was created with the reference to an instance's, and cannot change it.
func (s *solver) isFixedByReferrer(n *node) bool {
	references, _ := s.referencesTo(n) // none is the careful answer
	return slices.ContainsFunc(references, func(l liveReference) bool {
		isIndependent := l.referrer.Match != nil && l.referrer.isTaggable() // a part is found through its parent
		return isIndependent && l.has(n.Match.Resource.Key) && s.cannotChange(l)
	})
}
