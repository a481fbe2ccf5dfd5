package ownership

import (
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// AWS is eventually consistent: a read can return the tags from before a write, even after another read has returned
// the new ones. This file recognizes such reads for both providers.

// ShowLimit is how long a provider waits until a read shows what was written.
const ShowLimit = 30 * time.Second

// recentLimit is how long after it was written a binding may be missing from reads.
const recentLimit = 5 * time.Minute

// Notes are shared by the provider processes of one command. See handoff.Memory.
type Notes interface {
	Note(key, value string)
	Planned(key string) string
}

// Writes records the ownership tags that one command has written and replaced. It is safe for concurrent use. Callers
// choose the names of resources, which must be unique across accounts and regions.
type Writes struct {
	notes Notes
	mu    sync.Mutex
	local map[string]history
}

// history is the ownership tags of one resource.
type history struct {
	// Serial orders the versions that different processes have recorded.
	Serial   int
	Replaced []map[string]string
	Current  map[string]string
}

const writesNote = "tags written "

// NewWrites returns the record of a provider process.
func NewWrites(notes Notes) *Writes { return &Writes{notes: notes, local: map[string]history{}} }

// Record notes that the tags of a resource were changed from before to after.
func (w *Writes) Record(resource string, before, after map[string]string, foldCase bool) {
	w.change(resource, func(h *history) {
		h.Replaced, h.Current = append(slices.Clip(h.Replaced), ownershipTags(before, foldCase)), ownershipTags(after, foldCase)
	})
}

// Forget makes Correct accept every read again, because the resource was deleted or did not keep its tags.
func (w *Writes) Forget(resource string) {
	if _, replaced := w.latest(resource); replaced {
		w.change(resource, func(h *history) { h.Replaced, h.Current = nil, nil })
	}
}

// Current returns the ownership tags that this command last wrote on a resource, or nil.
func (w *Writes) Current(resource string) map[string]string {
	h, _ := w.latest(resource)
	return maps.Clone(h.Current)
}

// Correct reports whether a read returned ownership tags that this command has replaced, and then returns the tags with
// the written ones in their place. Any other ownership tags are somebody else's later write, and are returned as read.
func (w *Writes) Correct(resource string, read map[string]string, foldCase bool) (tags map[string]string, stale bool) {
	h, replaced := w.latest(resource)
	if !replaced {
		return read, false
	}
	seen, binding := ownershipTags(read, foldCase), bindingOf(read, foldCase)
	rebound := binding != "" && binding != bindingOf(h.Current, foldCase)
	if maps.Equal(seen, h.Current) || !slices.ContainsFunc(h.Replaced, func(old map[string]string) bool {
		return maps.Equal(seen, old) || rebound && binding == bindingOf(old, foldCase)
	}) {
		return read, false
	}
	tags = markers.Strip(read, foldCase)
	maps.Copy(tags, h.Current)
	return tags, true
}

func (w *Writes) latest(resource string) (h history, replaced bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	h = w.latestLocked(resource)
	return h, len(h.Replaced) > 0
}

func (w *Writes) latestLocked(resource string) history {
	own := w.local[resource]
	var other history
	if note := w.notes.Planned(writesNote + resource); note != "" && json.Unmarshal([]byte(note), &other) == nil && other.Serial > own.Serial {
		return other
	}
	return own
}

func (w *Writes) change(resource string, edit func(*history)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	h := w.latestLocked(resource)
	edit(&h)
	h.Serial++
	w.local[resource] = h
	w.notes.Note(writesNote+resource, string(marshal(h)))
}

func ownershipTags(tags map[string]string, foldCase bool) map[string]string {
	out := maps.Clone(tags)
	maps.DeleteFunc(out, func(key, _ string) bool { return !markers.IsKey(key, foldCase) })
	return out
}

func bindingOf(tags map[string]string, foldCase bool) string {
	return markers.Observe(tags, foldCase).Binding
}

// IsEarlier reports whether binding a was generated before binding b.
func IsEarlier(a, b string) bool {
	first, okFirst := markers.BindingTime(a)
	second, okSecond := markers.BindingTime(b)
	return okFirst && okSecond && first.Before(second)
}

// MayBeStale reports whether a read may be from before an earlier command wrote the binding that the state expects.
// Another state's adoption would have written a later binding.
func MayBeStale(live, expected string, now time.Time) bool {
	written, _ := markers.BindingTime(expected)
	return IsEarlier(live, expected) && now.Sub(written) < recentLimit
}
