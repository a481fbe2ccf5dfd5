package engine

import (
	"strings"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
)

// This file tells an apply what its plan decided for a create. The CLI plans each resource again during the apply, in
// another process, and passes nothing of the first result.

// plannedDecision returns the ID of the resource that the plan adopts, isReplaced, or "". t is the type of a planned
// value.
func (a *lookup) plannedDecision(t tftypes.Type) string {
	if a.want.replacing {
		return isReplaced
	}
	return a.fromPlan(t, a.instance(a.plan))
}

// fromPlan returns a note of the plan, or its equivalent from a saved plan.
func (a *lookup) fromPlan(t tftypes.Type, key string) string {
	if !a.walk.Location.Saved || a.walk.Run == nil {
		return a.walk.Location.Memory.Planned(key)
	}
	return memo.Value(&a.walk.savedPlan, a.fullName(), func() map[string]string { return a.savedDecisions(t) })[key]
}

// savedDecisions reads the decisions for this type from the saved plan. If that fails, the CLI still rejects a result
// that differs from the plan, only with a less helpful message.
func (r *managedResource) savedDecisions(t tftypes.Type) map[string]string {
	out := map[string]string{}
	changes, err := r.walk.Run.Changes()
	if err == nil && len(changes) > 0 {
		out[plannedNote+r.fullName()] = "yes"
	}
	for _, change := range changes {
		if !change.Create || change.Address.Type != r.fullName() {
			continue
		}
		after, err := tfprotov6.DynamicValue{MsgPack: change.After}.Unmarshal(t)
		if err != nil {
			delete(out, plannedNote+r.fullName())
			continue
		}
		plan := attrsOf(after)
		switch name, id := r.instance(plan), text(plan[attrID]); {
		case name == "":
		case id != "":
			out[name] = id
		case change.Replace:
			out[name] = isReplaced
		}
	}
	return out
}

// note records the decision for an apply in the same command.
func (c *createPlan) note(what string) { c.walk.Location.Memory.Note(c.instance(c.plan), what) }

// instance names a planned resource by its address, or else by its key. It returns "" if that is not known yet.
func (r *managedResource) instance(plan attrMap) string {
	name := r.stateAddress(plan)
	if r.Tagged() && name == "" {
		return ""
	}
	if !r.Tagged() {
		key, known := r.keyIn(plan)
		if !known {
			return ""
		}
		name = r.idOf(key)
	}
	return strings.Join([]string{r.fullName(), name, r.regionIn(plan)}, " ")
}

// sharesNotes reports whether the apply of this command gets the notes of its plan.
func (w *Walk) sharesNotes() bool { return w.Location.Memory != nil && w.Location.Memory.Err() == nil }

// shareNote records a note for all provider processes of the command.
func (w *Walk) shareNote(key, value string) {
	w.notes.put(key, value)
	w.Location.Memory.Note(key, value)
}

func (w *Walk) sharedNote(key string) string {
	if value, ok := w.notes.get(key); ok {
		return value
	}
	w.syncNotes()
	return w.Location.Memory.Planned(key)
}

// earlierNote is sharedNote for a note of this process or of the plan, which needs no fetch.
func (w *Walk) earlierNote(key string) string {
	if value, ok := w.notes.get(key); ok {
		return value
	}
	return w.Location.Memory.Planned(key)
}

// syncNotes fetches the notes of the command's other processes. The Locator must see which have changed.
func (w *Walk) syncNotes() {
	if w.Locator != nil {
		w.Locator.Sync()
		return
	}
	w.Location.Memory.Sync()
}
