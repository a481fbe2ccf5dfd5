package engine

import (
	"fmt"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// addMember adds a widget that is tagged as a member of estate_widget.pool.
func (w *world) addMember(index int, slot string) string {
	return w.addWidget(1, tagsWith(marked(member(index), ""), markers.SlotKey, slot))
}

// poolByTag returns the IDs of the resources that are tagged as the first members of the pool.
func (w *world) poolByTag(size int) []string {
	out := make([]string, size)
	for _, id := range w.ids("widget") {
		if a, _ := markers.Decode(w.tag("widget", id, markers.AddressKeys[0])); a.Index.Number < uint64(size) {
			out[a.Index.Number] += id
		}
	}
	return out
}

func TestSlotsBindAndAddressesFollow(t *testing.T) {
	t.Parallel()
	type tagged struct {
		index int
		slot  string
	}
	for name, test := range map[string]struct {
		live []tagged
		// want has the position in live for each index, or -1 for a new resource.
		want []int
	}{
		"a hole":               {[]tagged{{0, "0"}, {2, "2"}}, []int{0, 1}},
		"a hole, and growth":   {[]tagged{{0, "0"}, {2, "2"}}, []int{0, 1, -1}},
		"swapped addresses":    {[]tagged{{1, "0"}, {0, "1"}}, []int{0, 1}},
		"slots as numbers":     {[]tagged{{0, "10"}, {1, "9"}}, []int{1, 0}},
		"a surplus":            {[]tagged{{1, "1"}, {2, "2"}, {3, "3"}}, []int{0, 1}},
		"a surplus in range":   {[]tagged{{0, "1"}, {2, "3"}, {1, "4"}}, []int{0, 1}},
		"a slot is held twice": {[]tagged{{1, "0"}, {0, "0"}}, []int{1, 0}},
	} {
		for _, written := range []bool{true, false} {
			t.Run(fmt.Sprint(name, " ", written), func(t *testing.T) {
				w, c := widgets(t, nil)
				var ids []string
				for _, l := range test.live {
					ids = append(ids, w.addMember(l.index, l.slot))
				}
				block := c.setPool(len(test.want), written)
				c.backwards = true
				c.applyFiles(block)
				for index, id := range w.poolByTag(len(test.want)) {
					if n := test.want[index]; slices.Index(ids, id) != n || w.thing("widget", id) == nil {
						t.Errorf("index %d has %q, want number %d of %v", index, id, n, ids)
					}
				}
				c.wantSettled(block)
			})
		}
	}
}

func TestAddressesBindMembersThatArePicked(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	first, last := w.addMember(0, "0"), w.addMember(2, "2")
	c.applyFiles(c.setPool(3, true) + `output "last" { value = estate_widget.pool[2].id }`)
	if c.id(member(0)) != first || c.id(member(2)) != last {
		t.Errorf("the pool is %v", w.poolByTag(3))
	}
}

func TestDeletedMemberIsReplacedByASpareOne(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	block := c.setPool(2, true)
	c.applyFiles(block)
	spare := w.addMember(2, "2")
	w.erase("widget", c.id(member(0)))
	if c.applyFiles(block); c.id(member(0)) != spare {
		t.Errorf("the pool is %v, and %s is left out", w.poolByTag(2), spare)
	}
}

func TestPoolKeepsDistinctTagsInAnyOrder(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	c.backwards = true // so that the instance [2] is tagged as [0]
	c.applyFiles(c.setPool(3, false))
	c.wantAddressTag(t, member(2), member(0))
	c.wantSettled(c.setPool(3, false))

	c.backwards = false
	w.erase("widget", c.id(member(0)))
	for _, size := range []int{2, 4, 1} {
		c.applyFiles(c.setPool(size, false))
		if got := slices.Sorted(slices.Values(w.poolByTag(size))); !slices.Equal(got, slices.Sorted(slices.Values(w.ids("widget")))) {
			t.Fatalf("with the count %d, the tags name %q of %v", size, got, w.ids("widget"))
		}
		c.wantSettled(c.setPool(size, false))
	}
}
