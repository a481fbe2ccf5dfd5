package engine

import (
	"testing"
)

// With create_before_destroy, -replace or a taint makes core create first and then delete the old instance. The create
// adopts the same resource, and only its new binding keeps the delete from destroying it.
func TestOutdatedBindingDestroysNothing(t *testing.T) {
	t.Parallel()
	for name, ask := range map[string]func(*core){
		"-replace": func(c *core) { c.force[atA] = true },
		"taint":    func(c *core) { c.taint(atA) },
	} {
		t.Run(name, func(t *testing.T) {
			w, c, id := appliedWidget(t)
			was := w.tag("widget", id, "tofu-binding")
			c.cbd[atA] = true
			ask(c)
			p := c.plan()
			p.want(atA, replaces)
			p.wantUnknown(atA, "id", "arn")
			r := c.apply(p)
			r.wantWarningOnly(t, "Existing estate_widget will be adopted", id, "If you asked to replace it", `on_existing = "create"`)
			r.wantWarning(t, "NOT destroyed: "+atA+" ("+id+")", was, "only removed from this state")
			w.wantNever("widget.Delete")
			w.wantNever("widget.Create")
			w.wantIDs("widget", id)
			c.wantOwn(atA, "widget", id)
			if w.tag("widget", id, "tofu-binding") == was {
				t.Error("the binding is the old one")
			}
			if e := c.entries[atA]; len(e.deposed) > 0 {
				t.Error("the old object is still in the state")
			}
			c.force, c.cbd = map[string]bool{}, map[string]bool{}
			c.mustBeClean()
		})
	}
}

// A refresh in between must not copy the adopter's binding into the state, where the Delete of a tainted instance would
// take it for its own.
func TestRefreshBeforeADeleteWithoutPrivateState(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	w.retag("widget", id, tagsWith(w.thing("widget", id).tags, "tofu-binding", otherBinding))
	c.refreshOnly()
	c.taint(atA)
	r := c.apply(c.plan())
	r.wantNone(t)
	r.wantWarning(t, "NOT destroyed", otherBinding)
	w.wantNever("widget.Delete")
	w.wantIDs("widget", id)
}

// The ownership check reads AWS directly, so it sees what another instance of the run changed after the listing.
func TestGuardsReadPastTheIndex(t *testing.T) {
	t.Parallel()
	steal := func(w *world, id string) {
		w.then("widget.Create", func(call) error {
			w.edit("widget", id, func(th *thing) { th.tags = tagsWith(th.tags, "tofu-binding", otherBinding) })
			return nil
		})
	}
	t.Run("update", func(t *testing.T) {
		w, c, id := appliedWidget(t)
		c.set(atB, conf{"size": 1})
		c.config[atA]["label"] = "x"
		c.order = []string{atB, atA} // the create lists the type, and then a gets another binding
		p := c.plan()
		steal(w, id)
		c.apply(p).wantError(t, "Resource managed by another state", id)
		w.wantNever("widget.Label")
	})
	t.Run("delete", func(t *testing.T) {
		w, c, id := appliedWidget(t)
		c.set(atB, conf{"size": 1})
		c.remove(atA)
		c.order = []string{atB, atA}
		p := c.plan()
		steal(w, id)
		c.apply(p).wantWarning(t, "NOT destroyed", id)
		w.wantNever("widget.Delete")
	})
}
