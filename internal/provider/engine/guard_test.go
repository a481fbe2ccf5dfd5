package engine

import (
	"bytes"
	"maps"
	"slices"
	"sync"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// guardCore returns a core with the state for a case, before the resource is disturbed.
func guardCore(t *testing.T, tt guardCase) (*world, *core, string) {
	t.Helper()
	w, c, id := appliedWidget(t)
	if tt.imported {
		if tt.disturb != nil {
			tt.disturb(w, id)
		}
		c.lose(atA)
		c.importID(atA, id, nil).wantNone(t)
		if e := c.expectation(atA); e.Expectation != (markers.Expectation{}) || !c.attr(atA, attrBinding).IsNull() {
			t.Fatalf("an import believes something: %+v", e)
		}
	}
	w.forget()
	return w, c, id
}

func (tt guardCase) disturbLater(w *world, id string) {
	if tt.disturb != nil && !tt.imported {
		tt.disturb(w, id)
	}
}

// unchanged returns a check that a resource has not changed since this call.
func unchanged(w *world, id string) func(t *testing.T) {
	was := w.thing("widget", id)
	return func(t *testing.T) {
		t.Helper()
		w.wantNoWrites()
		if is := w.thing("widget", id); was != nil && (is == nil || !maps.Equal(is.tags, was.tags) || is.model != was.model) {
			t.Fatalf("the object was touched: %+v, was %+v", is, was)
		}
	}
}

// Every case, through the protocol. A rejected operation changes neither the resource nor the state.
func TestGuardTable(t *testing.T) {
	t.Parallel()
	for _, tt := range guardCases() {
		t.Run(tt.name, func(t *testing.T) {
			t.Run("read", tt.testRead)
			t.Run("plan", tt.testPlan)
			t.Run("update", tt.testUpdate)
			t.Run("delete", tt.testDelete)
			t.Run("import", tt.testImport)
		})
	}
}

func (tt guardCase) testRead(t *testing.T) {
	w, c, id := guardCore(t, tt)
	tt.disturbLater(w, id)
	same := unchanged(w, id)
	was := *c.current(atA)
	r := c.refreshOnly()
	same(t)
	if tt.readErr != nil {
		r.wantError(t, append(tt.readErr, atA)...)
		if is := c.current(atA); !is.value.Equal(was.value) || !bytes.Equal(is.private, was.private) {
			t.Error("the state was changed")
		}
		return
	}
	r.wantNone(t)
	if tt.removed {
		if c.entries[atA].current != nil {
			t.Error("it is still in the state")
		}
		return
	}
	if tt.readWarn != nil {
		r.wantWarning(t, tt.readWarn...)
	} else {
		r.wantQuiet(t)
	}
	// Read shows the live tags, but does not update the expected ones.
	if got := c.text(atA, attrEstate); got != tt.readEstate {
		t.Errorf("tofu_estate is %q, wanted %q", got, tt.readEstate)
	}
	if got := c.text(atA, attrAddress); got != tt.readAddress {
		t.Errorf("tofu_address is %q, wanted %q", got, tt.readAddress)
	}
	if is := c.current(atA); !bytes.Equal(is.private, was.private) || !c.attr(atA, attrBinding).Equal(attrsOf(was.value)[attrBinding]) {
		t.Error("the refresh changed what is believed")
	}
}

// The plan rejects whatever Update would.
func (tt guardCase) testPlan(t *testing.T) {
	w, c, id := guardCore(t, tt)
	tt.disturbLater(w, id)
	same := unchanged(w, id)
	c.config[atA]["label"] = "x"
	p := c.plan()
	same(t)
	switch {
	case tt.planErr != nil:
		p.wantError(t, append(tt.planErr, atA)...)
	case tt.readErr != nil:
		p.wantError(t, tt.readErr...)
	case tt.removed:
		p.wantNone(t)
		p.want(atA, creates)
	default:
		p.wantNone(t)
		p.want(atA, updates)
		c.apply(p).wantNone(t)
		c.wantOwn(atA, "widget", id)
		c.mustBeClean()
	}
}

func (tt guardCase) testUpdate(t *testing.T) {
	w, c, id := guardCore(t, tt)
	if tt.imported && tt.planErr != nil {
		return // the plan fails, and nothing can be changed after the import
	}
	before := ""
	if th := w.thing("widget", id); th != nil {
		before = th.tags["tofu-binding"]
	}
	c.config[atA]["label"] = "x"
	p := c.plan()
	p.want(atA, updates)
	tt.disturbLater(w, id)
	same := unchanged(w, id)
	was := *c.current(atA)
	r := c.apply(p)
	if tt.updateErr != nil {
		r.wantError(t, append(tt.updateErr, atA)...)
		same(t)
		if is := c.current(atA); !is.value.Equal(was.value) || !bytes.Equal(is.private, was.private) {
			t.Error("the state was changed")
		}
		return
	}
	r.wantNone(t)
	c.wantOwn(atA, "widget", id)
	if w.tag("widget", id, "tofu-estate") != testEstate || w.tag("widget", id, "tofu-address") != atA {
		t.Errorf("the marker was not written: %v", w.thing("widget", id).tags)
	}
	if now := w.tag("widget", id, "tofu-binding"); (now != before) != tt.fresh {
		t.Errorf("the binding was %q and is %q", before, now)
	}
	if !w.called("widget.Label", id) {
		t.Error("the change was not made")
	}
	c.mustBeClean()
}

// The resource is disturbed before the delete, or before its retry, since AWS may reject a delete for minutes. The
// delete of a tainted instance has no private state, and relies on the attributes.
func (tt guardCase) testDelete(t *testing.T) {
	if tt.noDelete {
		return
	}
	for _, when := range []string{"at first", "tainted", "at the second try"} {
		t.Run(when, func(t *testing.T) {
			w, c, id := guardCore(t, tt)
			if when == "tainted" {
				c.taint(atA)
			} else {
				c.remove(atA)
			}
			p := c.plan()
			var same func(*testing.T)
			happens := func() {
				tt.disturbLater(w, id)
				w.forget()
				same = unchanged(w, id)
			}
			if when != "at the second try" {
				happens()
			} else if w.on("widget.Delete", func(call) error {
				if same != nil {
					return nil
				}
				happens()
				return errBusy
			}); tt.imported {
				return // it is rejected before the first try
			}
			r := c.apply(p)
			switch {
			case tt.deleteErr != nil:
				r.wantError(t, append(tt.deleteErr, atA, id)...)
				same(t)
				if !c.hasInstance(atA) {
					t.Error("it was dropped from the state")
				}
			case tt.deleteWarn != nil:
				r.wantWarningOnly(t, append(tt.deleteWarn, atA, id)...)
				w.wantNever("widget.Delete")
				if when != "tainted" { // else the create that follows adopts it
					same(t)
					c.wantGone(atA)
				}
			case slices.Contains(w.ids("widget"), id):
				t.Errorf("it was not deleted: %v", r.list)
			case when != "tainted":
				r.wantQuiet(t)
				c.wantGone(atA)
			}
		})
	}
}

func (tt guardCase) testImport(t *testing.T) {
	if tt.noImport {
		return
	}
	w, c, id := appliedWidget(t)
	w.forget()
	if tt.disturb != nil {
		tt.disturb(w, id)
	}
	c.lose(atA)
	same := unchanged(w, id)
	r := c.importID(atA, id, nil)
	same(t)
	if tt.importErr != nil {
		r.wantError(t, append(tt.importErr, id)...)
		c.wantGone(atA)
		return
	}
	r.wantNone(t)
	if e := c.expectation(atA); e.Expectation != (markers.Expectation{}) || !c.attr(atA, attrBinding).IsNull() {
		t.Errorf("an import believes something: %+v", e)
	}
}

// A refresh does not legitimize a manual swap of two resources' tags, because the expected ones are in private state.
func TestRefreshDoesNotAcceptSwappedTags(t *testing.T) {
	t.Parallel()
	w, c, a := appliedWidget(t)
	c.set(atB, conf{"size": 1})
	c.mustApply()
	b := c.id(atB)
	tagsA, tagsB := w.thing("widget", a).tags, w.thing("widget", b).tags
	w.retag("widget", a, tagsB)
	w.retag("widget", b, tagsA)
	c.refreshOnly().wantNone(t)
	w.forget()
	c.refresh = false
	r := c.destroy()
	r.wantError(t, "Resource tagged with another address", atA, a)
	r.wantError(t, "Resource tagged with another address", atB, b)
	w.wantNoWrites()
	w.wantIDs("widget", a, b)
}

// Every operation rejects private state from a newer version.
func TestNewerPrivateState(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	c.remove(atA)
	deletion := c.plan()
	c.set(atA, conf{"size": 1, "label": "x"})
	change := c.plan()
	newer := `{"v":2,"estate":"prod","address":"estate_widget.a"}`
	c.setPrivate(atA, newer)
	same := unchanged(w, id)
	c.refreshOnly().wantError(t, "Unreadable state", "newer version", atA)
	c.refresh = false
	c.plan().wantError(t, "Unreadable state", "newer version", atA)
	private := c.current(atA).private
	for _, p := range []*plan{change, deletion} {
		p.entries[atA].current.private, p.changes[atA].private = private, private
		c.apply(p).wantError(t, "Unreadable state", "newer version", atA)
	}
	same(t)
	c.setPrivate(atA, `{"v":1,"estate":"prod","address":"estate_widget.a","binding":"`+w.tag("widget", id, "tofu-binding")+`","account":"`+testAccount+`","more":{"than":"we know"}}`)
	c.refresh = true
	c.mustApply()
	if !w.called("widget.Label", id) {
		t.Error("an unknown field of our own version was not ignored")
	}
	c.setPrivate(atA, `{"v":"one"}`)
	c.refreshOnly().wantError(t, "Unreadable state", atA)
}

// The same applies to an untaggable resource whose parent has moved to another estate meanwhile.
func TestEachTryOfADeleteIsGuarded(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := jointType(w)
	d.IsRetryable = isBusy
	c := newCore(t, w, Of(d))
	w.addGadget("g", nil)
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "P"})
	c.mustApply()
	c.remove(atJ)
	p := c.plan()
	w.on("joint.Delete", func(call) error {
		w.retag("gadget", "g", map[string]string{"tofu-estate": "dev"})
		return nil
	})
	w.fail("joint.Delete", 1, errBusy)
	c.apply(p).wantError(t, "Parent of another estate", `"dev"`)
	w.wantIDs("joint", "g:j")
	if w.count("joint.Delete") != 1 || !c.hasInstance(atJ) {
		t.Errorf("calls: %v", w.writes())
	}
}

// Someone deletes a named resource and creates another with that name. The state does not own the new one, whatever its
// tags are.
func TestNamedResourceRecreatedByAnother(t *testing.T) {
	t.Parallel()
	for name, tags := range map[string]func(old map[string]string) map[string]string{
		"unmarked":             func(map[string]string) map[string]string { return map[string]string{"owner": "team-b"} },
		"with the same tags":   func(old map[string]string) map[string]string { return old },
		"with our address":     func(map[string]string) map[string]string { return marked(atG, "") },
		"with another address": func(map[string]string) map[string]string { return marked("estate_gadget.z", otherBinding) },
	} {
		for how, bring := range map[string]func(c *core){
			"created": func(c *core) { c.mustApply() },
			"adopted": func(c *core) { c.mustApply(); c.lose(atG); c.mustApply() },
			"changed": func(c *core) {
				c.mustApply()
				e := c.expectation(atG) // as written by a version that did not record the creation time
				c.setPrivate(atG, `{"v":1,"estate":"prod","address":"`+atG+`","binding":"`+e.Binding+`","account":"`+testAccount+`"}`)
				c.config[atG]["purpose"] = "both"
				c.mustApply()
			},
		} {
			t.Run(name+", "+how, func(t *testing.T) {
				w, c := gadgets(t, conf{"name": "g", "purpose": "ours"})
				bring(c)
				c.mustBeClean()
				c.remove(atG)
				deletion := c.plan()
				c.set(atG, conf{"name": "g", "purpose": "new"})
				change := c.plan()
				old := w.thing("gadget", "g")
				w.erase("gadget", "g")
				w.addGadget("g", tags(old.tags))
				now := w.thing("gadget", "g")
				w.forget()

				c.apply(change).wantError(t, "Resource recreated outside this state", atG, "tofu state rm '"+atG+"'")
				c.apply(deletion).wantError(t, "Resource recreated outside this state", atG)
				c.plan().wantError(t, "Resource recreated outside this state", atG)
				c.config[atG]["path"] = "/new/" // a replacement would delete it
				c.plan().wantError(t, "Resource recreated outside this state", atG)
				w.wantNoWrites()
				if is := w.thing("gadget", "g"); is == nil || is.model != now.model || !c.hasInstance(atG) {
					t.Errorf("it was touched: %+v", is)
				}
			})
		}
	}
}

func TestDeleteDoesNotWaitForASuccessorWithItsName(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(gadgetType(w)))
	c.set(atG, conf{"name": "g"})
	c.mustApply()
	c.remove(atG)
	var once sync.Once
	w.on("*", func(next call) error {
		if next.op != "gadget.Delete" && w.called("gadget.Delete", "g") {
			once.Do(func() { w.addGadget("g", marked("estate_gadget.z", otherBinding)) })
		}
		return nil
	})
	c.mustApply()
	w.wantIDs("gadget", "g")
	if w.count("gadget.Delete") != 1 || c.hasInstance(atG) {
		t.Errorf("calls: %v", w.writes())
	}
}
