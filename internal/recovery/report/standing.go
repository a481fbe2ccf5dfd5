package report

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// Standing is the result for an instance in the words that the user reads first.
type Standing string

// The standings.
const (
	// Found means that the instance has its resource or its value.
	Found Standing = "found"
	// NeedsDecision means that a resource may be the instance's, and the user has to say whether it is.
	NeedsDecision Standing = "needs a decision"
	// Absent means that the instance has no resource, so that an apply can create one.
	Absent Standing = "absent"
	// NotChecked means that a resource may exist, but no complete search was possible.
	NotChecked Standing = "not checked"
)

// Standing returns "" for an instance that the state has already, for an orphan, and for one that the next apply creates without harm.
func (i Instance) Standing() Standing {
	switch m := i.Match; {
	case i.Outcome == problem.Kept, i.Outcome == problem.Orphan:
		return ""
	case m == nil && (i.Outcome == problem.Recovered || i.Outcome == problem.Partial || i.Action == ImportAction), m != nil && m.IsSettled():
		return Found
	case i.Outcome == problem.Harmless:
		return ""
	case m == nil:
		return i.StandingByCause()
	case m.Status == match.StatusProposed, m.Status == match.StatusAmbiguous, m.OnlyWaits(), m.Refusal != "", i.IsOwnedElsewhere():
		return NeedsDecision
	case m.Status == match.StatusAbsent, m.AbsentParent != "":
		return Absent
	}
	return NotChecked
}

// StandingByCause returns the standing of an instance that was not found, and about which matching has no verdict.
func (i Instance) StandingByCause() Standing {
	switch i.Cause {
	case problem.NotFound:
		if i.HasUntagged {
			return NeedsDecision
		}
		if i.IsUnlisted {
			return NotChecked
		}
		return Absent
	case problem.Ambiguous, problem.Proposed, problem.Renamed, problem.OtherOwner, problem.OtherLocation, problem.OtherDeployment, problem.Unconfirmed:
		return NeedsDecision
	default:
		return NotChecked
	}
}
