package markers

import (
	"iter"
	"maps"
)

// Match is the result of comparing a tag value with an address.
type Match int

// The kinds of match. Older and OtherPrefix are reported, and rewritten at the next apply.
const (
	NoMatch     Match = iota
	Current           // the current escaping
	Older             // one of the two older escapings
	OtherPrefix       // any escaping of the address with aws_T for estate_T, or the reverse
)

// Matches compares the joined address tags with the text of an address. It escapes the address instead of decoding the
// tags, because decoding would have to guess.
func Matches(observed, addressText string) Match {
	value := Escape(observed)
	if value != "" && value == Escape(addressText) {
		return Current
	}
	return spellings(addressText)[value]
}

// Spellings returns each Observed.Value that matches an address, for a lookup in an index.
func Spellings(a Address) iter.Seq[string] { return maps.Keys(spellings(a.String())) }

// spellings returns the tag values that represent an address. An older escaping is included only if it is not the current
// escaping of another address. Unlike in the reference implementation, aws_T and estate_T are one type.
func spellings(text string) map[string]Match {
	all := map[string]Match{}
	add := func(text string, current, older Match) {
		for _, value := range []string{escapeOldest(text), escapeOlder(text)} {
			if !Canonical(value) {
				all[value] = older
			}
		}
		all[Escape(text)] = current
	}
	if a, err := Parse(text); err == nil {
		a.Type = swapPrefix(a.Type)
		add(a.String(), OtherPrefix, OtherPrefix)
	}
	add(text, Current, Older) // added last, so that it wins if the type has no prefix to swap
	delete(all, "")
	return all
}
