package wrapper

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zclconf/go-cty/cty"
)

// This file connects a fakeAWS to its lag.

func lagKey(typeName, id string) string { return typeName + " " + id }

func (r *fakeResource) lagKey() string { return lagKey(r.typeName, r.id()) }

// delay records what a write replaces, and returns the function that ends the write. hashicorp/aws waits until its own
// writes show, except for those of tags.
func (f *fakeAWS) delay(w fakeWrite) (end func()) {
	r := w.resource
	var previous *fakeResource
	if w.action != "create" {
		previous = new(*r)
		previous.attributes, previous.tags = maps.Clone(r.attributes), maps.Clone(r.tags)
	}
	f.lag.Wrote(r.lagKey(), previous)
	return func() {
		for w.action != "tag" && f.lag.Read(r.lagKey(), r) != r {
			continue
		}
	}
}

// shown returns what a read finds.
func (f *fakeAWS) shown(typeName string, state cty.Value) *fakeResource {
	return f.lag.Read(lagKey(typeName, stringOf(state, idAttribute(typeName))), f.lookUp(typeName, state))
}

// applied returns a resource with the tags that the read at the end of an apply finds.
func (f *fakeAWS) applied(r *fakeResource) *fakeResource {
	out := *r
	out.tags = cmp.Or(f.lag.Read(r.lagKey(), r), r).tags
	if f.afterApply != nil {
		f.afterApply()
	}
	return &out
}

// listed returns what a service's own listing finds.
func (f *fakeAWS) listed() (all []*fakeResource) {
	for _, r := range f.resources {
		all = append(all, f.lag.Listed(r.lagKey(), r))
	}
	return slices.DeleteFunc(all, func(r *fakeResource) bool { return r == nil })
}
