package match

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file decides how closely an open instance is tied to the identified ones that it refers to. Every rule that asks whether
// a resource may be another deployment's uses these functions.

// referent is an identified instance that an argument of another refers to.
type referent struct {
	*node
	argument string
	// isParent is set if the argument puts the other instance inside this one. Every reference of an untaggable instance does.
	isParent bool
	// isWeak is set if other deployments commonly refer to the same. They share keys, and their policies name our resources.
	isWeak bool
}

// argumentText is a text in an argument that other blocks flow into.
type argumentText struct{ argument, text string }

// referringTexts returns the texts that may name another instance, in the order of their arguments.
func (i *Instance) referringTexts() []argumentText {
	if i.texts == nil {
		var all []argumentText
		for _, argument := range slices.DeleteFunc(slices.Sorted(maps.Keys(i.Sources)), i.ignores) {
			planned := tfvalue.LeavesOf(i.Known[argument])
			for _, path := range slices.Sorted(maps.Keys(planned)) {
				for _, text := range planned[path] {
					all = append(all, argumentText{argument, text})
				}
			}
		}
		i.texts = &all
	}
	return *i.texts
}

// referents returns what an instance refers to, in the order of its arguments.
func (s *solver) referents(n *node) iter.Seq[referent] {
	return func(yield func(referent) bool) {
		for _, t := range n.referringTexts() {
			for _, source := range s.named[t.text] {
				// A name may be equal by chance. An ID is not, and may have come through a data source or another resource.
				isMeant := n.mayUse(t.argument, source.Instance) || ec2ID.MatchString(t.text) || IsARN(t.text)
				if !isMeant || awstypes.Of(source.Type).SharedByAll || source.isOnlyOccupant() {
					continue
				}
				isParent := !n.isTaggable() || n.hasRole(t.argument, awstypes.RoleParent)
				isWeak := n.hasRole(t.argument, awstypes.RolePolicy) || !isParent && source.isCommonlyShared()
				if !yield(referent{source, t.argument, isParent, isWeak}) {
					return
				}
			}
		}
	}
}

func (i *Instance) isCommonlyShared() bool { return awstypes.ServiceOf(i.Type).Shared }

// referentWhere returns the first referent that passes a test, or nil.
func (s *solver) referentWhere(n *node, passes func(referent) bool) *node {
	for r := range s.referents(n) {
		if passes(r) {
			return r.node
		}
	}
	return nil
}

// parentOf returns an identified instance that contains another, or nil.
func (s *solver) parentOf(n *node) *node {
	return s.referentWhere(n, func(r referent) bool { return r.isParent && !r.isWeak })
}

// anchorOf returns an identified instance that ties another to this deployment, or nil. That is its parent, or anything else
// that it refers to if it also has a name, a label or a unique key of its own.
func (s *solver) anchorOf(n *node) *node {
	if parent := s.parentOf(n); parent != nil {
		return parent
	}
	other := s.referentWhere(n, func(r referent) bool { return !r.isWeak })
	if other != nil && (n.hasDistinctiveTrait() || n.uniqueKey() != nil) {
		return other
	}
	return nil
}

// confirmedAnchor is anchorOf if AWS shows that a resource refers to the anchor. A comparison would not show the opposite,
// because it assumes the configured value for an argument that AWS does not return.
func (s *solver) confirmedAnchor(n *node, r *Resource) *node {
	if anchor := s.anchorOf(n); anchor != nil && r.refersTo(anchor) {
		return anchor
	}
	return nil
}

func (r *Resource) refersTo(n *node) bool {
	return n.hasResource() && len(tfvalue.LeavesOf(r.State.Encode()).Containing(n.live().Names...)) > 0
}

// refersToIdentified reports whether a resource is inside an identified one, or refers to one, as its instance does.
func (s *solver) refersToIdentified(n *node, r *Resource) bool {
	return s.referentWhere(n, func(other referent) bool { return !other.isWeak && r.refersTo(other.node) }) != nil
}

// mayBeConsumer reports whether all that ties an instance to this deployment is the use of a resource that others use too. The
// only subscription to our topic may be another deployment's, and then so is its queue.
func (s *solver) mayBeConsumer(n *node) bool {
	shared := awstypes.Of(n.Type).Consumes
	return s.referentWhere(n, func(r referent) bool { return !r.isWeak && !slices.Contains(shared, r.argument) }) == nil
}

// bypassed returns an identified instance that an argument is configured with, if the live value has none of those. A key
// that the live value has does not count, because deployments share keys.
func (s *solver) bypassed(n *node, argument string) (missing *node) {
	planned, live := tfvalue.LeavesOf(n.Config[argument]), tfvalue.LeavesOf(n.live().State[argument])
	if len(live) == 0 || len(n.Sources[argument]) == 0 {
		return nil
	}
	for _, source := range s.nodes {
		if !source.hasResource() || !n.mayUse(argument, source.Instance) {
			continue
		}
		switch names := source.live().Names; {
		case !planned.Mentions(names):
		case !live.Mentions(names):
			missing = cmp.Or(missing, source)
		case !source.isCommonlyShared():
			return nil
		}
	}
	return missing
}
