package problem

import (
	"errors"
	"slices"
)

// Problem is why a resource instance does not come back whole. It does not name its instance, so several can share it, and it
// is not changed once it has been returned.
type Problem struct {
	Outcome Outcome
	Cause   Cause
	// Reason and Consequence are sentences: what happened, and what the next apply does about it.
	Reason, Consequence string
	// Choices are what the user can do, safest first.
	Choices []Choice
	// Brief is the reason and the next step as one clause, if the reason alone does not serve as that.
	Brief string
	// ReadFailed is set if the cause is a denial or an outage, and not a wrong import ID.
	ReadFailed bool
	// OutlastsImport is set if an import block does not solve the problem.
	OutlastsImport bool
	// OfSharedParent is set if only the parent has another owner, as for a record in a shared zone. The wrapper imports those.
	OfSharedParent bool
	// Unreached is set if a failed plan has hidden the instance, and Unexpanded if the instance stands for a whole block.
	Unreached, Unexpanded bool
	// IsOpen is set if no lookup can decide, so that the matcher's other rules are tried.
	IsOpen bool
	// IsUnlisted is set if the resource may have tags that AWS does not list.
	IsUnlisted bool
	// HasUntagged is set if the cause is NotFound, but a resource without valid ownership tags fits.
	HasUntagged bool
	// Overwrites is set if a create writes over live settings that could not be read.
	Overwrites bool
	// PlanRemedy is what gets a plan past the failure that has hidden the instance, as the start of a sentence.
	PlanRemedy string
	// Holder is set if one answer of the user can release the resource from its other owner.
	Holder *Holder
	// Workspace is set if another workspace of the backend has the resource. The user can take it, which releases no other.
	Workspace *Holder
	// HasOwnAdvice is set if the choices suit import too, which otherwise has its own for each cause.
	HasOwnAdvice bool
}

// Error implements error, so that a lookup can return a problem.
func (p *Problem) Error() string { return p.Reason }

// In returns the problem in an error, or nil.
func In(err error) *Problem {
	p, _ := errors.AsType[*Problem](err)
	return p
}

// Has reports whether a problem, which may be nil, has one of some causes.
func (p *Problem) Has(causes ...Cause) bool { return p != nil && slices.Contains(causes, p.Cause) }

// IsMissing reports whether a problem, which may be nil, leaves its instance out of the state at some risk.
func (p *Problem) IsMissing() bool { return p != nil && p.Outcome == Missing }

// LeftOut returns the problem of an instance that is not in the rebuilt state.
func LeftOut(cause Cause, reason, consequence string, choices ...Choice) *Problem {
	return &Problem{Outcome: Missing, Cause: cause, Reason: reason, Consequence: consequence, Choices: choices}
}

// Incomplete returns the problem of an instance that is in the rebuilt state.
func Incomplete(cause Cause, reason, consequence string, choices ...Choice) *Problem {
	return &Problem{Outcome: Partial, Cause: cause, Reason: reason, Consequence: consequence, Choices: choices}
}

// SafeToCreate returns the problem of an instance whose create changes nothing else.
func SafeToCreate(reason string) *Problem {
	return &Problem{Outcome: Harmless, Reason: reason, Consequence: "The next apply creates it."}
}

// Outcome is what became of a resource instance.
type Outcome string

// The outcomes. Partial and Missing need the user's attention.
const (
	// Recovered instances are in the rebuilt state.
	Recovered Outcome = "recovered"
	// Kept instances were in the prior state.
	Kept Outcome = "kept"
	// Partial instances are in the rebuilt state without some of their values, such as a secret.
	Partial Outcome = "partial"
	// Harmless instances are not in the rebuilt state, and creating them again changes nothing else.
	Harmless Outcome = "harmless"
	// Missing instances are not in the rebuilt state.
	Missing Outcome = "missing"
	// Orphan resources are in the rebuilt state, and no block declares them.
	Orphan Outcome = "orphan"
)

// Cause classifies why an instance did not come back whole. It contains no names or ids.
type Cause string

// The causes.
const (
	NotFound      Cause = "not_found"
	Ambiguous     Cause = "ambiguous"
	OtherOwner    Cause = "other_owner"
	OtherLocation Cause = "other_location"
	Unreadable    Cause = "unreadable"
	NoIdentity    Cause = "no_identity"
	Mismatch      Cause = "mismatch"
	Dependency    Cause = "dependency"
	Secret        Cause = "secret"
	Unsolved      Cause = "unsolved"
	Provisioner   Cause = "provisioner"
	OtherProvider Cause = "other_provider"
	// Proposed means that a resource fits, and that the user has not accepted it.
	Proposed Cause = "proposed"
	// Renamed means that the state has the resource at an address that no block declares.
	Renamed Cause = "renamed"
	// OtherDeployment means that the variables are not those of the lost state, and Unconfirmed that nothing shows that they are.
	OtherDeployment Cause = "other_deployment"
	Unconfirmed     Cause = "unconfirmed"
)
