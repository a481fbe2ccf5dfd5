package markers

import (
	"iter"
	"maps"
)

// Match says how an observed value fits an address.
type Match int

// The ways in which a value fits an address. All but Current are reported, and rewritten at the next apply.
const (
	NoMatch     Match = iota
	Current           // today's escaping
	Older             // one of the two older escapings
	OtherPrefix       // any escaping of the address with aws_T for estate_T, or the reverse
)

// Matches says whether a joined address tag belongs to an address, given as text. It escapes the address and
// compares, and never decodes and guesses.
func Matches(observed, addressText string) Match {
	value := Escape(observed)
	if value != "" && value == Escape(addressText) {
		return Current
	}
	return spellings(addressText)[value]
}

// Spellings returns each Observed.Value that matches an address, for a lookup in an index.
func Spellings(a Address) iter.Seq[string] { return maps.Keys(spellings(a.String())) }

// spellings are the values by which a tag may say an address. An older escaping counts only when the value is
// not today's escaping of some other address. Stricter: the aws_ and estate_ spelling of a type are one.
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
	add(text, Current, Older) // the last word, also where no prefix was swapped
	delete(all, "")
	return all
}
