package engine

import (
	"errors"
	"testing"
)

func generatedPolicy(content string) conf { return conf{"gadget": "g", "policy": content} }

// withGeneratedPolicy returns an applied parent with one child that has a generated name.
func withGeneratedPolicy(t *testing.T) (*world, *core) {
	w := newWorld(t)
	c := newCore(t, w, Of(gadgetType(w)), Of(jointType(w)))
	c.set(atG, conf{"name": "g"})
	c.set(atJ, generatedPolicy("first"))
	c.mustApply()
	w.forget()
	return w, c
}

func TestChangedChildWithGeneratedNameIsNotDuplicated(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*world, *core, string){
		"whole state lost": func(_ *world, c *core, _ string) { c.lose(atG); c.beginCommand() },
		"child alone lost": func(_ *world, c *core, _ string) { c.beginCommand() },
		"state unreadable": func(_ *world, c *core, _ string) { c.lose(atG); c.beginCommand().err = errors.New("locked") },
		"listing lags": func(w *world, c *core, id string) {
			c.beginCommand()
			w.edit("joint", id, func(th *thing) { th.hidden = 1 })
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := withGeneratedPolicy(t)
			id := c.id(atJ)
			c.lose(atJ)
			c.set(atJ, generatedPolicy("second"))
			prepare(w, c, id)
			c.plan().wantError(t, "Recovery stopped", "tofu import ADDRESS "+id)

			c.importID(atJ, id, nil).wantNone(t)
			c.mustApply()
			w.wantIDs("joint", id)
		})
	}
}

func TestNewChildrenWithGeneratedNamesAreCreated(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*core){
		"state intact":     func(c *core) { c.beginCommand() },
		"state unreadable": func(c *core) { c.beginCommand().err = errors.New("locked") },
		"declared new after a lost state": func(c *core) {
			clear(c.entries)
			c.beginCommand()
			c.config[atK]["on_existing"], c.config["estate_joint.a"]["on_existing"] = "create", "create"
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := withGeneratedPolicy(t)
			w.addJoint("g", "terraform-20260101000000000000000001", "of another tool")
			c.set("estate_joint.a", generatedPolicy("second"))
			c.set(atK, generatedPolicy("third"))
			prepare(c)
			c.mustApply()
			all := w.ids("joint")
			if len(all) != 4 {
				t.Fatalf("got %q, want four", all)
			}

			clear(c.entries)
			delete(c.config[atK], "on_existing")
			delete(c.config["estate_joint.a"], "on_existing")
			c.beginCommand()
			c.mustApply()
			w.wantIDs("joint", all...)
		})
	}
}
