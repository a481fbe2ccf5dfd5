package match

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file gives a ranked instance its status. "Absent" tells the user that an apply may create the resource, so it needs a
// complete search that has left nothing plausible, and a free place. Any other instance needs a decision, waits for one, or is
// unknown.

// finalStatus is the status that the report gives an instance, once it has been judged.
func (n *node) finalStatus() Status {
	status, _ := n.Status(n.Config)
	return status
}

// awaitedContainer returns an instance that another is inside, and whose resource may still be found, or nil.
func (s *solver) awaitedContainer(n *node) *node {
	for _, e := range s.ranking.from[n] {
		if e.isContainment() && e.to.finalStatus() != StatusAbsent && e.to.Problem.IsMissing() {
			return e.to
		}
	}
	return nil
}

// isInAbsent reports whether an instance is inside an absent one, so that no resource can be its own.
func (s *solver) isInAbsent(n *node) bool {
	return slices.ContainsFunc(s.ranking.from[n], func(e edge) bool { return e.isContainment() && e.to.finalStatus() == StatusAbsent })
}

// spreadAbsence marks the instances inside one that an apply can create, such as the subnets of a new VPC. No search has been made
// for them, so their status stays unknown.
func spreadAbsence(s *solver) {
	for _, n := range s.where(func(n *node) bool { return n.AbsentParent != "" }) {
		n.AbsentParent, n.isChanged = "", true
	}
	for queue := s.where((*node).isSafeToCreate); len(queue) > 0; queue = queue[1:] {
		for _, e := range s.ranking.to[queue[0]] {
			n := e.from
			isInside := !e.isVague && n.isContainedBy(e.argument) && tfvalue.IsUnknown(n.Config[e.argument])
			if isInside && n.AbsentParent == "" && n.finalStatus() == StatusUnknown && !n.hasResource() && !n.Imported && !n.IsAnswered {
				n.AbsentParent, n.isChanged, queue = queue[0].Address, true, append(queue, n)
			}
		}
	}
}

// isSafeToCreate reports whether an instance is absent, and not merely because its resource has another owner.
func (n *node) isSafeToCreate() bool {
	if !n.isAWS() || n.hasResource() || n.IsAnswered || n.finalStatus() != StatusAbsent {
		return false
	}
	v := n.CurrentVerdict(n.Config)
	if v == nil {
		return n.Problem.Has(problem.NotFound)
	}
	return (v.Problem == nil || v.Problem.Has(problem.NotFound)) && !slices.ContainsFunc(v.AllCandidates(), func(c Candidate) bool { return c.Owner != "" })
}

func (s *solver) judgeField(f *field) {
	var v *Verdict
	switch container := s.awaitedContainer(f.node); {
	case f.status() == StatusProposed:
	case container != nil && f.status() == StatusAbsent:
		v = waiting(f.node, "No resource has the configured arguments so far, but those depend on "+container.Address+", which is not settled.")
	case container != nil, s.isInAbsent(f.node):
	default:
		v = s.verdictOn(f)
	}
	if v != nil {
		v.Rules, f.Ranking, f.isChanged = s.rulesFor(f.node), v, true
		if earlier := f.Verdict; earlier != nil {
			v.Rules = tfvalue.Distinct(slices.Concat(earlier.Rules, v.Rules))
		}
	}
}

func waiting(n *node, reason string) *Verdict {
	p := problem.UnknownArguments(n.Type, nil)
	p.Reason = reason
	return &Verdict{Status: StatusUnknown, Problem: p}
}

// verdictOn returns the verdict on an instance whose best candidates have been read, or nil if the earlier one stands.
func (s *solver) verdictOn(f *field) *Verdict {
	var free, owned []Candidate
	for _, e := range f.entries {
		c := e.Candidate
		if c.Reasons = s.reasonsFor(f, e); len(c.Reasons) == 0 {
			continue
		}
		contrast := ContrastOf(f.Traits(), c.scalars())
		c.Differences, c.Conflicts = contrast.all(), len(contrast.Conflicts()) > 0
		if c.Resource == nil {
			free = append(free, c)
		} else if p := s.otherOwner(f.node, c.Resource); p == nil || p.Cause == problem.Unreadable {
			free = append(free, c)
		} else if c.Owner, c.Holder = p.Reason, p.Holder; c.Holder != nil { // an answer can release it
			free = append(free, c)
		} else {
			owned = append(owned, c)
		}
	}
	earlier := f.CurrentVerdict(f.Config)
	switch taken := placeIsTaken(slices.Concat(free, owned)); {
	case len(free) > 0 && free[0].Holder != nil:
		p := problem.HeldBy(*free[0].Holder, "Its resource may be "+free[0].ID()+". "+free[0].Owner)
		return &Verdict{Status: StatusAmbiguous, Problem: p, Candidates: append(free, owned...)}
	case len(free) > 0 && earlier != nil && earlier.Status == StatusAmbiguous:
		unread := max(earlier.Unread+countFits(earlier.Candidates)-len(free)-len(owned), 0)
		return &Verdict{Status: StatusAmbiguous, Reason: earlier.Reason, Candidates: append(free, owned...), Unread: unread}
	case len(free) > 0 && taken != nil:
		return taken
	case len(free) > 0:
		return &Verdict{Status: StatusAmbiguous, Reason: f.whyAsked(free), Candidates: append(free, owned...)}
	case f.status() != StatusAbsent:
		return nil
	}
	return s.confirmAbsence(f, owned)
}

func countFits(all []Candidate) int {
	return len(slices.DeleteFunc(slices.Clone(all), func(c Candidate) bool { return len(c.Differences) > 0 }))
}

// whyAsked returns the reason of an instance with plausible candidates.
func (f *field) whyAsked(free []Candidate) string {
	start := "No resource fits it exactly"
	if f.Problem.Cause == problem.NotFound {
		start = strings.TrimSuffix(f.Problem.Reason, ".")
	} else if f.isWaiting() {
		start = "Its " + problem.Enumerate(f.waitsFor()) + " cannot be compared yet"
	}
	if len(free) == 1 {
		return start + ", but " + free[0].ID() + " is similar."
	}
	return start + ", but several resources are similar."
}

// PlaceIsTaken begins the reason of an instance that AWS would refuse to create.
const PlaceIsTaken = "Its place is taken."

// placeIsTaken returns the verdict if AWS would refuse to create an instance beside one of its candidates, and otherwise nil.
func placeIsTaken(all []Candidate) *Verdict {
	at := slices.IndexFunc(all, func(c Candidate) bool { return c.Listed != nil && c.Listed.Obstacle != "" })
	if at < 0 {
		return nil
	}
	obstacle := all[at].Listed.Obstacle
	all[at].Reasons = slices.DeleteFunc(all[at].Reasons, func(reason string) bool { return reason == obstacle })
	return &Verdict{Status: StatusAmbiguous, Candidates: all, Reason: PlaceIsTaken + " " + obstacle + " So either " + all[at].ID() +
		" is the one that is meant, or the configuration must change so that the two do not collide."}
}

// reasonsFor returns why a person would want to see a resource, or nothing if it is not plausible.
func (s *solver) reasonsFor(f *field, e *entry) []string {
	reasons, assessed := slices.Clone(e.proofs), f.assessed(e)
	isFit := assessed != nil && len(assessed.Differences) == 0
	if isFit {
		reasons = append(reasons, "It has all configured values that could be compared.")
	} else if assessed != nil && !assessed.Conflicts && !f.isTaggable() { // such as the account's password policy
		reasons = append(reasons, "The configured arguments select this resource.")
	}
	isDefault := e.Listed != nil && e.Listed.IsDefault
	if len(reasons) == 0 && (e.isOtherEnvironment || isDefault && !e.isNamed && len(e.agreeing) == 0) {
		return nil
	}
	if !isFit {
		reasons = append(reasons, e.reasons...)
	}
	if agreeing := tfvalue.Distinct(e.agreeing); len(agreeing) > 0 {
		reasons = append(reasons, "In AWS, it is connected to what probably is "+problem.List(agreeing)+".")
	}
	if len(reasons) == 0 && len(f.entries) == 1 && f.isTaggable() && len(f.names) == 0 {
		reasons = append(reasons, "It is the only resource of its type that no instance has.")
	}
	return reasons
}

// assessed returns what the search for a fit has found out about an entry's resource, or nil if that search has not read it.
func (f *field) assessed(e *entry) *Candidate {
	if f.Verdict == nil {
		return nil
	}
	at := slices.IndexFunc(f.Verdict.Candidates, func(c Candidate) bool { return c.Resource != nil && c.isSame(e.Candidate) })
	if at < 0 {
		return nil
	}
	return &f.Verdict.Candidates[at]
}

// confirmAbsence returns nil if an instance that no lookup or fit has found is absent for the earlier reason.
func (s *solver) confirmAbsence(f *field, owned []Candidate) *Verdict {
	start := strings.TrimSuffix(f.Problem.Reason, ".")
	if v := f.CurrentVerdict(f.Config); v != nil {
		start = "No resource fits it"
	}
	switch {
	case f.listing.IsUnsupported && !f.isTaggable() && len(f.names) == 0: // an attachment cannot exist under another name
		return nil
	case f.failure != nil && !f.listing.IsUnsupported && !f.listing.NeedsArgument:
		p := *f.failure
		p.Reason = start + ", but the search for one with another name has failed. " + p.Reason
		return failed(&p)
	case f.listing.NeedsArgument:
		return &Verdict{Status: StatusUnknown, Problem: problem.UnknownArguments(f.Type, f.Known.UnknownAttributes())}
	case f.listing.Denied > 0:
		return &Verdict{Status: StatusUnknown, Reason: start + ", but " + deniedOthers(f.listing.Denied)}
	case !f.listing.IsComplete:
		return &Verdict{Status: StatusUnknown, Reason: start + ", but not all resources of its type can be listed. One with another name may exist."}
	}
	if answer := s.ask(f.node, Need{Question: Question{Kind: AskOtherRegions}}); answer != nil && answer.Problem != nil {
		return failed(answer.Problem)
	}
	if len(owned) > 0 && f.CurrentVerdict(f.Config) == nil {
		return &Verdict{Status: StatusAbsent, Reason: start + ". " + owned[0].ID() + " is similar, but is excluded. " + owned[0].Owner, Candidates: owned}
	}
	return nil
}
