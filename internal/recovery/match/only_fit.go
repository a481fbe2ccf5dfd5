package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file identifies an instance by the only resource that fits it.

// search is what the rules of the stages AnchoredFits and AllFits share.
type search struct {
	assessed map[*node]*assessment
	// onlyFits is computed after references from open instances have been followed, as is anyHasResource.
	onlyFits       map[*node]fit
	anyHasResource bool
}

// isComparable reports whether a search for the resource of an open instance would say anything yet.
func (s *solver) isComparable(n *node) bool {
	return s.isOpen(n) && (!n.isWaiting() || s.anchorOf(n) != nil)
}

// assessStage assesses the instances of the graph's stage, once.
func (s *solver) assessStage() map[*node]*assessment {
	if s.search.assessed == nil {
		s.search.assessed = s.assessAll(s.where(func(n *node) bool {
			return s.isComparable(n) && (s.graph.Stage == AllFits || s.anchorOf(n) != nil)
		}))
	}
	return s.search.assessed
}

// acceptableFits returns the open instances that have an only fit to which no veto objects.
func (s *solver) acceptableFits() (out []claim) {
	assessed := s.assessStage()
	if s.lacksFacts() || len(assessed) == 0 {
		return nil
	}
	if s.search.onlyFits == nil {
		s.index()
		s.search.onlyFits, s.search.anyHasResource = s.onlyFits(assessed), s.anyHasResource()
	}
	for _, n := range s.where(s.isOpen) {
		if c := (claim{node: n, fit: s.search.onlyFits[n], assessment: assessed[n]}); c.resource != nil && s.veto(ofFit, c) == nil {
			out = append(out, c)
		}
	}
	return out
}

// takeAnchoredFits takes the only fit that is inside an identified resource, or has another anchor.
func takeAnchoredFits(s *solver) {
	for _, c := range s.acceptableFits() {
		if anchor := s.confirmedAnchor(c.node, c.resource); anchor != nil && s.veto(ofAnchoredFit, c) == nil {
			s.take(c.node, c.fit, ByParent, "It is the only resource of its type that fits and refers to "+anchor.Address+".")
		}
	}
}

// takeSettings takes a setting of the account that has the configured values. Every deployment would find the same one, so
// some other resource must show that this configuration is deployed here.
func takeSettings(s *solver) {
	for _, c := range s.acceptableFits() {
		if c.assessment.IsSetting && s.search.anyHasResource {
			s.take(c.node, c.fit, ByArguments, "There is only one such resource, and it has the configured values.")
		}
	}
}

// hasUnknownArguments waits for the other instances, because an unknown argument fits anything.
func hasUnknownArguments(_ *solver, c claim) *objection { return objectIf(c.isWaiting()) }

// incompleteListing objects if the listing may lack another fit.
func incompleteListing(_ *solver, c claim) *objection { return objectIf(!c.assessment.IsComplete) }

// isDisputed objects if the live references to the instance disagree, or could not be read.
func isDisputed(_ *solver, c claim) *objection {
	return objectIf(c.Verdict != nil && c.Verdict.IsDisputed)
}

// setsOnlyAParent objects if a taggable instance or a credential sets nothing but its parent, so that anyone's resource in there may
// fit it. The only access key of a user may be that person's own.
func setsOnlyAParent(_ *solver, c claim) *objection {
	return objectIf((c.isTaggable() || awstypes.Of(c.Type).Secret) && c.countSet() < 2 && !c.hasDistinctiveTrait())
}

// countSet counts the arguments that describe an instance's resource, apart from some.
func (i *Instance) countSet(except ...string) (set int) {
	for name, raw := range i.Config {
		if values := tfvalue.LeavesOf(raw); len(values) > 0 && !slices.Equal(values[""], []string{"false"}) &&
			!i.hasRole(name, awstypes.RoleIncidental) && !slices.Contains(except, name) {
			set++
		}
	}
	return set
}

// typeGroup is the same for instances that compete for the same resources.
type typeGroup struct{ provider, typeName string }

func (i *Instance) typeGroup() typeGroup { return typeGroup{i.Provider, awstypes.Name(i.Type)} }

// contenders returns the instances that a resource without a proof may belong to.
func (s *solver) contenders() []*node {
	return s.where(func(n *node) bool { return s.isOpen(n) || n.IsWithdrawn && !n.hasResource() })
}

// onlyFits returns the fit of each instance that has just one, which no other open instance may be.
func (s *solver) onlyFits(assessed map[*node]*assessment) map[*node]fit {
	free, claimants, withoutFit := map[*node][]fit{}, map[Key]int{}, map[typeGroup][]*node{}
	all := s.contenders()
	for _, n := range all {
		if a := assessed[n]; a != nil {
			free[n] = s.freeFits(n, a)
		}
		for _, f := range free[n] {
			claimants[f.resource.Key]++
		}
		if len(free[n]) == 0 {
			withoutFit[n.typeGroup()] = append(withoutFit[n.typeGroup()], n)
		}
	}
	out := map[*node]fit{}
	for _, n := range all {
		if len(free[n]) != 1 || !assessed[n].isWhole() {
			continue
		}
		r := free[n][0].resource
		hasRival := slices.ContainsFunc(withoutFit[n.typeGroup()], func(rival *node) bool { return s.mayBe(rival, r) })
		if claimants[r.Key] == 1 && !hasRival && s.otherOwner(n, r) == nil {
			out[n] = free[n][0]
		}
	}
	return out
}

// mayBe reports whether a resource could be that of an instance that it does not fit yet, or no longer fits.
func (s *solver) mayBe(n *node, r *Resource) bool {
	if len(n.contrast(r).Conflicts()) > 0 {
		return false
	}
	for argument, raw := range n.Config {
		configured, live := s.named[tfvalue.AsString(raw)], r.Scalars()[argument]
		switch actual := s.named[live]; {
		case len(configured) > 0 && len(actual) > 0 && configured[0] != actual[0]:
			return false // they refer to different instances
		case tfvalue.IsUnknown(raw) && s.isPendingReference(n, argument) && (live == "" || len(actual) > 0):
			return false // the instance will refer to none of those that are identified
		}
	}
	return true
}

// isPendingReference reports whether an argument is nothing but an attribute of an instance that has no resource yet.
func (s *solver) isPendingReference(n *node, argument string) bool {
	text := s.graph.Trace.configs[n.Address].GetString(argument)
	return text != "" && Token.FindString(text) == text && s.graph.Trace.fill(text, s.liveValue) == text
}
