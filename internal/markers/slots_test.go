package markers

import (
	"strings"
	"testing"
)

func TestAssignSlot(t *testing.T) {
	for _, c := range []struct {
		index   uint64
		members []SlotMember
		want    string
	}{
		{0, nil, "0"},
		{3, nil, "3"},
		{MaxSlot, nil, "4294967295"},
		{MaxSlot + 1, nil, "above the highest slot"},
		{1, []SlotMember{{0, 0}, {2, 2}}, "1"},
		{1, []SlotMember{{0, 1}}, "2"},         // taken
		{1, []SlotMember{{0, 5}}, "6"},         // a lower index has a higher slot
		{2, []SlotMember{{3, 0}}, "1"},         // a higher index has a lower slot: already out of order
		{1, []SlotMember{{1, 1}}, "2"},         // a predecessor at this index has it
		{1, []SlotMember{{0, 0}, {1, 7}}, "1"}, // a predecessor has another one
		{0, []SlotMember{{1, 1}, {2, 2}}, "0"}, // freed, and used again
		{0, []SlotMember{{1, 0}, {2, 4}}, "5"}, // after a hole was bound by rank
		{1, []SlotMember{{0, MaxSlot}}, "no slot is left"},
	} {
		slot, err := AssignSlot(c.index, c.members)
		got := FormatSlot(slot)
		if err != nil {
			got = err.Error()
		}
		if got != c.want && (err == nil || !strings.Contains(got, c.want)) {
			t.Errorf("AssignSlot(%d, %v) = %s, want %s", c.index, c.members, got, c.want)
		}
	}
}
