package engine

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// A state is fenced off from a resource when another state has adopted it and written a new binding. This file extends
// that to untaggable resources: if this state contains their parent, and the parent is tagged with another binding, the
// other state has adopted the children too.

// Prefixes of notes, each followed by a binding.
const (
	// boundNote is for a binding that this command has generated.
	boundNote = "engine bound "
	// fencedNote is for a binding that a refresh found in place of the state's. Its value is the resource's address.
	fencedNote = "engine fenced "
)

// deleting is the operation for which a fenced parent is a warning and not an error.
const deleting = "deleting"

// stateBinding is the binding of a resource in the state.
type stateBinding struct{ address, binding, arn string }

// stateKey identifies a resource in the state. It ignores case, as IAM does for the name of a role.
func stateKey(typeName, id string) string { return typeName + " " + strings.ToLower(id) }

// readBindings indexes the state by stateKey. It returns nil if the state cannot be read.
func (w *Walk) readBindings() map[string][]stateBinding {
	if w.Run == nil {
		return nil
	}
	state, err := w.Run.State()
	if err != nil {
		return nil
	}
	out := map[string][]stateBinding{}
	for _, o := range state.Objects {
		var is struct {
			ID, ARN string
			Binding string `json:"tofu_binding"`
		}
		typeName, native := strings.CutPrefix(o.Address.Type, ourPrefix)
		if native && o.Mode == addrs.Managed && json.Unmarshal(o.Attributes, &is) == nil && is.Binding != "" {
			key := stateKey(typeName, is.ID)
			out[key] = append(out[key], stateBinding{o.String(), strings.TrimPrefix(is.Binding, unwritten), is.ARN})
		}
	}
	return out
}

// fencedParent returns the address of a parent that this state has lost to another, or "". binding is its tag.
func (w *Walk) fencedParent(p Parent, binding string) string {
	if binding == "" || w.sharedNote(boundNote+binding) != "" {
		return ""
	}
	all := w.bindings()
	if all == nil {
		return w.sharedNote(fencedNote + binding)
	}
	inState := all[stateKey(p.Type, p.ID)]
	if len(inState) == 0 || slices.ContainsFunc(inState, func(b stateBinding) bool { return b.binding == binding }) {
		return ""
	}
	return inState[0].address
}
