package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// Anyone may have pointed an argument at the resource of another deployment. These vetoes catch that.

// noAddressTag is for an instance whose tags AWS does not list. A reference only leads to the resource, whose tags must name it.
func noAddressTag(s *solver, c claim) *objection {
	return objectIf(c.isUnlisted() && !s.owners(c.node, c.resource).HasAddress)
}

// otherNameOrLabel rejects a resource with another name, description or tag value, which is how another deployment's looks.
func otherNameOrLabel(s *solver, c claim) *objection {
	if conflicts := s.conflicts(c.node, c.resource); len(conflicts) > 0 && !c.isUnlisted() {
		return &objection{candidates: []Candidate{{Resource: c.resource, Differences: conflicts, Conflicts: true}}}
	}
	return nil
}

// wouldBeReplaced rejects a resource that the next apply would replace.
func wouldBeReplaced(s *solver, c claim) *objection {
	answer := s.compare(c.node, c.resource)
	if answer == nil || answer.Problem != nil || len(answer.Comparison.Replaces) == 0 {
		return nil
	}
	differences := c.differences(fit{c.resource, answer.Comparison})
	return &objection{candidates: []Candidate{{Resource: c.resource, Differences: differences, Conflicts: true, Comparison: answer.Comparison}}}
}

// referenceMayHaveChanged is the stricter rule of a recovery, which asks the user nothing. The resource must fit exactly. And
// it must have a configured name or description, unless a tagged resource was created with the reference and cannot change it.
func referenceMayHaveChanged(s *solver, c claim) *objection {
	if c.isUnlisted() {
		return nil
	}
	isNamed := func(t Trait) bool { return t.isDistinctive() && c.resource.Scalars()[t.name] != "" }
	isFixed := func(l liveReference) bool {
		return l.has(c.resource.Key) && l.referrer.Match.Method == ByTag && s.cannotChange(l)
	}
	isExact := len(c.differences(c.fit)) == 0 && len(c.comparison.Unknown) == 0
	return objectIf(!isExact || !slices.ContainsFunc(c.Traits(), isNamed) && !slices.ContainsFunc(c.references.references, isFixed))
}

// cannotChange reports whether another value of a live reference would replace the resource that has it.
func (s *solver) cannotChange(l liveReference) bool {
	answer := s.ask(l.referrer, Need{Question: Question{Kind: AskReplacement, Name: l.argument}, About: l.referrer.live()})
	return answer != nil && answer.Replaces
}

// anotherFitsBetter rejects a resource that has drifted, if another one is just as the configuration describes it. The
// reference may then be what has changed.
func anotherFitsBetter(s *solver, c claim) *objection {
	if len(c.differences(c.fit)) == 0 || c.isWaiting() || s.parentOf(c.node) == nil && !c.hasDistinctiveTrait() {
		return nil
	}
	assessed := s.assessAll([]*node{c.node})
	if better := s.onlyFits(assessed)[c.node]; better.resource != nil {
		return &objection{candidates: []Candidate{{Resource: better.resource}}}
	}
	return nil
}

// describedOtherwise rejects a key that only one side describes. Many deployments use a company's key, and code that gives a queue
// a key of its own must not take that one.
func describedOtherwise(_ *solver, c claim) *objection {
	for _, name := range awstypes.WithRole(c.Type, awstypes.RoleLabel) {
		configured, isKnown := c.Known.IDPart(name)
		if c.isCommonlyShared() && c.isTaggable() && isKnown && !c.ignores(name) && configured != c.resource.State.GetString(name) {
			return &objection{text: "Another resource refers to " + c.resource.ID + " in its place. That key has another " + name + ", and may be shared."}
		}
	}
	return nil
}
