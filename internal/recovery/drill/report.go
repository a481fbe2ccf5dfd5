// Package drill answers "what if this state were lost today?". It compares a state with the one that a recovery
// finds without it, and reports each instance with its fix. Without an estate, it rehearses import. No report contains
// a secret, or a value of the state other than the ID of a resource. Run is the entry point.
package drill

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/htmlreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
)

// Wrong is the outcome of an instance that is recovered as another resource, or with another value. A recovery cannot
// detect this itself. The other outcomes are those of package recovery.
const Wrong problem.Outcome = "wrong"

// The causes that only a comparison with the state shows.
const (
	OtherResource problem.Cause = "other_resource"
	OtherValue    problem.Cause = "other_value"
	NotDeclared   problem.Cause = "not_declared"
)

// accepted is the class of instances that match an exception. They keep their outcome.
const accepted = "accepted"

// classes are the outcomes and accepted, worst first.
var classes = []htmlreport.Class{
	{Name: string(Wrong), Help: "would come back as the wrong resource", Tone: htmlreport.Bad},
	{Name: string(problem.Missing), Help: "would not come back", Tone: htmlreport.Bad},
	{Name: string(problem.Partial), Help: "would come back, but lose a value or be changed", Tone: htmlreport.Bad},
	{Name: string(Locked), Help: "cannot be updated by this state", Tone: htmlreport.Bad},
	{Name: accepted, Help: "listed in the exceptions file", Tone: htmlreport.Caution},
	{Name: string(problem.Harmless), Help: "would be restored by the next apply", Tone: htmlreport.Good},
	{Name: string(problem.Recovered), Help: "would come back", Tone: htmlreport.Good},
}

// Fixes are steps to take while the state still exists. Their commands are for a POSIX shell in the directory that the drill
// was started from.
type Fixes []advice.Step

// MarshalJSON implements json.Marshaler. In the report, the commands of a fix are one command line.
func (f Fixes) MarshalJSON() ([]byte, error) {
	type fix struct {
		Text    string `json:"text"`
		Command string `json:"command,omitempty"`
	}
	fixes := make([]fix, len(f))
	for n, step := range f {
		fixes[n] = fix{step.Text, step.Command()}
	}
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false) // the caller's encoder can add those escapes, but cannot remove them
	if err := encoder.Encode(fixes); err != nil {
		return nil, fmt.Errorf("encoding the fixes: %w", err)
	}
	return out.Bytes(), nil
}

// Instance is the result for one managed resource instance of the state. Its ID is the one in the state, and its Choices
// are those that the user would have after a loss.
type Instance struct {
	report.Instance
	// RecoveredID is the resource that would wrongly take its place.
	RecoveredID string `json:"recovered_id,omitempty"`
	// Proposal is set in a rehearsal of import. ProposedID is the resource of a wrong one.
	Proposal   Verdict `json:"proposal,omitempty"`
	ProposedID string  `json:"proposed_id,omitempty"`
	// Fixes are alternatives, safest first.
	Fixes    Fixes `json:"fixes,omitempty"`
	Accepted bool  `json:"accepted,omitempty"`
	// UpdateRejected is set if the providers would reject an update of the resource today.
	UpdateRejected bool `json:"update_rejected,omitempty"`

	address   markers.Address
	rejection *retag.Rejection
	// comesBack is set if the instance is Locked, and would otherwise pass. adoptable is set if a lookup finds it by its tags.
	comesBack, adoptable bool
	// rotated is set for a version of a secret that is no longer the current one.
	rotated bool
	// follows is set if its only fix is that of FollowsFrom. acceptance is the text of the fix that accepts its loss.
	follows    bool
	acceptance string
	// needsTags is set in a rehearsal of import if ownership tags would identify it.
	needsTags bool
}

// lost reports whether the instance would not come back whole, or is out of the reach of its state already.
func (i Instance) lost() bool { return i.NeedsAttention() || i.Outcome == Wrong || i.Outcome == Locked }

func (i Instance) fails() bool { return i.lost() && !i.Accepted }

func (i Instance) class() string {
	if i.Accepted {
		return accepted
	}
	return string(i.Outcome)
}

// Report is the result of a drill.
type Report struct {
	Estates []string `json:"estates"`
	// Rehearsal is set if the drill has rehearsed import, instead of a recovery by tags.
	Rehearsal *Rehearsal `json:"import,omitempty"`
	// Passed is true if every instance comes back or is accepted.
	Passed bool `json:"passed"`
	// Counts has the number of instances for each outcome. Accepted ones are counted only as "accepted".
	Counts    map[string]int `json:"counts"`
	Instances []Instance     `json:"instances"`
	// NextPlan is the plan after the recovery. It is nil if that could not be run.
	NextPlan *report.NextPlan `json:"next_plan,omitempty"`
	// Verdict predicts that of import -write after a loss, before any question is answered. It has no values.
	Verdict *verdict.Verdict `json:"verdict,omitempty"`
	// Warnings do not fail the drill.
	Warnings []Warning `json:"-"`
	// LiveTags are the ownership tags that the recovery has read, by address.
	LiveTags map[string]map[string]string `json:"-"`
}

// Warning is about the drill as a whole.
type Warning struct{ Summary, Detail string }

// maxListed limits lists of addresses in text.
const maxListed = 20

// warnAbout adds a warning that lists items, if there are any.
func (r *Report) warnAbout(items []string, summary, detail string) {
	if len(items) == 0 {
		return
	}
	detail += ": " + strings.Join(items[:min(len(items), maxListed)], ", ")
	if more := len(items) - maxListed; more > 0 {
		detail += fmt.Sprintf(" and %d more", more)
	}
	r.Warnings = append(r.Warnings, Warning{summary, detail + "."})
}

func (r *Report) tally() {
	r.Passed, r.Counts = !slices.ContainsFunc(r.Instances, Instance.fails), map[string]int{}
	for _, class := range classes {
		r.Counts[class.Name] = 0
	}
	for _, i := range r.Instances {
		r.Counts[i.class()]++
	}
}

func (r *Report) headline() string {
	verdict := "failed"
	if r.Passed {
		verdict = "passed"
	}
	back, rejected := r.Counts[string(problem.Recovered)]+r.Counts[string(problem.Harmless)], 0
	for _, i := range r.Instances {
		if i.comesBack {
			back++
		}
		if i.UpdateRejected {
			rejected++
		}
	}
	text := fmt.Sprintf("Drill %s: %d of %d resource instances would come back", verdict, back, len(r.Instances))
	if h := r.Rehearsal; h != nil && h.Proposed > 0 {
		text += fmt.Sprintf(", and %d more after %s", h.Proposed, report.Count(h.Decisions, "decision"))
	}
	if rejected > 0 {
		text += fmt.Sprintf(", and this state cannot update %d", rejected)
	}
	return text
}
