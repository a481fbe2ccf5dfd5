package match

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file is for the instances that no resource fits exactly. A resource that a person has made lacks the provider's default
// tags, and has often drifted from the code that describes it.

// nameTag is the tag that the consoles show as a resource's name.
const nameTag = tagPrefix + "Name"

// fitOf reads and compares a listed resource. The fit is empty if the resource is gone or taken, or if a fact is missing.
func (s *solver) fitOf(n *node, listed *Listed) (fit, *problem.Problem) {
	read := s.read(n, listed)
	if read == nil {
		return fit{}, nil
	} else if read.Resource == nil || s.claimed[read.Resource.Key] {
		return fit{}, read.Problem
	}
	compared := s.compare(n, read.Resource)
	if compared == nil {
		return fit{}, nil
	} else if compared.Problem != nil {
		return fit{}, compared.Problem
	}
	return fit{read.Resource, compared.Comparison}, nil
}

// drift returns the differences that are more than a tag on one side, or another way to write a policy.
func (i *Instance) drift(f fit) []string {
	relabeled := i.contrast(f.resource).Relabeled
	return slices.DeleteFunc(i.differences(f), func(name string) bool {
		if name == "tags" || isTag(name) {
			return !slices.Contains(relabeled, name)
		}
		return i.hasRole(name, awstypes.RolePolicy) && tfvalue.SamePolicy(i.Known.GetString(name), f.resource.State.GetString(name))
	})
}

// oneSidedTags returns the tags that only an instance or only a resource has.
func (i *Instance) oneSidedTags(live Scalars) []string {
	lacking := slices.DeleteFunc(ContrastOf(i.Traits(), live).Lacking, func(name string) bool { return !isTag(name) })
	return append(lacking, i.addedTags()(live)...)
}

// agreeingNames returns the traits by which a person would recognize a resource, and that it has: its name, its range, its
// description and its Name tag.
func (i *Instance) agreeingNames(live Scalars) []Trait {
	return slices.DeleteFunc(slices.Clone(i.Traits()), func(t Trait) bool {
		return !t.isDistinctive() || isTag(t.name) && t.name != nameTag || live[t.name] == "" || !t.allows(live[t.name])
	})
}

// nearFits returns the free resources without conflicts that the next plan would update, and not replace. It returns none unless
// it has seen them all.
func (s *solver) nearFits(n *node, a *assessment) (out []fit) {
	possible := slices.DeleteFunc(slices.Clone(a.similar), func(c Candidate) bool {
		return c.Conflicts || s.isTaken(n, c.Listed) || len(s.foreignTags(n, c.scalars())) > 0
	})
	if !a.isWhole() || len(possible) > maxShown {
		return nil
	}
	hasFailed := false
	for _, c := range possible {
		f, failure := s.fitOf(n, c.Listed)
		if hasFailed = hasFailed || failure != nil; f.resource == nil || len(f.comparison.Replaces) > 0 || !s.mayBe(n, f.resource) {
			continue
		}
		if p := s.otherOwner(n, f.resource); p == nil || p.Cause == problem.Unreadable {
			out = append(out, f)
		}
	}
	if hasFailed {
		return nil
	}
	return out
}

// onlyNearFits is onlyFits for the instances without an exact fit, among those that pass a test.
func (s *solver) onlyNearFits(assessed map[*node]*assessment, passes func(*node) bool) map[*node]fit {
	all, out := s.contenders(), map[*node]fit{}
	ofType := map[typeGroup][]*node{}
	for _, n := range all {
		ofType[n.typeGroup()] = append(ofType[n.typeGroup()], n)
	}
	for _, n := range all {
		a := assessed[n]
		if a == nil || !passes(n) || len(a.similar) == 0 || len(s.freeFits(n, a)) > 0 {
			continue
		}
		near := s.nearFits(n, a)
		if len(near) != 1 || s.otherOwner(n, near[0].resource) != nil {
			continue
		}
		r := near[0].resource
		if len(s.foreignTags(n, r.Scalars())) > 0 {
			continue
		}
		if !slices.ContainsFunc(ofType[n.typeGroup()], func(rival *node) bool { return rival != n && s.mayBe(rival, r) }) {
			out[n] = near[0]
		}
	}
	return out
}

// takeAnchoredNearFits is takeAnchoredFits for a resource inside a settled parent that differs only in tags that one side lacks.
func takeAnchoredNearFits(s *solver) {
	assessed := s.assessStage()
	if s.lacksFacts() || len(assessed) == 0 {
		return
	}
	s.index()
	near := s.onlyNearFits(assessed, func(n *node) bool { return s.isOpen(n) && !n.isWaiting() && s.parentOf(n) != nil })
	for _, n := range s.where(func(n *node) bool { return near[n].resource != nil }) {
		c := claim{node: n, fit: near[n], assessment: assessed[n]}
		if !s.lacksFacts() && s.isInParent(n, c.resource) && s.veto(ofFit, c) == nil && s.veto(ofAnchoredNearFit, c) == nil {
			s.take(n, c.fit, ByParent, "It is the only resource of its type in "+s.parentOf(n).Address+" that fits, apart from tags that one side lacks.")
		}
	}
}

// hasDrifted leaves a resource with other values to the user. An undeclared rule for TCP would be overwritten with one for UDP.
func hasDrifted(_ *solver, c claim) *objection { return objectIf(len(c.drift(c.fit)) > 0) }

// tagsMayTellApart objects unless a name shows which resource is meant, or the resource only lacks tags that are no names, and the
// instance sets more than its parent.
func tagsMayTellApart(_ *solver, c claim) *objection {
	live := c.resource.Scalars()
	onlyLacks := len(c.addedTags()(live)) == 0 && !slices.Contains(c.oneSidedTags(live), nameTag)
	return objectIf(len(c.agreeingNames(live)) == 0 && (!onlyLacks || c.countSet("tags") < 2))
}

// nearFitUnnamed objects to a near fit that a person would not recognize by name. Many networks have the same range, so a range is
// enough only beside the same values and the same Name tag.
func nearFitUnnamed(_ *solver, c claim) *objection {
	if len(c.differences(c.fit)) == 0 {
		return nil
	}
	live := c.resource.Scalars()
	names := c.agreeingNames(live)
	if len(c.drift(c.fit)) > 0 || slices.Contains(c.oneSidedTags(live), nameTag) {
		names = slices.DeleteFunc(names, func(t Trait) bool { return isRange(t.name) })
	}
	return objectIf(len(names) == 0)
}

func isRange(argument string) bool { return strings.Contains(argument, "cidr") }
