package engine

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
)

// exclusiveGadgets configures a widget that is applied first, and a gadget whose create rejects a name in use.
func exclusiveGadgets(t *testing.T) (*world, *core) {
	w := newWorld(t)
	d := gadgetType(w)
	d.Exclusive = true
	c := newCore(t, w, Of(widgetType(w)), Of(d), Of(jointType(w)))
	c.set(atA, conf{"size": 1})
	c.set(atG, conf{"name": "g"})
	c.order = []string{atA, atG, atJ}
	return w, c
}

// planWithNotes plans for an apply in the same command.
func (c *core) planWithNotes() *plan {
	c.provider.Location.Memory = handoff.NewLocalMemory(c.t.TempDir())
	p := c.plan()
	c.provider.Location.Memory = c.provider.Location.Memory.Fork()
	c.world.forget()
	return p
}

func TestApplyRepeatsNoLookup(t *testing.T) {
	t.Parallel()
	w, c := exclusiveGadgets(t)
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "p"})
	c.apply(c.planWithNotes()).wantNone(t)
	// Both are read back. The joint's create would overwrite, so it is also read before.
	if gadgets, joints := w.count("gadget.Get"), w.count("joint.Get"); gadgets != 1 || joints != 2 {
		t.Errorf("%d reads of the gadget and %d of the joint, want 1 and 2", gadgets, joints)
	}
}

func TestChildOfAnAbsentParentIsNotRead(t *testing.T) {
	t.Parallel()
	w, c := exclusiveGadgets(t)
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "p"})
	c.plan().wantNone(t)
	w.wantNever("joint.Get")

	w.addGadget("g", marked(atG, aBinding))
	w.addJoint("g", "j", "p")
	c.plan().wantText(atJ, "id", "g:j")
}

func TestNameTakenAfterThePlan(t *testing.T) {
	t.Parallel()
	t.Run("by this instance", func(t *testing.T) {
		w, c := exclusiveGadgets(t)
		p := c.planWithNotes()
		w.addGadget("g", marked(atG, aBinding))
		c.apply(p).wantWarning(t, "adopt")
		c.wantOwn(atG, "gadget", "g")
	})
	t.Run("by another estate", func(t *testing.T) {
		w, c := exclusiveGadgets(t)
		c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "p"})
		p := c.planWithNotes()
		w.addGadget("g", map[string]string{"tofu-estate": "dev", "tofu-address": atG})
		c.apply(p).wantError(t, atG, `"dev"`)
		w.wantNever("joint.Create")
		if tags := w.thing("gadget", "g").tags; len(tags) != 2 || tags["tofu-estate"] != "dev" {
			t.Errorf("its tags are now %v", tags)
		}
	})
	t.Run("by another policy", func(t *testing.T) {
		w, c := exclusiveGadgets(t)
		c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "p"})
		p := c.planWithNotes()
		w.addJoint("g", "j", "theirs")
		c.apply(p).wantError(t, "theirs")
		w.wantNever("joint.Create")
	})
}

// An apply must plan the same ID again, whether or not the notes have reached it.
func TestAdoptionsWithoutThePlansNotes(t *testing.T) {
	t.Parallel()
	for _, lost := range []bool{false, true} {
		w, c := exclusiveGadgets(t)
		w.addGadget("g", marked(atG, aBinding))
		p := c.planWithNotes()
		if lost {
			c.provider.Location.Memory = handoff.NewLocalMemory(t.TempDir())
		}
		c.apply(p).wantNone(t)
		w.wantNever("gadget.Create")
		c.wantOwn(atG, "gadget", "g")
	}
}
