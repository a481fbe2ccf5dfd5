package retag

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// withSlot returns the ownership tags of an instance such as "a[0]", with a slot unless that is "".
func (f *fixture) withSlot(name, slot string) values {
	address, err := markers.Parse(f.name + "." + name)
	if err != nil {
		f.t.Fatal(err)
	}
	tags := merged(f.owner("shop u@here"), values{markers.AddressKeys[0]: address.Escaped()})
	if slot != "" {
		tags[markers.SlotKey] = slot
	}
	return tags
}

func TestSlots(t *testing.T) {
	type member struct{ taggedAs, slot string } // zero if it has no tags
	for name, c := range map[string]struct {
		members        [2]member
		results, slots string
	}{
		"new":                    {[2]member{}, "changed changed", "0,1"},
		"index is taken":         {[2]member{{"a[0]", "1"}, {}}, "same changed", "1,2"},
		"renamed, slot is free":  {[2]member{{"a[0]", "0"}, {"old[4]", "7"}}, "same changed", "0,7"},
		"renamed, slot is taken": {[2]member{{"old[0]", "5"}, {"a[1]", "5"}}, "changed same", "0,5"},
		"only a slot is missing": {[2]member{{"a[0]", ""}, {"a[1]", ""}}, "same same", ","},
	} {
		t.Run(name, func(t *testing.T) {
			forEachAPI(t, func(t *testing.T, f *fixture) {
				for i, m := range c.members {
					var tags values
					if m.taggedAs != "" {
						tags = f.withSlot(m.taggedAs, m.slot)
					}
					f.add([]string{"a[0]", "a[1]"}[i], tags)
				}
				var slots []string
				for _, r := range f.run(Request{}, c.results) {
					slots = append(slots, f.Tags(r.ARN)[markers.SlotKey])
				}
				if got := strings.Join(slots, ","); got != c.slots {
					t.Errorf("got the slots %s, want %s", got, c.slots)
				}
			})
		})
	}
}

func TestNoSlotIsAssignedWhileAMemberIsUnread(t *testing.T) {
	f := newFixture(t, roles)
	f.Fail = denyReads(f.add("a[0]", f.withSlot("a[0]", "1")))
	second := f.add("a[1]", nil, binding("u@here"))
	f.run(Request{}, "failed changed")
	f.wantTags(second, f.withSlot("a[1]", ""))
}
