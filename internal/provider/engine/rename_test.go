package engine

import (
	"errors"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// A block is renamed without `moved`, so one instance is removed and another is created.
func TestRenameWithoutMoved(t *testing.T) {
	t.Parallel()
	for _, order := range [][]string{{atA, atB}, {atB, atA}} {
		for _, readsFirst := range []bool{false, true} {
			rename := func(t *testing.T, arguments conf) (*world, *core, string) {
				w, c, id := appliedWidget(t)
				c.remove(atA)
				c.set(atB, arguments)
				c.order, c.readsFirst = order, readsFirst
				return w, c, id
			}
			t.Run("the address text is kept, first "+order[0], func(t *testing.T) {
				w, c, id := rename(t, conf{"size": 1, "tofu_address": atA})
				c.plan().wantError(t, "Resource removed and adopted in one plan", id, "moved {", "from = ", "to   = ")
				w.wantNoWrites()
			})
			t.Run("the address follows, first "+order[0], func(t *testing.T) {
				w, c, id := rename(t, conf{"size": 1})
				p := c.plan()
				p.wantQuiet(t)
				p.want(atA, destroys)
				p.want(atB, creates)
				c.apply(p).wantQuiet(t)
				if !w.called("widget.Delete", id) || w.count("widget.Create") != 1 {
					t.Fatalf("calls: %v", w.writes())
				}
				w.wantIDs("widget", c.id(atB))
				c.mustBeClean()
			})
			t.Run("said by moved, first "+order[0], func(t *testing.T) {
				w, c, id := appliedWidget(t)
				c.rename(atA, atB)
				c.order, c.readsFirst = order, readsFirst
				p := c.plan()
				p.wantQuiet(t)
				p.want(atB, updates)
				c.apply(p).wantQuiet(t)
				if got := w.writes(); !slices.Equal(got, []string{"tags.Write"}) {
					t.Fatalf("calls: %v", got)
				}
				if w.tag("widget", id, "tofu-address") != atB {
					t.Errorf("the address is %s", w.tag("widget", id, "tofu-address"))
				}
				c.wantOwn(atB, "widget", id)
				c.mustBeClean()
			})
		}
	}
}

// Two instances swap their addresses. Each resource is identified by its ID and binding.
func TestSwapOfAddresses(t *testing.T) {
	t.Parallel()
	for _, order := range [][]string{{atA, atB}, {atB, atA}} {
		w, c, a := appliedWidget(t)
		c.set(atB, conf{"size": 1})
		c.mustApply()
		b := c.id(atB)
		w.forget()
		c.config[atA]["tofu_address"], c.config[atB]["tofu_address"] = atB, atA
		// Until the other instance is read, nothing shows that its resource is in the state.
		c.order = order
		c.plan().wantError(t, "Address in use", order[0], "temporary one")
		c.readsFirst = true
		p := c.plan()
		p.wantNone(t)
		c.apply(p).wantNone(t)
		if got := w.writes(); !slices.Equal(got, []string{"tags.Write", "tags.Write"}) {
			t.Fatalf("calls: %v", got)
		}
		if w.tag("widget", a, "tofu-address") != atB || w.tag("widget", b, "tofu-address") != atA {
			t.Error("the addresses were not swapped")
		}
		c.wantOwn(atA, "widget", a)
		c.wantOwn(atB, "widget", b)
		c.mustBeClean()
	}
}

// A rename to the address of a resource outside the state would leave two resources with that address.
func TestRenameOntoALiveAddress(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	other := w.addWidget(1, marked(atB, aBinding))
	c.rename(atA, atB)
	c.plan().wantError(t, "Address in use", id, other, atB)
	w.wantNoWrites()
	w.setState("widget", other, Gone, "")
	c.mustApply()
	c.wantOwn(atB, "widget", id)
}

// One address on two instances is an error at plan; x[2] and x["2"] share one tag value.
func TestDuplicateAddresses(t *testing.T) {
	t.Parallel()
	for name, two := range map[string][2]conf{
		"the same text":  {{"size": 1, "tofu_address": atA}, {"size": 1, "tofu_address": atA}},
		"key and index":  {{"size": 1, "tofu_address": atA, "tofu_key": "2"}, {"size": 1, "tofu_address": `estate_widget.a["2"]`}},
		"index and key":  {{"size": 1, "tofu_address": `estate_widget.a["2"]`}, {"size": 1, "tofu_address": "estate_widget.a[2]"}},
		"index and text": {{"size": 1, "tofu_address": atA, "tofu_key": "2"}, {"size": 1, "tofu_address": "estate_widget.a[2]"}},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := widgets(t, nil)
			c.set("estate_widget.p", two[0])
			c.set("estate_widget.q", two[1])
			c.plan().wantError(t, "Duplicate address", "estate_widget.a", "tofu_key")
			w.wantNoWrites()
		})
	}
	_, c := widgets(t, nil)
	for _, a := range []string{"estate_widget.a[2]", `estate_widget.a["x"]`, `module.m["k"].estate_widget.a[2]`, "estate_widget.a2"} {
		c.set(a, conf{"size": 1})
	}
	c.mustApply()
	c.mustBeClean()
}

// Create catches what validation and plan missed: in one run, an address gets one resource, and a resource is adopted
// for one address.
func TestClaimsInCreate(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	s := c.start(true)
	c.provider.OnExisting = ownership.ExistingCreate
	create := func(address string, arguments conf) *messages {
		t.Helper()
		m, null := &messages{}, s.null(c.typeOf(address))
		c.set(address, arguments)
		p, failed := s.planCall(m, address, null, nil, nil)
		if failed {
			return m
		}
		resp := sure(s.server.ApplyResourceChange(t.Context(), &tfprotov6.ApplyResourceChangeRequest{
			TypeName: c.typeOf(address), PriorState: c.dynamic(null), PlannedState: c.dynamic(p.value),
			Config: c.dynamic(s.configOf(address)), PlannedPrivate: p.private, PlannedIdentity: p.identity,
		}))
		m.take(address, resp.Diagnostics)
		return m
	}
	create(atA, conf{"size": 1, "tofu_address": atA}).wantNone(t)
	create(atB, conf{"size": 1, "tofu_address": atA}).wantError(t, "Duplicate address", "another instance of this run", atA, "Nothing was created")
	if len(w.ids("widget")) != 1 || w.count("tags.Write") > 0 {
		t.Errorf("calls: %v", w.writes())
	}

	w, c = gadgets(t, nil)
	s = c.start(true)
	w.addGadget("g", nil)
	arguments := conf{"name": "g", "adopt_unmarked": true}
	w.on("tags.Write", func(call) error { // the second does its lookup before the first has tagged the resource
		w.calm()
		create("estate_gadget.h", arguments).wantError(t, "One resource matches two instances", atG)
		return nil
	})
	create(atG, arguments).wantNone(t)
}

// The response of a rename is lost after AWS wrote the tags. The refresh then matches the configuration, and only
// private state has the old address. Without an update to repair that, every destroy would be rejected.
func TestInterruptedRename(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	c.rename(atA, atB)
	c.config[atB]["tofu_address"] = atB
	w.drop("tags.Write", 1, errors.New("the connection broke"))
	c.apply(c.plan()).wantError(t, "the connection broke")
	w.calm()
	if e := c.expectation(atB); e.Address != atA {
		t.Fatalf("private state expects %s: the test does not reach its case", e.Address)
	}
	c.plan().want(atB, updates)
	c.mustApply()
	if e := c.expectation(atB); e.Address != atB {
		t.Errorf("private state expects %s still", e.Address)
	}
	c.mustBeClean()
	c.destroy().wantNone(t)
	if !w.called("widget.Delete", id) {
		t.Error("it was not deleted")
	}
}
