package tfplan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
	"github.com/zclconf/go-cty/cty/msgpack"
)

// This file lists everything that a plan would do. Unlike ParseJSON, it keeps what it does not understand, so that a caller can refuse it.

// Entry is one thing that the apply of a plan would do.
type Entry struct {
	// Address is that of a resource instance or of an action. Type is "" for an action.
	Address, Type string
	// Deposed is the key of a deposed object, and PreviousAddress the address before a move. Either may be "".
	Deposed, PreviousAddress string
	// Actions are the CLI's words, such as "delete" and "create". A change that the CLI has put off has "defer", and an action "invoke".
	Actions    []string
	IsImported bool
	// Before and After are the values in MessagePack, with unknown values.
	Before, After []byte
	// Replacing are the top-level attributes that force a replacement.
	Replacing []string
	// Sensitive has the places that either value marks, each as names joined with dots. "" stands for the whole object.
	Sensitive []string
}

// ParseEntries reads the output of `show -json PLANFILE`. It leaves out the reads of data sources, and the instances that stay as they are.
// Its error is an *UnusableError.
func ParseEntries(text []byte) (out []Entry, err error) {
	shown, err := decodeShown(text)
	if err != nil {
		return nil, err
	}
	for _, r := range shown.ResourceChanges {
		c := cmp.Or(r.Change, &tfjson.Change{})
		isUntouched := c.Actions.NoOp() && c.Importing == nil && cmp.Or(r.PreviousAddress, r.Address) == r.Address
		if isUntouched || r.Mode != tfjson.ManagedResourceMode && onlyReads(c.Actions) {
			continue
		}
		e := Entry{Address: r.Address, Type: r.Type, Deposed: r.DeposedKey, PreviousAddress: r.PreviousAddress, IsImported: c.Importing != nil}
		if err := e.setChange(c); err != nil {
			return nil, unusable(fmt.Errorf("encoding the values of %s: %w", r.Address, err))
		}
		out = append(out, e)
	}
	for _, d := range shown.DeferredChanges {
		out = append(out, Entry{Address: d.ResourceChange.Address, Type: d.ResourceChange.Type, Actions: []string{"defer"}})
	}
	for _, a := range shown.ActionInvocations {
		out = append(out, Entry{Address: a.Address, Actions: []string{"invoke"}})
	}
	return out, nil
}

// onlyReads reports whether a data source or an ephemeral resource does what such blocks always do.
func onlyReads(actions tfjson.Actions) bool {
	return len(actions) == 1 && slices.Contains([]tfjson.Action{"no-op", "read", "open", "delete"}, actions[0])
}

func (e *Entry) setChange(c *tfjson.Change) (err error) {
	for _, action := range c.Actions {
		e.Actions = append(e.Actions, string(action))
	}
	for _, path := range c.ReplacePaths {
		if steps, _ := path.([]any); len(steps) > 0 && !slices.Contains(e.Replacing, fmt.Sprint(steps[0])) {
			e.Replacing = append(e.Replacing, fmt.Sprint(steps[0]))
		}
	}
	e.Sensitive = slices.Compact(slices.Sorted(slices.Values(append(markedPlaces("", c.BeforeSensitive), markedPlaces("", c.AfterSensitive)...))))
	before, after := valueOf(c.Before, nil), valueOf(c.After, c.AfterUnknown)
	if e.Before, err = msgpack.Marshal(before, before.Type()); err != nil {
		return err
	}
	e.After, err = msgpack.Marshal(after, after.Type())
	return err
}

// markedPlaces returns where a structure of flags has true. The elements of a list share the list's place.
func markedPlaces(names string, flags any) (out []string) {
	switch flags := flags.(type) {
	case bool:
		if flags {
			return []string{names}
		}
	case []any:
		for _, element := range flags {
			out = append(out, markedPlaces(names, element)...)
		}
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(flags)) {
			out = append(out, markedPlaces(strings.TrimPrefix(names+"."+name, "."), flags[name])...)
		}
	}
	return out
}
