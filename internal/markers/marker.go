package markers

import (
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/oklog/ulid/v2"
)

// Marker is what the tags of one object say, or are to say.
type Marker struct {
	Estate  string
	Address Address
	Slot    *uint32 // of a count member; nil writes none
	Binding string  // empty writes none
	Pending string  // empty writes none
}

// Tags returns the tags to write. Everything that the contract demands of a writer is checked first; the
// error says what is wrong.
func (m Marker) Tags() (Tags, error) {
	if err := CheckEstate(m.Estate); err != nil {
		return nil, err
	}
	text := m.Address.String()
	if _, err := Parse(text); err != nil {
		return nil, err
	}
	parts, err := Split(Escape(text))
	if err != nil {
		return nil, err
	}
	tags := Tags{EstateKey: m.Estate}
	for i, part := range parts {
		tags[AddressKeys[i]] = part
	}
	if m.Slot != nil {
		if !m.Address.Slotted() {
			return nil, fmt.Errorf("%s is no count member, so it has no slot", text)
		}
		tags[SlotKey] = FormatSlot(*m.Slot)
	}
	for _, word := range []struct{ key, value string }{{BindingKey, m.Binding}, {PendingKey, m.Pending}} {
		if word.value == "" {
			continue
		}
		if err := checkValue(word.value); err != nil {
			return nil, fmt.Errorf("%s: %w", word.key, err)
		}
		tags[word.key] = word.value
	}
	return tags, nil
}

// checkValue refuses what no AWS tag value can hold.
func checkValue(value string) error {
	if n := utf8.RuneCountInString(value); n > MaxValue {
		return fmt.Errorf("the value is %d characters long; a tag holds %d", n, MaxValue)
	}
	for _, r := range value {
		if !inTag(r) {
			return fmt.Errorf("the value holds %q, which a tag cannot", r)
		}
	}
	return nil
}

// Diff returns what turns the observed tags into exactly this marker: the tags to set, and the surplus marker
// keys to remove, as the object spells them, sorted. Where a service folds case, a key that differs only in
// case is the same key. A marker whose Tags errs changes nothing. Where set and remove both touch the
// address, a Tagger that needs two calls removes first, so that no state in between reads as a third address.
func (m Marker) Diff(observed map[string]string, foldCase bool) (set Tags, remove []string) {
	want, err := m.Tags()
	if err != nil {
		return nil, nil
	}
	differs := map[string]bool{} // of the keys that are there
	for key, value := range observed {
		k, ok := markerKey(key, foldCase)
		if wanted, wants := want[k]; wants {
			differs[k] = differs[k] || value != wanted
		} else if ok {
			remove = append(remove, key)
		}
	}
	set = maps.Clone(want)
	maps.DeleteFunc(set, func(k, _ string) bool {
		is, there := differs[k]
		return there && !is
	})
	shorter := slices.ContainsFunc(remove, func(key string) bool {
		k, _ := markerKey(key, foldCase)
		return slices.Contains(AddressKeys[1:], k)
	})
	if shorter { // the parts that a removal alone would leave may be a third address
		for key := range observed {
			if k, _ := markerKey(key, foldCase); k == AddressKeys[0] {
				remove, set[k] = append(remove, key), want[k]
			}
		}
	}
	slices.Sort(remove)
	return set, remove
}

// NewBinding returns a fresh binding: a lower-case ULID, which is the present time and 80 random bits, and behind an @ the place where the state
// lives that is to hold the object; empty leaves it out.
func NewBinding(place string) string {
	b := strings.ToLower(ulid.MustNew(ulid.Now(), rand.Reader).String()) // the system's random source does not fail
	if place == "" {
		return b
	}
	return b + placeSign + place
}

const placeSign = "@"

// BindingLocation is where the state lives that bound an object; empty where the binding does not say so.
func BindingLocation(binding string) string {
	_, place, _ := strings.Cut(binding, placeSign)
	return place
}

// SameBinding reports whether two bindings are equal apart from their state locations.
func SameBinding(a, b string) bool {
	a, _, _ = strings.Cut(a, placeSign)
	b, _, _ = strings.Cut(b, placeSign)
	return a == b
}

// BindingTime returns when a binding was made, to the millisecond; false for a text that holds no time, which is a binding all the same.
func BindingTime(binding string) (time.Time, bool) {
	text, _, _ := strings.Cut(binding, placeSign)
	id, err := ulid.ParseStrict(text)
	if err != nil {
		return time.Time{}, false
	}
	return id.Timestamp().UTC(), true
}
