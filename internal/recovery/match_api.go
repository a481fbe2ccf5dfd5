package recovery

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Matching has Run also find the resources that no ownership tags identify. It needs no estate.
type Matching struct {
	// AcceptProposals puts the proposed instances into the result, as if import blocks named them.
	AcceptProposals bool
	// IgnoreTags disregards all ownership tags: they neither identify a resource nor exclude it.
	IgnoreTags bool
	// ForImportBlocks has the report describe the next plan after an import by import blocks. Result.State is then nil.
	ForImportBlocks bool
	// OtherStates manage resources that are never matched.
	OtherStates []OtherState
}

// OtherState is the state of another configuration. Name identifies it in messages.
type OtherState struct {
	Name  string
	State *tfstate.State
}

// Status is how far the evidence for an instance's resource goes.
type Status string

// The statuses.
const (
	// StatusIdentified means that the evidence leaves no doubt about which resource is meant.
	StatusIdentified Status = "identified"
	// StatusProposed means that one resource fits, by values that another one could have too, or follows from such a one.
	StatusProposed Status = "proposed"
	// StatusAmbiguous means that several resources fit, that one fits on nothing distinctive, or that evidence conflicts.
	StatusAmbiguous Status = "ambiguous"
	// StatusAbsent means that a complete search has found none that fits and is free to import.
	StatusAbsent Status = "absent"
	// StatusUnknown means that a search has failed, does not exist, or needs a value that is not known.
	StatusUnknown Status = "unknown"
)

// Match is the result of matching for one AWS instance that the prior state lacks. A solved random value has one if it
// follows from a proposal, or with Matching.ForImportBlocks.
type Match struct {
	Status Status `json:"status"`
	// Evidence is one or more sentences that explain the status.
	Evidence string `json:"evidence"`
	// Target is the resource of an identified or proposed instance.
	Target
	// Declared is set if an import block of the configuration names the resource, so that it needs no other.
	Declared bool `json:"declared,omitempty"`
	// NoBlock is a sentence that says why the instance must not get an import block, although its resource is known. If Target
	// is set too, an import block is possible, but the next apply would replace the resource. A state avoids both.
	NoBlock string `json:"no_block,omitempty"`
	// Waits is set if NoBlock holds only until the instances that this one depends on are settled. A state is then no help.
	Waits bool `json:"waits,omitempty"`
	// Decision is the address of the proposal that settles a proposed instance: its own, or the one that it follows from.
	// Round orders decisions, from 1. One may rely on those of earlier rounds.
	Decision string `json:"decision,omitempty"`
	Round    int    `json:"round,omitempty"`
	// Accepted is set if a proposed instance is in the result.
	Accepted bool `json:"accepted,omitempty"`
	// Candidates are resources that the instance may be, the closest first. For a decision, they are the proposed one and
	// the similar ones that it was preferred to. MoreCandidates counts those that are not listed.
	Candidates     []Candidate `json:"candidates,omitempty"`
	MoreCandidates int         `json:"more_candidates,omitempty"`
}

// Target is what an import block needs to name a resource. At most one field is set, and none if the type has no import.
type Target struct {
	ImportID string            `json:"import_id,omitempty"`
	Identity map[string]string `json:"identity,omitempty"`
}

// Candidate is a live resource that an instance may be.
type Candidate struct {
	// ID is the ID to show.
	ID string `json:"id"`
	Target
	// Traits set it apart from others, such as `tags.Name = "prod"`.
	Traits []string `json:"traits,omitempty"`
	// Differences are the arguments in which it is known to differ from the configuration.
	Differences []string `json:"differences,omitempty"`
	// Owner is a sentence that names who else manages it, or "".
	Owner string `json:"owner,omitempty"`
}

// IsSettled reports whether the instance's resource is in the result.
func (m *Match) IsSettled() bool { return m.Status == StatusIdentified || m.Accepted }

// IsOpen reports whether matching has left an instance to the user: an AWS instance without a resource that a create could
// duplicate, one that the import would cost its resource, or a lost value that replaces a resource or fails the plan.
func (i Instance) IsOpen() bool {
	switch m := i.Match; {
	case m == nil:
		return i.Outcome == Missing && (i.Effect == Replace || i.Effect == Fail)
	case m.IsSettled():
		return m.NoBlock != "" && i.Outcome != Harmless
	}
	return i.Outcome != Harmless
}

// Matched reports whether matching has left nothing to the user.
func (r *Result) Matched() bool { return !slices.ContainsFunc(r.Instances, Instance.IsOpen) }
