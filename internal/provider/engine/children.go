package engine

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file extends the fence to untaggable resources. If this state contains their parent, and the parent is tagged
// with another binding, another state has adopted the parent and its children with it.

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

// parentKey ignores case, as IAM does for the name of a role.
func parentKey(typeName, id string) string { return typeName + " " + strings.ToLower(id) }

// readBindings indexes the state by parentKey. It returns nil if the state cannot be read.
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
			key := parentKey(typeName, is.ID)
			out[key] = append(out[key], stateBinding{o.String(), strings.TrimPrefix(is.Binding, unwritten), is.ARN})
		}
	}
	return out
}

// share records a note for this process and for the others of the command.
func (w *Walk) share(key, value string) {
	w.notes.put(key, value)
	w.Place.Memory.Note(key, value)
}

func (w *Walk) shared(key string) string {
	if value, ok := w.notes.get(key); ok {
		return value
	}
	w.Place.Memory.Sync()
	return w.Place.Memory.Planned(key)
}

// fencedParent returns the address of a parent that this state has lost to another, or "". binding is its tag.
func (w *Walk) fencedParent(p Parent, binding string) string {
	if binding == "" || w.shared(boundNote+binding) != "" {
		return ""
	}
	all := w.bindings()
	if all == nil {
		return w.shared(fencedNote + binding)
	}
	held := all[parentKey(p.Type, p.ID)]
	if len(held) == 0 || slices.ContainsFunc(held, func(b stateBinding) bool { return b.binding == binding }) {
		return ""
	}
	return held[0].address
}
