package backend

import "reflect"

// CountDiffering counts the managed objects in which a state differs from the stored one: those that only one of the two has, and those
// with other attributes.
func (s *Stored) CountDiffering(state []byte) (n int) {
	stored := AttributesOf(s.pulled)
	for name, attributes := range AttributesOf(state) {
		if found, isStored := stored[name]; !isStored || !reflect.DeepEqual(found, attributes) {
			n++
		}
		delete(stored, name)
	}
	return n + len(stored)
}
