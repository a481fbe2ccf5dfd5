package engine

import (
	"fmt"
	"maps"
	"slices"
	"testing"
)

func member(i int) string { return fmt.Sprintf("estate_widget.pool[%d]", i) }

// slotsOf returns the slots of the existing widgets by address tag.
func (w *world) slotsOf() map[string]string {
	out := map[string]string{}
	for _, id := range w.ids("widget") {
		out[w.tag("widget", id, "tofu-address")] += w.tag("widget", id, "tofu-slot")
	}
	return out
}

func (w *world) wantSlots(want map[string]string) {
	w.t.Helper()
	if got := w.slotsOf(); !maps.Equal(got, want) {
		w.t.Fatalf("slots: %v, wanted %v", got, want)
	}
}

func pool(t *testing.T, indexes ...int) (*world, *core) {
	w, c := widgets(t, nil)
	for _, i := range indexes {
		c.set(member(i), conf{"size": 1})
	}
	return w, c
}

// In any order of creates, even concurrent, each slot is assigned once. Slots follow the order of indexes if the first
// create leaves room.
func TestSlotsInEveryOrder(t *testing.T) {
	t.Parallel()
	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		w, c := pool(t, order...)
		c.order = nil
		for _, i := range order {
			c.order = append(c.order, member(i))
		}
		c.mustApply()
		w.wantSlots(map[string]string{"estate_widget.pool:0": "0", "estate_widget.pool:1": "1", "estate_widget.pool:2": "2"})
		c.mustBeClean()
	}
	w, c := pool(t, 0, 1, 2, 3, 4, 5, 6, 7)
	c.parallel = true
	c.mustApply()
	for i := range 8 {
		if got := w.slotsOf()[fmt.Sprintf("estate_widget.pool:%d", i)]; got != fmt.Sprint(i) {
			t.Errorf("slot of %d is %s", i, got)
		}
	}
	c.mustBeClean()
}

// count to for_each and back: the slot goes and comes with the address, in one tag write and no other call.
func TestCountToForEach(t *testing.T) {
	t.Parallel()
	w, c := pool(t, 0)
	c.mustApply()
	id := c.id(member(0))
	for _, step := range []struct{ to, tag, slot string }{
		{`estate_widget.pool["x"]`, "estate_widget.pool:x", ""},
		{"estate_widget.pool", "estate_widget.pool", ""},
		{"estate_widget.pool[3]", "estate_widget.pool:3", "3"},
		{"estate_widget.other[3]", "estate_widget.other:3", "3"},
		{"module.m[1].estate_widget.one", "module.m:1.estate_widget.one", ""},
	} {
		from := slices.Collect(maps.Keys(c.config))[0]
		c.rename(from, step.to)
		w.forget()
		c.mustApply()
		if got := w.writes(); !slices.Equal(got, []string{"tags.Write"}) {
			t.Fatalf("%s: calls %v", step.to, got)
		}
		if w.tag("widget", id, "tofu-address") != step.tag || w.tag("widget", id, "tofu-slot") != step.slot {
			t.Fatalf("%s: tags %v", step.to, w.thing("widget", id).tags)
		}
		if null := c.attr(step.to, attrSlot).IsNull(); null != (step.slot == "") {
			t.Errorf("%s: tofu_slot is %s", step.to, c.attr(step.to, attrSlot))
		}
		c.mustBeClean()
	}
}

// Two resources have one count instance's address. The slot decides between them.
func TestSlotBreaksATie(t *testing.T) {
	t.Parallel()
	w, c := pool(t, 1)
	w.addWidget(1, tagsWith(marked(member(1), aBinding), "tofu-slot", "5"))
	right := w.addWidget(1, tagsWith(marked(member(1), aBinding), "tofu-slot", "1"))
	c.mustApply()
	c.wantOwn(member(1), "widget", right)
	w.wantNever("widget.Create")

	w, c = pool(t, 1)
	a := w.addWidget(1, tagsWith(marked(member(1), aBinding), "tofu-slot", "1"))
	b := w.addWidget(1, tagsWith(marked(member(1), aBinding), "tofu-slot", "1"))
	c.plan().wantError(t, "Multiple resources with one address", a, b)
}

// An index that would be out of order as a slot gets the next free one. No slot is shared.
func TestSlotsOutOfOrder(t *testing.T) {
	t.Parallel()
	w, c := pool(t, 0, 1)
	w.addWidget(1, tagsWith(marked(member(2), aBinding), "tofu-slot", "0"))
	c.mustApply()
	w.wantSlots(map[string]string{"estate_widget.pool:0": "1", "estate_widget.pool:1": "2", "estate_widget.pool:2": "0"})

	// Deleted resources, and those of other blocks, estates or accounts, occupy no slot of this block.
	w, c = pool(t, 0)
	slot := func(tags map[string]string) map[string]string { return tagsWith(tags, "tofu-slot", "0") }
	w.addWidget(1, slot(marked("estate_widget.other[0]", aBinding)))
	w.addWidget(1, slot(marked("module.m[0].estate_widget.pool[1]", aBinding)))
	w.addWidget(1, slot(map[string]string{"tofu-estate": "dev", "tofu-address": "estate_widget.pool:1", "over-deliver": "1"}))
	w.setState("widget", w.addWidget(1, slot(marked(member(1), aBinding))), Gone, "")
	w.edit("widget", w.addWidget(1, slot(marked(member(1), aBinding))), func(th *thing) { th.owner = foreignAccountID })
	c.mustApply()
	if got := w.tag("widget", c.id(member(0)), "tofu-slot"); got != "0" {
		t.Errorf("the slot is %s", got)
	}
}
