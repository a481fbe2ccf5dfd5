package ownership

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// Create is a resource instance that is about to be created.
type Create struct {
	Estate     string
	Address    markers.Address
	OnExisting OnExisting
	// Explicit is set if the user asked for "adopt", in the resource, the provider block or the environment. Only then
	// is a resource adopted from another state.
	Explicit bool
	// FixedName is set if the name or key leaves room for only one resource.
	FixedName bool
	// Location is the backend and workspace of this run.
	Location location.Location
}

// Candidate is an existing resource that was found for a Create.
type Candidate struct {
	ID string
	// Description identifies it in a list.
	Description string
	Class       markers.Classification
	// Binding identifies the state that manages it. An untaggable resource has its parent's.
	Binding string
	// InState is set if this state contains it, as a tainted instance or one that is being replaced.
	InState bool
	// Differences are the attributes that differ from the configuration and cannot be updated in place.
	Differences []Difference
}

// Difference is an attribute of a resource that differs from the configuration. Both values may be empty.
type Difference struct{ ID, Attr, Live, Want string }

// Decision is what a create does. Its numbers are indexes of candidates.
type Decision struct {
	// Adopt is the candidate to adopt, or -1.
	Adopt int
	// Tied match as well, but have another slot. Beside are all others that are left as they are.
	Tied, Beside []int
	// Conflict is set if nothing may be adopted or created.
	Conflict *Conflict
}

// Reason is why a create fails.
type Reason string

// The reasons of a Conflict.
const (
	// AlreadyExists means that on_existing is "error".
	AlreadyExists Reason = "already_exists"
	// NameTaken means that on_existing is "create", and the name is fixed.
	NameTaken Reason = "name_taken"
	// Ambiguous means that several candidates match.
	Ambiguous Reason = "ambiguous"
	// NeedsReplacement means that the resource with the fixed name cannot be updated to match.
	NeedsReplacement Reason = "needs_replacement"
	// OtherProvider means that the candidate is tagged for aws_T and wanted for estate_T, or the reverse.
	OtherProvider Reason = "other_provider"
	// PredatesTest means that the run is a test, which would destroy the candidate when it ends.
	PredatesTest Reason = "predates_test"
	// OtherState means that a state in another backend or workspace manages the candidate.
	OtherState Reason = "other_state"
	// UnknownRun means that the subcommand or the state location of the run is not known.
	UnknownRun Reason = "unknown_run"
)

// Conflict is a create that fails, with at least one candidate that causes it.
type Conflict struct {
	Reason     Reason
	Create     Create
	Candidates []Candidate
}

// Decide chooses among the candidates. The one to adopt must also pass CheckAdoption.
func (c Create) Decide(found []Candidate) Decision {
	var matching, differing []int
	for i, candidate := range found {
		if len(candidate.Differences) == 0 {
			matching = append(matching, i)
		} else {
			differing = append(differing, i)
		}
	}
	fail := func(r Reason) Decision { return Decision{Adopt: -1, Conflict: &Conflict{r, c, found}} }
	switch {
	case len(found) == 0:
		return Decision{Adopt: -1}
	case c.OnExisting == ExistingError:
		return fail(AlreadyExists)
	case c.OnExisting == ExistingCreate && c.FixedName:
		return fail(NameTaken)
	case c.OnExisting == ExistingCreate:
		return Decision{Adopt: -1, Beside: append(matching, differing...)}
	case len(matching) == 1:
		return Decision{Adopt: matching[0], Beside: differing}
	case len(matching) > 1:
		if chosen, tied := c.bySlot(found, matching); len(chosen) == 1 {
			return Decision{Adopt: chosen[0], Tied: tied, Beside: differing}
		}
		return fail(Ambiguous)
	case c.FixedName:
		return fail(NeedsReplacement)
	}
	return Decision{Adopt: -1, Beside: differing}
}

// bySlot separates the candidates whose slot is the count index from the rest.
func (c Create) bySlot(found []Candidate, matching []int) (chosen, tied []int) {
	for _, i := range matching {
		slot := found[i].Class.Observed.Slot
		if c.Address.Slotted() && slot != nil && uint64(*slot) == c.Address.Index.Number {
			chosen = append(chosen, i)
		} else {
			tied = append(tied, i)
		}
	}
	return chosen, tied
}

// CheckAdoption returns nil if this state may adopt the candidate.
//
// A test, a second workspace and a copied directory start with an empty state, just as a recovery does, and would later
// destroy what they adopted. So the binding must name the location of this state, unless adoption is explicit.
func (c Create) CheckAdoption(candidate Candidate) *Conflict {
	if conflict := c.CheckRun(candidate); conflict != nil {
		return conflict
	}
	reason := OtherState
	switch {
	case c.Explicit, candidate.InState:
		return nil
	case candidate.Class.OtherPrefix:
		reason = OtherProvider
	case MayAdopt(c.Location, candidate.Binding):
		return nil
	case c.Location.Test:
		reason = PredatesTest
	}
	return &Conflict{reason, c, []Candidate{candidate}}
}

// CheckRun returns nil if enough is known about the run to adopt anything. The user can vouch for a backend. But
// on_existing also applies to tests, and a test that is not recognized would destroy what it adopted.
func (c Create) CheckRun(candidate Candidate) *Conflict {
	if c.Location.Unknown == "" || candidate.InState || c.Explicit && !c.Location.UnknownCommand {
		return nil
	}
	return &Conflict{UnknownRun, c, []Candidate{candidate}}
}

// MayImport reports whether a run may import a resource with this binding. A test applies import blocks too, and one
// that is not recognized would destroy the resource of another state.
func MayImport(run location.Location, binding string) bool {
	return binding == "" || !run.UnknownCommand
}
