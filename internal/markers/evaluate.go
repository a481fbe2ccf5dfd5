package markers

import "fmt"

// Expectation is what the state records about the ownership tags of a resource instance.
type Expectation struct {
	Estate  string  `json:"estate"`  // for diagnostics only; Query.Estates determines which estates are ours
	Address string  `json:"address"` // the resolved address; empty if it cannot be trusted, so that only the planned one counts
	Slot    *uint32 `json:"slot,omitempty"`
	Binding string  `json:"binding,omitempty"` // empty if the instance was never bound, as after an import
	// Unwritten is set if the binding may never have been written, because the create was interrupted before tagging.
	Unwritten bool `json:"unwritten,omitempty"`
	// Seen is the binding that the resource had when it was moved to an instance that has no binding of its own.
	Seen string `json:"seen,omitempty"`
}

// Verdict is the relation between a remote object and the resource instance that refers to it.
type Verdict int

// The verdicts. "Ours" means that the resource is tagged with our estate or a previous one, and with the expected or the
// planned address.
const (
	NoVerdict        Verdict = iota // never returned by Evaluate; rejects every operation
	OursBound                       // ours, with our binding
	OursUnbound                     // ours, without a binding
	Rebound                         // ours, but bound by another state or instance
	OursUnexpected                  // ours, with a binding, while the state has none
	OursSeen                        // ours, with the binding that it had when it was moved to this instance
	MovedBound                      // our estate and our binding, but neither the expected nor the planned address
	OtherInstance                   // our estate, another address, not our binding
	OfOtherEstate                   // owned by another estate
	TagsRemovedBound                // no estate tag or malformed tags, but our binding
	MalformedTags                   // malformed tags, without our binding
	TagsRemoved                     // untagged, although we bound it earlier
	NeverTagged                     // untagged, and never bound by us
)

// Action is what an operation does for a verdict.
type Action int

// The actions. The zero value rejects.
const (
	Reject           Action = iota // fail, and change neither the resource nor the state
	Proceed                        // update or delete the resource
	ProceedAndRebind               // update, and write a new binding
	ProceedAndRetag                // update, and write all ownership tags, with our binding or else a new one
	Forget                         // remove the instance from the state, and report that the resource was not destroyed
	Clean                          // read, with nothing to report
	Warn                           // keep the state and warn, without planning an update for this alone
	ShowDrift                      // report the observed tags
	ShowNull                       // report no ownership tags
	ShowUnconfirmed                // report the observed tags without trusting them; the next update binds the resource
	Allow                          // import; the plan shows the adoption
	Fail                           // fail the import
)

// actions are what the four operations do for one verdict.
type actions struct{ read, update, remove, imported Action }

// actionsByVerdict is the ownership policy. An import has no Expectation, so verdicts that need one cannot occur there,
// and fail it.
var actionsByVerdict = map[Verdict]actions{
	// The normal case.
	OursBound: {read: Clean, update: Proceed, remove: Proceed, imported: Allow},
	// Tagged by a tool that does not write bindings. Only a different binding would show another owner.
	OursUnbound: {read: Warn, update: ProceedAndRebind, remove: Proceed, imported: Allow},
	// Another instance has adopted the resource and manages it now, so ours forgets it without changing it.
	Rebound: {read: Warn, update: Reject, remove: Forget, imported: Allow},
	// Imported or moved. The update adopts the resource visibly, which locks out any other state that has it. A delete
	// does not: the binding may be another instance's, even one of the same run under create_before_destroy.
	OursUnexpected: {read: ShowUnconfirmed, update: ProceedAndRebind, remove: Forget, imported: Allow},
	// Nothing has bound the resource since it was moved.
	OursSeen: {read: ShowUnconfirmed, update: ProceedAndRebind, remove: Proceed, imported: Fail},
	// The address tag was edited. The resource is still ours, but the tag must be repaired before a delete.
	MovedBound: {read: ShowDrift, update: ProceedAndRetag, remove: Reject, imported: Fail},
	// Another instance manages the resource. It can be imported, but the following plan fails.
	OtherInstance: {read: ShowDrift, update: Reject, remove: Reject, imported: Allow},
	// A resource of another estate is never changed, whatever its binding.
	OfOtherEstate: {read: ShowDrift, update: Reject, remove: Reject, imported: Fail},
	// The binding proves that the resource was ours when the tags were damaged.
	TagsRemovedBound: {read: ShowDrift, update: ProceedAndRetag, remove: Reject, imported: Fail},
	// Nothing proves who owns the resource.
	MalformedTags: {read: ShowDrift, update: Reject, remove: Reject, imported: Fail},
	// The tags were removed, or the resource was released. The plan shows the retagging, which must be applied before a
	// delete.
	TagsRemoved: {read: ShowDrift, update: ProceedAndRetag, remove: Reject, imported: Fail},
	// Imported or moved, and not tagged yet.
	NeverTagged: {read: ShowNull, update: ProceedAndRetag, remove: Proceed, imported: Allow},
}

// OnRead returns what a Read does.
func (v Verdict) OnRead() Action { return actionsByVerdict[v].read }

// OnUpdate returns what an Update does.
func (v Verdict) OnUpdate() Action { return actionsByVerdict[v].update }

// OnDelete returns what a Delete does.
func (v Verdict) OnDelete() Action { return actionsByVerdict[v].remove }

// OnImport returns what an import does.
func (v Verdict) OnImport() Action { return actionsByVerdict[v].imported }

// Evaluate compares the tags of a resource with what the state expects. Both the expected address and the planned one,
// q.Address, count as ours, and either may be missing.
//
// The caller leaves e.Address empty if it comes from a refreshed state and no binding confirms it, because it may then be
// a mere copy of the tags.
func Evaluate(e Expectation, q Query, tags map[string]string) (Verdict, Classification) {
	c := q.classify(Observe(tags, q.FoldCase), q.Address.String(), e.Address)
	found := c.Observed.Binding
	same := found != "" && found == e.Binding
	switch c.Kind {
	case Ours:
		switch {
		case same:
			return OursBound, c
		case found == "":
			return OursUnbound, c
		case e.Binding == "" && found == e.Seen:
			return OursSeen, c
		case e.Binding == "":
			c.Why = fmt.Sprintf("another state or instance has adopted it (%s)", found)
			return OursUnexpected, c
		}
		c.Why = fmt.Sprintf("another state or instance has adopted it (%s, not %s)", found, e.Binding)
		return Rebound, c
	case OtherAddress:
		if same {
			return MovedBound, c
		}
		return OtherInstance, c
	case OtherEstate:
		return OfOtherEstate, c
	case Untagged:
		switch {
		case same:
			return TagsRemovedBound, c
		case e.Binding == "" || e.Unwritten && found == "":
			return NeverTagged, c
		case found == "":
			return TagsRemoved, c
		}
		// We must not repair this: another instance has bound the resource, which then lost its estate tag.
		c.Why = fmt.Sprintf("it has no tofu-estate tag, and another state or instance has adopted it (%s, not %s)", found, e.Binding)
		return MalformedTags, c
	}
	if same {
		return TagsRemovedBound, c
	}
	return MalformedTags, c
}
