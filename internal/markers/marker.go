package markers

import (
	"fmt"
	"maps"
	"slices"
	"unicode/utf8"
)

// Marker is the content of the ownership tags of one resource.
type Marker struct {
	Estate  string
	Address Address
	Slot    *uint32 // only with count; nil omits the tag
	Binding string  // empty omits the tag
	Pending string  // empty omits the tag
}

// Tags validates the marker against the specification, and returns the tags to write.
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
	for _, tag := range []struct{ key, value string }{{BindingKey, m.Binding}, {PendingKey, m.Pending}} {
		if tag.value == "" {
			continue
		}
		if err := checkValue(tag.value); err != nil {
			return nil, fmt.Errorf("%s: %w", tag.key, err)
		}
		tags[tag.key] = tag.value
	}
	return tags, nil
}

// checkValue rejects a string that is not a valid AWS tag value.
func checkValue(value string) error {
	if n := utf8.RuneCountInString(value); n > MaxValue {
		return fmt.Errorf("the value is %d characters long; the limit of a tag is %d", n, MaxValue)
	}
	for _, r := range value {
		if !validInTag(r) {
			return fmt.Errorf("the value contains %q, which a tag cannot store", r)
		}
	}
	return nil
}

// Diff returns the changes that turn the observed tags into exactly this marker: the tags to set, and the surplus reserved
// keys to remove, sorted and spelled as on the resource. An invalid marker results in no changes.
//
// A caller that needs two API calls must remove first, so that the tags in between cannot be read as a third address.
func (m Marker) Diff(observed map[string]string, foldCase bool) (set Tags, remove []string) {
	want, err := m.Tags()
	if err != nil {
		return nil, nil
	}
	differs := map[string]bool{} // has an element for each wanted key that is present
	for key, value := range observed {
		k, ok := markerKey(key, foldCase)
		if wanted, isWanted := want[k]; isWanted {
			differs[k] = differs[k] || value != wanted
		} else if ok {
			remove = append(remove, key)
		}
	}
	set = maps.Clone(want)
	maps.DeleteFunc(set, func(k, _ string) bool {
		changed, present := differs[k]
		return present && !changed
	})
	shorter := slices.ContainsFunc(remove, func(key string) bool {
		k, _ := markerKey(key, foldCase)
		return slices.Contains(AddressKeys[1:], k)
	})
	if shorter { // removing only the later parts could leave a first part that is another valid address
		for key := range observed {
			if k, _ := markerKey(key, foldCase); k == AddressKeys[0] {
				remove, set[k] = append(remove, key), want[k]
			}
		}
	}
	slices.Sort(remove)
	return set, remove
}
