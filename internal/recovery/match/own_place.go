package match

import (
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file decides when another tag or description is no sign of another deployment, because the resource has a place that only
// the instance can have.

// environmentTag matches the tags that commonly name a deployment.
var environmentTag = regexp.MustCompile(`(?i)^tags\.(.*[:/_-])?(env|environment|stage|workspace)([_-]?name)?$`)

// ownerTag matches the tags that commonly say whose a resource is, or which deployment's.
var ownerTag = regexp.MustCompile(`(?i)^tags\.(.*[:/_-])?(team|owner|project|product|app|application|service|department|cost[_ -]?center)([_-]?name)?$|` +
	environmentTag.String())

// conflicts returns what suggests that a resource is not an instance's, although a unique key or a reference has led to it. A Name
// tag and a description do not count inside a settled parent: a console names a subnet otherwise than any module would.
func (s *solver) conflicts(n *node, r *Resource) []string {
	c, foreign := n.contrast(r), s.foreignTags(n, r.Scalars())
	if len(c.Relabeled) > 0 && s.excusesLabels(c) && (s.isInParent(n, r) || s.isHeld(n, r)) {
		return foreign
	}
	return append(c.Conflicts(), foreign...)
}

// foreignTags returns the tags of a resource that name an owner, if the instance lacks them and so do the identified resources that
// it is connected with. If a person has tagged a whole network with Team = "shop", that tag sets no subnet apart.
func (s *solver) foreignTags(n *node, live Scalars) []string {
	if s.policy.Command != Import {
		return nil
	}
	return slices.DeleteFunc(n.addedTags()(live), func(name string) bool {
		has := func(other *node) bool {
			return other != n && other.hasResource() && other.live().Scalars()[name] == live[name]
		}
		return !ownerTag.MatchString(name) || s.referentWhere(n, func(r referent) bool { return has(r.node) }) != nil ||
			slices.ContainsFunc(s.graph.Trace.to[n.Address], func(l link) bool { return has(s.byAddress[l.referrer]) })
	})
}

// restsOnNoProposal reports whether every resource so far is beyond doubt, or is the user's answer. After a proposal has been
// accepted, the parent itself may be another deployment's, and the names and labels of its children are what would show that.
func (s *solver) restsOnNoProposal() bool { return s.policy.Command == Import && s.graph.Round == 0 }

// excusesLabels reports whether a contrast has nothing that even a settled parent leaves in doubt.
func (s *solver) excusesLabels(c Contrast) bool {
	isOtherTag := func(name string) bool { return isTag(name) && name != nameTag }
	return s.restsOnNoProposal() && len(c.Other) == 0 && !slices.ContainsFunc(c.Relabeled, isOtherTag)
}

// isInParent reports whether a resource is inside the identified resource that its instance is inside.
func (s *solver) isInParent(n *node, r *Resource) bool {
	return s.referentWhere(n, func(other referent) bool { return other.isParent && !other.isWeak && r.refersTo(other.node) }) != nil
}

// isHeld reports whether an identified resource has a resource to itself, where its configuration refers to the instance.
func (s *solver) isHeld(n *node, r *Resource) bool {
	return slices.ContainsFunc(s.graph.Trace.to[n.Address], func(l link) bool {
		holder := s.byAddress[l.referrer]
		return holder.hasResource() && holder.hasRole(l.argument, awstypes.RoleHolds) &&
			slices.Contains(r.Names, holder.live().State.GetString(l.argument))
	})
}

// takeRenamedChildren identifies a child of a settled parent by its content, if its name is arbitrary. A console calls the target
// of a rule "Id5c1e0f6a", and a second target with the configured name would deliver each event twice.
func takeRenamedChildren(s *solver) {
	s.index()
	found, claimants := map[*node][]fit{}, map[Key]int{}
	all := s.where(func(n *node) bool {
		return s.restsOnNoProposal() && s.isUnfound(n) && !n.isTaggable() && n.hasArbitraryName() && !n.IsWithdrawn && s.containerOf(n) != nil
	})
	for _, n := range all {
		found[n] = s.childrenWithContent(n)
		for _, f := range found[n] {
			claimants[f.resource.Key]++
		}
	}
	for _, n := range all {
		if s.lacksFacts() || len(found[n]) != 1 || n.isWaiting() || n.UsesPlaceholder {
			continue
		}
		if f := found[n][0]; claimants[f.resource.Key] == 1 && s.otherOwner(n, f.resource) == nil {
			s.take(n, f, ByParent, "It is the only resource of its type in "+s.containerOf(n).Address+" that has the configured content.")
		}
	}
}

func (i *Instance) hasArbitraryName() bool {
	return slices.ContainsFunc(awstypes.WithRole(i.Type, awstypes.RoleArbitraryName), func(name string) bool { return i.Config[name] != nil })
}

// containerOf returns the identified instance that an untaggable one is listed in, or nil. Its other references name what it uses.
func (s *solver) containerOf(n *node) *node {
	return s.referentWhere(n, func(r referent) bool { return !r.isWeak && n.isContainedBy(r.argument) })
}

// isContainedBy reports whether an argument names the resource that an instance cannot exist without.
func (i *Instance) isContainedBy(argument string) bool {
	if i.isTaggable() {
		return i.hasRole(argument, awstypes.RoleParent)
	}
	row := awstypes.Of(i.Type)
	return row.ParentID == "" || slices.Contains(awstypes.Placeholders(row.ParentID), argument)
}

// childrenWithContent returns the free children of an instance's parent that differ from it in nothing but their names. It
// returns none unless it has seen them all.
func (s *solver) childrenWithContent(n *node) (out []fit) {
	listing, _ := s.similarTo(n)
	if listing == nil || !listing.IsComplete || listing.IsConfidential || len(listing.All) > MaxReads {
		return nil
	}
	hasFailed := false
	for _, listed := range listing.All {
		f, failure := s.fitOf(n, listed)
		if hasFailed = hasFailed || failure != nil; f.resource == nil {
			continue
		}
		if !slices.ContainsFunc(n.drift(f), func(name string) bool {
			return !n.hasRole(strings.TrimSuffix(name, "_prefix"), awstypes.RoleArbitraryName)
		}) {
			out = append(out, f)
		}
	}
	if hasFailed {
		return nil
	}
	return out
}
