package fakeaws

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"
)

// This file connects a Account to its lag.

func lagKey(typeName, id string) string { return typeName + " " + id }

// LagKey identifies the resource in Account.Lag.
func (r *Resource) LagKey() string { return lagKey(r.TypeName, r.ID()) }

// delay records what a write replaces, and returns the function that ends the write. hashicorp/aws waits until its own
// writes show, except for those of tags.
func (f *Account) delay(w Write) (end func()) {
	r := w.Resource
	var previous *Resource
	if w.Action != "create" {
		previous = new(*r)
		previous.Attributes, previous.Tags = maps.Clone(r.Attributes), maps.Clone(r.Tags)
	}
	f.Lag.Wrote(r.LagKey(), previous)
	return func() {
		for w.Action != "tag" && f.Lag.Read(r.LagKey(), r) != r {
			continue
		}
	}
}

// shown returns what a read finds.
func (f *Account) shown(typeName string, state cty.Value) *Resource {
	return f.Lag.Read(lagKey(typeName, StringOf(state, idAttribute(typeName))), f.lookUp(typeName, state))
}

// applied returns a resource with the tags that the read at the end of an apply finds.
func (f *Account) applied(r *Resource) *Resource {
	out := *r
	out.Tags = cmp.Or(f.Lag.Read(r.LagKey(), r), r).Tags
	if f.AfterApply != nil {
		f.AfterApply()
	}
	return &out
}

// listed returns what a service's own listing finds.
func (f *Account) listed() (all []*Resource) {
	for _, r := range f.Resources {
		all = append(all, f.Lag.Listed(r.LagKey(), r))
	}
	return slices.DeleteFunc(all, func(r *Resource) bool { return r == nil })
}
