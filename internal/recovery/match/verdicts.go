package match

import (
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file words the conclusions about open instances.

// judge returns the verdict on an instance without a proposal.
func (s *solver) judge(n *node, a *assessment) *Verdict {
	switch {
	case n.isWaiting() || a.NeedsArgument:
		return &Verdict{Status: StatusUnknown, Problem: problem.UnknownArguments(n.Type, n.Known.UnknownAttributes())}
	case a.IsUnsupported && awstypes.Of(n.Type).Idempotent():
		return &Verdict{Status: StatusUnknown, Problem: problem.Repeatable(n.Type)}
	case a.IsUnsupported:
		return &Verdict{Status: StatusUnknown, Reason: "Its type cannot be listed, and nothing that is identified refers to it."}
	case a.failure != nil:
		return failed(a.failure)
	}
	v := &Verdict{Status: StatusAmbiguous, Candidates: s.candidates(n, a), Unread: a.unread, Patterns: n.Masked, Literals: n.literals()}
	switch fits := s.freeFits(n, a); {
	case len(fits) == 1 && s.otherOwner(n, fits[0].resource) != nil:
		return failed(s.otherOwner(n, fits[0].resource))
	case len(fits) < 2 && a.unread > 0:
		v.Reason = "Too many resources may fit to compare them all, and nothing that is identified refers to just one of them."
	case len(fits) > 1:
		v.Reason = "Several resources fit, and nothing that is identified refers to just one of them."
	case len(fits) == 1 && a.Denied > 0:
		v.Reason = "One resource fits, but " + deniedOthers(a.Denied)
	case len(fits) == 1 && s.grounds(n, a) == "":
		v.Reason = "One resource fits, but by nothing that would tell it from another deployment's."
	case len(fits) == 1:
		v.Reason = "One resource fits, but it may as well be that of another instance."
	case a.Denied > 0:
		v.Status, v.Reason = StatusUnknown, "No resource was found that fits, but "+deniedOthers(a.Denied)
	case !a.IsComplete:
		v.Status, v.Reason = StatusUnknown, "No resource was found that fits, but the listing of its type lacks some, such as those that never had a tag."
	case len(a.fits) > 0 && s.otherOwner(n, a.fits[0].resource) != nil:
		v.Status, v.Reason = StatusAbsent, a.fits[0].resource.ID+" fits, but is excluded. "+s.otherOwner(n, a.fits[0].resource).Reason
	case len(v.Candidates) > 0:
		v.Status, v.Reason = StatusAbsent, "No resource of its type fits. The closest ones seem to be other resources."
	default:
		v.Status, v.Reason = StatusAbsent, "No resource of its type fits."
	}
	return v
}

// deniedOthers ends a sentence about a listing that lacks some resources.
func deniedOthers(count int) string {
	return fmt.Sprintf("these credentials may not read %d more of its type, and the right one may be among those.", count)
}

// disputed is the verdict if live references leave a doubt.
func disputed(reason string, referenced []Candidate) *Verdict {
	return &Verdict{Status: StatusAmbiguous, Reason: reason, Referenced: referenced, IsDisputed: true}
}

// failed is the verdict after a failed call, or for an owner that a read has shown.
func failed(p *problem.Problem) *Verdict {
	return &Verdict{Status: statusOf(p), Problem: p, IsDisputed: true}
}

// conclude records a verdict. What references have shown outlasts the verdicts of later searches.
func (s *solver) conclude(n *node, v *Verdict) {
	v.Rules = s.rulesFor(n)
	switch earlier := n.Verdict; {
	case earlier == nil || v.Referenced != nil:
	case earlier.IsDisputed && !v.IsDisputed:
		return
	case earlier.Referenced == nil && v.Reason != "" && v.Reason == earlier.Reason: // a later rule has only confirmed the verdict
		v.Rules = earlier.Rules
	case v.Status == StatusProposed:
		v.Referenced = earlier.Referenced
	case earlier.Referenced != nil && !v.IsDisputed:
		v.Status, v.Problem, v.Referenced, v.Rules = StatusAmbiguous, nil, earlier.Referenced, earlier.Rules
		v.Reason = "Another resource refers to " + v.Referenced[0].ID() + " in its place. " + v.Referenced[0].doubt()
	}
	n.Verdict, n.isChanged = v, true
}

// candidates returns the resources of an assessment that a user may choose from, the closest first.
func (s *solver) candidates(n *node, a *assessment) []Candidate {
	var free, owned []Candidate
	for _, f := range a.fits {
		if p := s.otherOwner(n, f.resource); p != nil {
			owned = append(owned, Candidate{Resource: f.resource, Owner: p.Reason})
		} else if !s.claimed[f.resource.Key] {
			free = append(free, Candidate{Resource: f.resource})
		}
	}
	similar := slices.DeleteFunc(slices.Clone(a.similar), func(c Candidate) bool { return s.isTaken(n, c.Listed) })
	slices.SortStableFunc(similar, closerFirst)
	return slices.Concat(free, similar, owned)
}

// doubt returns a sentence that says why a candidate is not taken without asking.
func (c Candidate) doubt() string {
	switch {
	case c.Owner != "":
		return c.Owner
	case c.Comparison != nil && len(c.Comparison.Replaces) > 0:
		return "The next apply would replace that resource, because it differs in " + problem.Enumerate(c.Comparison.Replaces) + "."
	case len(c.Differences) > 0:
		return "That resource differs from the configuration in " + problem.Enumerate(c.Differences) + "."
	}
	return "Nothing proves that it is that resource."
}
