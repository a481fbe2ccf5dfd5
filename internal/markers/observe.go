package markers

import (
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"
)

// Status is the condition of a resource's ownership tags, regardless of who reads them.
type Status int

// The conditions of ownership tags.
const (
	StatusUntagged  Status = iota // no estate, and so no owner
	StatusTagged                  // an estate and a well-formed address
	StatusMalformed               // an estate and a missing or malformed address, or a key in two spellings
)

// String returns the status as provider functions and data sources report it.
func (s Status) String() string { return [...]string{"unmarked", "marked", "malformed"}[s] }

// Observed is the decoded ownership tags of a resource.
type Observed struct {
	Status  Status
	Estate  string
	Value   string  // the joined, escaped address; empty if the parts cannot be joined
	Address Address // the decoded Value, for lists and diagnostics
	Decoded bool    // whether Address is set
	Slot    *uint32
	Binding string
	Pending string

	// Provider functions and data sources return these two as values, so their wording must not change.
	Problem     string // why Status is StatusMalformed
	SlotProblem string // why the slot tag is invalid; the slot is then unknown, and Status is not affected
}

// Observe decodes the tags of a resource. It accepts any tags, and needs neither the estate nor the type. A malformed
// result with a Value may still match an address in the oldest escaping: see Classify.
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
	case o.Estate == "" && c.duplicate == "":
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

// errNoAddress is returned by join if the first part is missing or empty, and no other follows.
var errNoAddress = errors.New("tofu-address is missing or empty")

// Split splits an escaped address into the values of AddressKeys, of up to MaxValue characters each. It is stricter than
// the reference implementation, which truncates: a value that does not fit is an error.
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

// markerTags are the ownership tags of a resource, by the canonical spelling of their keys.
type markerTags struct {
	values    map[string]string
	duplicate string // a key that appears in two spellings; neither value is kept
}

func collect(tags map[string]string, foldCase bool) markerTags {
	c := markerTags{values: map[string]string{}}
	seen := map[string]bool{}
	for key, value := range tags {
		k, ok := markerKey(key, foldCase)
		if !ok {
			continue
		}
		if seen[k] {
			delete(c.values, k)
			if c.duplicate == "" || k < c.duplicate {
				c.duplicate = k
			}
			continue
		}
		seen[k] = true
		c.values[k] = value
	}
	return c
}

// join concatenates the address tags, without escaping them. It fails for a missing or empty address, and for a gap
// between the parts. It is stricter than the reference implementation: every part but the last must be full, because a
// short one means that the later parts are damaged or left over from another address.
func (c markerTags) join() (string, error) {
	if c.duplicate != "" {
		return "", fmt.Errorf("there are two tags whose keys differ from %s in case only", c.duplicate)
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
			return "", fmt.Errorf("%s holds %d characters while %s follows; a part that another follows holds %d",
				key, n, AddressKeys[last], MaxValue)
		}
		text += part
	}
	if text == "" {
		return "", errNoAddress
	}
	return text, nil
}
