package markers

import (
	"crypto/rand"
	"strings"
	"time"

	"github.com/oklog/ulid/v2"
)

// NewBinding returns a new binding: a lower-case ULID (the current time and 80 random bits), then "@" and the location of
// the state that will manage the resource. An empty location is omitted, and so is the "@".
func NewBinding(location string) string {
	b := strings.ToLower(ulid.MustNew(ulid.Now(), rand.Reader).String()) // the system's random source does not fail
	if location == "" {
		return b
	}
	return b + locationSeparator + location
}

const locationSeparator = "@"

// BindingLocation returns the state location in a binding, or "" if it has none.
func BindingLocation(binding string) string {
	_, location, _ := strings.Cut(binding, locationSeparator)
	return location
}

// SameBinding reports whether two bindings are equal apart from their state locations.
func SameBinding(a, b string) bool {
	a, _, _ = strings.Cut(a, locationSeparator)
	b, _, _ = strings.Cut(b, locationSeparator)
	return a == b
}

// BindingTime returns when a binding was created, to the millisecond. It returns false for a value that contains no time,
// which is still a valid binding.
func BindingTime(binding string) (time.Time, bool) {
	text, _, _ := strings.Cut(binding, locationSeparator)
	id, err := ulid.ParseStrict(text)
	if err != nil {
		return time.Time{}, false
	}
	return id.Timestamp().UTC(), true
}

// takeoverSuffix replaces the last 30 of a binding's 80 random bits. The result is still a valid ULID.
const takeoverSuffix = "next00"

// NewTakeover returns a new binding for a resource that had another one. A state without a binding of its own can
// distinguish it from the first binding, which the mark command writes without changing the state.
func NewTakeover(location string) string {
	binding := NewBinding(location)
	id, _, _ := strings.Cut(binding, locationSeparator)
	return id[:len(id)-len(takeoverSuffix)] + takeoverSuffix + binding[len(id):]
}

// IsTakeover reports whether a binding was created by NewTakeover.
func IsTakeover(binding string) bool {
	id, _, _ := strings.Cut(binding, locationSeparator)
	return strings.HasSuffix(id, takeoverSuffix)
}
