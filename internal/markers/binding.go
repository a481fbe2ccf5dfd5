package markers

import "strings"

// takeoverSuffix replaces the last 30 of a binding's 80 random bits. The result is still a valid ULID.
const takeoverSuffix = "next00"

// NewTakeover returns a new binding for a resource that had another one. A state without a binding of its own can
// distinguish it from the first binding, which the mark command writes without changing the state.
func NewTakeover(place string) string {
	binding := NewBinding(place)
	id, _, _ := strings.Cut(binding, placeSign)
	return id[:len(id)-len(takeoverSuffix)] + takeoverSuffix + binding[len(id):]
}

// IsTakeover reports whether NewTakeover made a binding.
func IsTakeover(binding string) bool {
	id, _, _ := strings.Cut(binding, placeSign)
	return strings.HasSuffix(id, takeoverSuffix)
}
