package markers

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"
)

// Status says how far the marker on an object can be read, by itself.
type Status int

// The states of a marker.
const (
	StatusUntagged  Status = iota // no estate: nobody's
	StatusTagged                  // an estate and a well-formed address
	StatusMalformed               // an estate, and an address that is not; or a key in two spellings
)

// String is the word for it, as functions and data sources say it.
func (s Status) String() string { return [...]string{"unmarked", "marked", "malformed"}[s] }

// Observed is what the tags on an object say.
type Observed struct {
	Status  Status
	Estate  string
	Value   string  // the joined, escaped address; empty where the parts do not join
	Address Address // what Value decodes to, for lists and messages
	Decoded bool    // whether there is an Address
	Slot    *uint32
	Binding string
	Pending string

	Problem     string // why the marker is malformed
	SlotProblem string // why the slot tag is none; the marker is not malformed for that, the slot is just unknown
}

// Observe reads the tags of an object. It takes any tags, and needs to know neither estate nor type.
// A malformed marker with a Value may still be the oldest escaping of an address that is asked for: see Classify.
func Observe(tags map[string]string, foldCase bool) Observed {
	c := collect(tags, foldCase)
	o := Observed{Estate: c.values[EstateKey], Binding: c.values[BindingKey], Pending: c.values[PendingKey]}
	if text, ok := c.values[SlotKey]; ok {
		if slot, err := ParseSlot(text); err != nil {
			o.SlotProblem = err.Error()
		} else {
			o.Slot = &slot
		}
	}
	joined, err := c.join()
	if err == nil {
		o.Value = Escape(joined)
		o.Address, o.Decoded = Decode(o.Value)
	}
	switch {
	case o.Estate == "" && c.twice == "":
		o.Status = StatusUntagged
	case err != nil:
		o.Status, o.Problem = StatusMalformed, err.Error()
	case !WellFormed(o.Value):
		o.Status, o.Problem = StatusMalformed, fmt.Sprintf("the address %q is not well-formed", o.Value)
	default:
		o.Status = StatusTagged
	}
	return o
}

// errNoAddress is join's error where the first part is missing or empty and no other follows.
var errNoAddress = errors.New("tofu-address is missing or empty")

// Split cuts an escaped address into the values of AddressKeys, MaxValue characters each. Stricter than the
// reference, which cuts the excess off: a value that does not fit is an error that says its length.
func Split(value string) ([]string, error) {
	if value == "" {
		return nil, errNoAddress
	}
	if err := checkLength(value); err != nil {
		return nil, err
	}
	var parts []string
	for part := range slices.Chunk([]rune(value), MaxValue) {
		parts = append(parts, string(part))
	}
	return parts, nil
}

// collected are the marker tags of an object by the contract's spelling of their keys.
type collected struct {
	values map[string]string
	twice  string // a key that is there in two spellings, of which neither value is kept
}

func collect(tags map[string]string, foldCase bool) collected {
	c := collected{values: map[string]string{}}
	seen := map[string]bool{}
	for key, value := range tags {
		k, ok := markerKey(key, foldCase)
		if !ok {
			continue
		}
		if seen[k] {
			delete(c.values, k)
			if c.twice == "" || k < c.twice {
				c.twice = k
			}
			continue
		}
		seen[k] = true
		c.values[k] = value
	}
	return c
}

// join returns the text in the address tags, not escaped yet. The error names a missing or empty address, a
// gap between the parts, or, stricter than the reference, a part before the last one that is not full, which
// a lost or stale tail leaves behind.
func (c collected) join() (string, error) {
	if c.twice != "" {
		return "", fmt.Errorf("there are two tags whose keys differ from %s in case only", c.twice)
	}
	last := -1
	for i, key := range AddressKeys {
		if _, ok := c.values[key]; ok {
			last = i
		}
	}
	text := ""
	for i, key := range AddressKeys[:last+1] {
		part, ok := c.values[key]
		if !ok {
			return "", fmt.Errorf("%s is missing while %s is there", key, AddressKeys[last])
		}
		if n := utf8.RuneCountInString(part); i < last && n != MaxValue {
			return "", fmt.Errorf("%s holds %d characters while %s follows; a part that another follows holds %d", key, n, AddressKeys[last], MaxValue)
		}
		text += part
	}
	if text == "" {
		return "", errNoAddress
	}
	return text, nil
}
