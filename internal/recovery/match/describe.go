package match

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file chooses the values by which a user can recognize a candidate. It shows none that is sensitive.

const (
	// maxShown limits the candidates of one instance in a report.
	maxShown = 5
	// maxValuesShown limits the values that describe a candidate, maxContentsShown those from one document, and maxValueLength each.
	maxValuesShown, maxContentsShown, maxValueLength = 5, 3, 80
)

// showCandidates reads the candidates of the report that only a listing has shown, for their import IDs and their owners.
func showCandidates(s *solver) {
	for _, n := range s.nodes {
		verdict := cmp.Or(n.CurrentVerdict(n.Config), n.Proposal)
		if verdict == nil {
			continue
		}
		v := *verdict
		v.Candidates, v.Referenced = slices.Clone(v.Candidates), slices.Clone(v.Referenced)
		for _, list := range [][]Candidate{v.Candidates, v.Referenced} {
			for at := range list[:min(len(list), maxShown)] {
				s.complete(n, &list[at])
			}
		}
		all := v.AllCandidates()
		n.Shown, n.isChanged = nil, true
		for _, c := range all[:min(len(all), maxShown)] {
			n.Shown = append(n.Shown, s.describe(n, c))
		}
		n.NotShown = len(all) - len(n.Shown) + v.Unread
	}
}

// complete reads a candidate and finds its owner. A candidate that cannot be read is shown without an import block.
func (s *solver) complete(n *node, c *Candidate) {
	if c.Resource == nil && !c.IsConfidential {
		if answer := s.read(n, c.Listed); answer != nil {
			c.Resource = answer.Resource
		}
	}
	if c.Resource != nil {
		if p := s.otherOwner(n, c.Resource); p != nil {
			c.Owner, c.Holder, c.IsOfWorkspace = p.Reason, p.Holder, p.Workspace != nil
		}
		if answer := s.compare(n, c.Resource); answer != nil && answer.Comparison != nil {
			c.Comparison = answer.Comparison
			c.Differences = tfvalue.Distinct(slices.Concat(n.oneSidedTags(c.scalars()), n.differences(fit{c.Resource, c.Comparison})))
			if slices.ContainsFunc(c.Differences, isTag) {
				c.Differences = slices.DeleteFunc(c.Differences, func(name string) bool { return name == "tags" })
			}
		}
	}
}

// describe returns a candidate with its ShownValues.
func (s *solver) describe(n *node, c Candidate) Candidate {
	if c.ShownValues = s.describeValues(n, c.scalars(), c.Differences); c.Resource != nil {
		c.ShownValues = append(c.ShownValues, s.describeContents(n, c)...)
	}
	return c
}

// isSensitive reports whether any instance has a sensitive value at a path. A candidate may have an earlier value there.
func (s *solver) isSensitive(path string) bool {
	if s.sensitive == nil {
		s.sensitive = map[string]bool{}
		for _, n := range s.nodes {
			for _, one := range n.Sensitive {
				s.sensitive[one] = true
			}
		}
	}
	return s.sensitive[path]
}

// describeValues returns the values that help a user to recognize a resource, those that differ first.
func (s *solver) describeValues(n *node, live Scalars, differences []string) (out []string) {
	rank := func(name string) int {
		isName := n.hasRole(name, awstypes.RoleName) || n.hasRole(name, awstypes.RoleChildName)
		isTelling := isName || n.hasRole(name, awstypes.RoleShown) || n.hasRole(name, awstypes.RolePlace)
		switch {
		case slices.Contains(differences, name) && (isTag(name) || isTelling):
			return 0
		case name == nameTag, isName && !strings.Contains(name, "dns"):
			return 1
		case isTelling:
			return 2
		case isTag(name) && name != tagPrefix && !strings.HasPrefix(name, tagPrefix+"tofu-"):
			return 3
		}
		return -1
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(live)), func(name string) bool { return rank(name) < 0 })
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	for _, name := range names[:min(len(names), maxValuesShown)] {
		if s.isSensitive(name) || s.isSensitive("tags") && isTag(name) {
			out = append(out, name+" = (sensitive value)")
		} else {
			out = append(out, fmt.Sprintf("%s = %.*q", name, maxValueLength, live[name]))
		}
	}
	return out
}

// describeContents returns the values in a candidate's documents that show whose it is, and that the configuration lacks.
func (s *solver) describeContents(n *node, c Candidate) (out []string) {
	for _, name := range awstypes.WithRole(n.Type, awstypes.RoleShownDocument) {
		hasSensitive := slices.ContainsFunc(n.Sensitive, func(path string) bool { return strings.HasPrefix(path+".", name+".") })
		planned := tfvalue.LeavesOf(n.Config[name])
		if hasSensitive || s.isSensitive(name) || len(planned.Containing(tfvalue.UnknownLeaf)) > 0 {
			continue
		}
		var texts []string
		for path, added := range tfvalue.LeavesOf(c.Resource.State[name]).Without(planned) {
			path = strings.TrimPrefix(path, ".")
			if n.hasRole(path, awstypes.RoleShownInDocument) && (slices.Contains(c.Differences, name) || n.hasRole(path, awstypes.RoleParent)) {
				texts = append(texts, added...)
			}
		}
		texts = tfvalue.Distinct(slices.Sorted(slices.Values(texts)))
		for _, text := range texts[:min(len(texts), maxContentsShown)] {
			out = append(out, fmt.Sprintf("%s has %.*q", name, maxValueLength, text))
		}
	}
	return out
}
