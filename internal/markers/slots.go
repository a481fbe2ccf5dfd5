package markers

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
)

// errSlotsUsedUp is returned for a block that has used every slot.
var errSlotsUsedUp = fmt.Errorf("no slot is left: the next one would be above %d", uint32(MaxSlot))

// ParseSlot parses the value of tofu-slot.
func ParseSlot(s string) (uint32, error) {
	n, ok := decimal(s)
	if !ok || n > MaxSlot {
		return 0, fmt.Errorf("the slot %q is not a decimal number without leading zeros, at most %d", s, uint32(MaxSlot))
	}
	return uint32(n), nil
}

// FormatSlot returns the value of tofu-slot.
func FormatSlot(slot uint32) string { return strconv.FormatUint(uint64(slot), 10) }

// SlotMember is an instance of a block with count whose slot is known: its resource exists, or is being created and has
// reserved the slot.
type SlotMember struct {
	Index uint64
	Slot  uint32
}

// AssignSlot returns the slot for a new instance. That is its index if the slots then stay in the order of the indexes,
// and otherwise one above the highest slot. No slot is assigned twice, even if the resource that has it is being replaced
// at the same index. AssignSlot fails beyond MaxSlot.
func AssignSlot(index uint64, members []SlotMember) (uint32, error) {
	if index > MaxSlot {
		return 0, fmt.Errorf("the index %d is above the highest slot, %d", index, uint32(MaxSlot))
	}
	ordered := true
	next := uint64(0)
	for _, m := range members {
		next = max(next, uint64(m.Slot)+1)
		slot := uint64(m.Slot)
		if slot == index || m.Index < index && slot > index || m.Index > index && slot < index {
			ordered = false
		}
	}
	switch {
	case ordered:
		return uint32(index), nil
	case next > MaxSlot:
		return 0, errSlotsUsedUp
	}
	return uint32(next), nil
}

// BindSlots returns the index for each of the resources with these slots: the lowest slot gets the lowest index that is not
// fixed, and so on. ok is false if a slot is missing or held twice, so that the slots give no order.
func BindSlots(slots []*uint32, isFixed func(index uint64) bool) (indexes []uint64, ok bool) {
	holders := map[uint32]int{}
	for n, slot := range slots {
		if slot != nil {
			holders[*slot] = n
		}
	}
	if len(holders) < len(slots) {
		return nil, false
	}
	indexes = make([]uint64, len(slots))
	var next uint64
	for _, slot := range slices.Sorted(maps.Keys(holders)) {
		for isFixed(next) {
			next++
		}
		indexes[holders[slot]] = next
		next++
	}
	return indexes, true
}
