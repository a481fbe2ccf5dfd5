package graph

import (
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Status is how far the recovery of an instance has got.
type Status int

// The statuses.
const (
	// Pending instances have yet to be looked up.
	Pending Status = iota
	// Kept instances are in the prior state.
	Kept
	// Matched instances have a live resource, and no entry in the scratch state yet. Restored ones have both.
	Matched
	Restored
	// Recreated instances have an entry and no live resource, as a random value does.
	Recreated
	// StandIn instances may have an entry in the scratch state, so that the data sources that depend on them are read. The
	// rebuilt state does not have it.
	StandIn
	// LeftOut instances have a problem instead of an entry.
	LeftOut
)

// state is an instance's status, with what belongs to it.
type state struct {
	status   Status
	found    *Found
	restored *Entry
	fields   tfstate.Fields
	method   match.Method
	problem  *problem.Problem
	// decision has what only the matcher and the report need: the history, and the rules that led to the problem.
	decision match.Decision
}

// Found is the live resource of an instance, as an import reads it.
type Found struct {
	*discovery.Resource
	// Match has the evidence. Its Resource is nil until the matcher needs it.
	Match match.Match
	// Address is the one in the ownership tags by which the resource was found.
	Address markers.Address
	// ParentTags are the ownership tags of an untaggable resource's parent.
	ParentTags map[string]string
	// Key and Manager are set only for a resource of a NamedProvider. Manager names the controller or tool that manages it, if any.
	Key     match.Key
	Manager string
	// Whole is a Kubernetes object as a data source returns it, with what its state lacks. It may be nil.
	Whole tfvalue.Object
}

// Evidence returns what has been read of the resource.
func (f *Found) Evidence() []tfvalue.Object {
	if f.Whole == nil {
		return []tfvalue.Object{f.State}
	}
	return []tfvalue.Object{f.State, f.Whole}
}

// HasEstateTag reports whether any tags show that the resource belongs to the estate.
func (f *Found) HasEstateTag() bool {
	return f.Tags[markers.EstateKey]+f.ParentTags[markers.EstateKey] != ""
}

// Entry is a rebuilt state entry, with the arguments in which it differs from the configuration.
type Entry struct {
	Value         tfvalue.Object
	Private       []byte
	SchemaVersion int64
	// Changes can be made in place, and Replaces cannot. Unknown were not compared.
	Changes, Replaces, Unknown []string
	// Failure is why the comparison failed. The value is then that of an import, unless IsRebuilt is set.
	Failure   error
	IsRebuilt bool
	// UnreadSecrets are the attributes that only the create of the resource has returned.
	UnreadSecrets []string
}

// IsExact reports whether the next plan would leave the resource as it is.
func (e *Entry) IsExact() bool { return e.Failure == nil && len(e.Changes)+len(e.Replaces) == 0 }

// Status returns how far the recovery of the instance has got.
func (s *state) Status() Status { return s.status }

// IsKept reports whether the prior state has the instance.
func (s *state) IsKept() bool { return s.status == Kept }

// IsIdentified reports whether the instance is kept, or has a live resource.
func (s *state) IsIdentified() bool { return s.status == Kept || s.found != nil }

// Found returns the live resource of a Matched or Restored instance, and otherwise nil.
func (s *state) Found() *Found { return s.found }

// Restored returns the entry of a Restored instance, and otherwise nil.
func (s *state) Restored() *Entry { return s.restored }

// Fields returns the instance as the scratch state has it, or nil.
func (s *state) Fields() tfstate.Fields { return s.fields }

// Method returns how the instance was recovered, or "".
func (s *state) Method() match.Method { return s.method }

// Problem returns why the instance is left out, or nil. A Kept, Recreated or StandIn instance can have a problem too.
func (s *state) Problem() *problem.Problem { return s.problem }

// Decision returns what the matcher has decided about the instance.
func (s *state) Decision() match.Decision {
	d := s.decision
	if d.Problem = s.problem; s.found != nil {
		d.Match = new(s.found.Match)
	}
	if e := s.restored; e != nil {
		d.Match.Comparison = &match.Comparison{Changes: e.Changes, Replaces: e.Replaces, Unknown: e.Unknown}
	}
	return d
}

// become changes the status, and drops what belonged to the earlier one. A kept instance stays so.
func (s *state) become(next state) {
	if next.decision.History = s.decision.History; s.status == Kept {
		next.status = Kept
	}
	*s = next
}

// SetPending has the instance looked up again.
func (s *state) SetPending() { s.become(state{status: Pending}) }

// SetKept records that the prior state has the instance.
func (s *state) SetKept() { s.status = Kept }

// SetMatched gives the instance a live resource.
func (s *state) SetMatched(f *Found) {
	s.become(state{status: Matched, found: f, method: f.Match.Method})
}

// SetRestored gives a Matched or Restored instance its entry, and the fields that the scratch state has for that.
func (s *state) SetRestored(e *Entry, fields tfstate.Fields) {
	s.become(state{status: Restored, found: s.found, method: s.method, restored: e, fields: fields})
}

// SetRecreated gives an instance without a live resource its fields.
func (s *state) SetRecreated(fields tfstate.Fields, method match.Method) {
	s.become(state{status: Recreated, fields: fields, method: method})
}

// SetStandIn leaves the instance out of the rebuilt state. fields may be nil.
func (s *state) SetStandIn(fields tfstate.Fields, p *problem.Problem) {
	s.become(state{status: StandIn, fields: fields, method: s.method, problem: p})
}

// SetLeftOut leaves the instance out of the scratch state.
func (s *state) SetLeftOut(p *problem.Problem) { s.become(state{status: LeftOut, problem: p}) }

// SetProblem changes the problem, and leaves the status as it is.
func (s *state) SetProblem(p *problem.Problem) { s.problem = p }

// SetReasons keeps the parts of a decision that explain the status.
func (s *state) SetReasons(d match.Decision) {
	s.decision = match.Decision{Rejected: d.Rejected, ProblemRules: d.ProblemRules, History: d.History}
}

// StateObject returns the fields of an instance with what the plan adds to them.
func (i *Instance) StateObject() tfstate.RawObject {
	f := maps.Clone(i.fields)
	f.Set("sensitive_attributes", tfstate.EncodePaths(i.Sensitive))
	return tfstate.RawObject{Object: tfstate.Object{Address: i.Address}, Provider: i.Provider, Fields: f}
}

// IsLeftToImportBlock reports whether an import block of the configuration solves the problem of an instance without an entry.
func (i *Instance) IsLeftToImportBlock() bool {
	p := i.problem
	return i.fields == nil && i.Imported && p != nil && p.Cause != problem.OtherLocation &&
		(p.Cause != problem.OtherOwner || p.OfSharedParent) && !p.OutlastsImport
}
