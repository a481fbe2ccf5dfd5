package match

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file compares an open instance with the resources of its listing.

// maxReadsWhileWaiting is MaxReads for an instance with unknown arguments and no anchor, which fits every deployment's resource.
const maxReadsWhileWaiting = 5

// fit is a resource with its comparison.
type fit struct {
	resource   *Resource
	comparison *Comparison
}

// assessment is how the resources of a listing compare with an instance.
type assessment struct {
	*Listing
	// fits are those that the next plan would not change. similar differ in a label or a generated name, and were not compared
	// further, or differ only in arguments that can change in place.
	fits    []fit
	similar []Candidate
	// unread counts the resources beyond the limit.
	unread  int
	failure *problem.Problem
}

// isWhole reports whether every resource of the listing has been judged.
func (a *assessment) isWhole() bool { return a.failure == nil && a.unread == 0 }

// differences returns the arguments in which a resource differs from an instance. Default tags are compared by their traits
// while they have a placeholder.
func (i *Instance) differences(f fit) []string {
	all := slices.Concat(i.contrast(f.resource).all(), f.comparison.Replaces, f.comparison.Changes)
	if i.UsesPlaceholder || slices.ContainsFunc(all, isTag) {
		all = slices.DeleteFunc(all, func(name string) bool { return name == "tags" })
	}
	// The native types plan their ownership tags as attributes.
	return slices.DeleteFunc(tfvalue.Distinct(all), func(name string) bool { return strings.HasPrefix(name, "tofu_") })
}

// assessAll assesses instances, and asks who manages their fits. Identical instances share an assessment.
func (s *solver) assessAll(all []*node) map[*node]*assessment {
	type identical struct {
		scope, config string
		hasAnchor     bool
	}
	out, shared := make(map[*node]*assessment, len(all)), map[identical]*assessment{}
	for _, n := range all {
		key := identical{scope: n.Scope, hasAnchor: n.isWaiting() && s.anchorOf(n) != nil}
		if !n.Config.Identical(n.Known) {
			key.config = string(n.Config.Encode())
		}
		if shared[key] == nil {
			shared[key] = s.assess(n, n.isWaiting() && !key.hasAnchor)
		}
		out[n] = shared[key]
	}
	if s.lacksFacts() { // the owners are then asked for in one batch
		return out
	}
	for _, n := range all {
		for _, f := range out[n].fits {
			s.owners(n, f.resource)
		}
	}
	return out
}

func (s *solver) assess(n *node, fitsAnything bool) *assessment {
	a := &assessment{Listing: &Listing{}}
	answer := s.ask(n, Need{Question: Question{Kind: AskListing}})
	if answer == nil {
		return a
	}
	if a.Listing, a.failure = cmp.Or(answer.Listing, a.Listing), answer.Problem; a.failure != nil {
		return a
	}
	likely := s.sortByListedValues(n, a)
	if a.unread = max(len(likely)-MaxReads, 0); len(likely) > maxReadsWhileWaiting && fitsAnything {
		a.unread = len(likely)
	}
	undecided := 0
	for at, listed := range likely[:len(likely)-a.unread] {
		if len(a.fits)+undecided > maxShown && len(likely) > maxSupposed { // more fits would only be counted
			a.unread = len(likely) - at
			break
		}
		if !s.readAndCompare(n, a, listed) {
			undecided++
		} else if a.failure != nil {
			break
		}
	}
	return a
}

// sortByListedValues adds the resources to the similar ones that differ in what the listing shows. It returns those that may fit.
func (s *solver) sortByListedValues(n *node, a *assessment) (likely []*Listed) {
	addedTags, takesDefault := n.addedTags(), awstypes.Of(n.Type).TakesDefault
	for _, listed := range a.Narrow(n.Traits()) {
		switch {
		case listed.IsDefault && !takesDefault, !a.agreesInTraits(n, Candidate{Listed: listed}):
		case len(addedTags(listed.Scalars())) > 0:
			a.addSimilar(Candidate{Listed: listed, Differences: addedTags(listed.Scalars())})
		default:
			likely = append(likely, listed)
		}
	}
	return likely
}

// agreesInTraits reports whether a candidate has all traits of an instance. If it differs only in labels or in a generated name,
// it is added to the similar ones.
func (a *assessment) agreesInTraits(n *node, c Candidate) bool {
	contrast := ContrastOf(n.Traits(), c.scalars())
	if len(contrast.Other) > 0 {
		return false
	}
	if c.Differences, c.Conflicts = contrast.all(), len(contrast.Relabeled) > 0; len(c.Differences) > 0 {
		a.addSimilar(c)
	}
	return len(c.Differences) == 0
}

// readAndCompare adds a listed resource to the fits, to the similar ones or to neither. It returns false if it lacks a fact.
func (s *solver) readAndCompare(n *node, a *assessment, listed *Listed) (isDecided bool) {
	answer := s.read(n, listed)
	if answer == nil {
		return false
	}
	r := answer.Resource
	if a.failure = answer.Problem; a.failure != nil || r == nil || s.claimed[r.Key] {
		return true
	}
	if !a.agreesInTraits(n, Candidate{Listed: listed, Resource: r}) {
		return true
	}
	if answer = s.compare(n, r); answer == nil {
		return false
	}
	switch f := (fit{r, answer.Comparison}); {
	case answer.Problem != nil:
		a.failure = answer.Problem
	case len(n.differences(f)) == 0:
		a.fits = append(a.fits, f)
	case len(f.comparison.Replaces) == 0: // a resource that would be replaced is no candidate
		a.addSimilar(Candidate{Listed: listed, Resource: r, Differences: n.differences(f)})
	}
	return true
}

// addSimilar keeps the closest resources. There may be thousands that differ only in a tag.
func (a *assessment) addSimilar(c Candidate) {
	if a.similar = append(a.similar, c); len(a.similar) > 2*MaxReads {
		slices.SortStableFunc(a.similar, closerFirst)
		a.similar = a.similar[:MaxReads]
	}
}

func closerFirst(a, b Candidate) int {
	distance := func(c Candidate) int {
		if c.Conflicts {
			return MaxReads + len(c.Differences)
		}
		return len(c.Differences)
	}
	return distance(a) - distance(b)
}

// freeFits returns the fits that no instance has, and that are not another's. One whose owner is not known stays, so that it
// keeps another from being the only fit.
func (s *solver) freeFits(n *node, a *assessment) []fit {
	return slices.DeleteFunc(slices.Clone(a.fits), func(f fit) bool {
		if s.claimed[f.resource.Key] {
			return true
		}
		p := s.otherOwner(n, f.resource)
		return p != nil && p.Cause != problem.Unreadable
	})
}
