package engine

import (
	"testing"
)

// The provider dies before or during the last steps. An adoption runs them, but only if the resource has tofu-pending.
func TestCrashBeforeFinish(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		op    string
		runs  int
		state bool
	}{
		"before the step": {op: "group.Get", runs: 1}, "at the step": {op: "group.Finish", runs: 2}, "before the sign is taken off": {op: "tags.Write", runs: 2},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := groupCore(t, conf{"size": 1})
			p := c.plan()
			w.deny("group.Find") // it is read back by its id
			w.fail(tt.op, 1, errBroken)
			c.killed[atGroup] = true
			c.apply(p)
			c.killed = map[string]bool{}
			w.calm()
			id := w.ids("group")[0]
			if w.tag("group", id, "tofu-pending") == "" {
				t.Fatal("the crash did not happen")
			}
			c.mustApply()
			w.wantIDs("group", id)
			c.wantOwn(atGroup, "group", id)
			if w.count("group.Finish") != tt.runs || w.tag("group", id, "tofu-pending") != "" {
				t.Errorf("calls: %v, tags: %v", w.writes(), w.thing("group", id).tags)
			}
			c.mustBeClean()
		})
	}
}

// An adoption does not repeat those steps for a finished resource.
func TestAdoptionDoesNotFinishWhatIsFinished(t *testing.T) {
	t.Parallel()
	w, c := groupCore(t, conf{"size": 1})
	c.mustApply()
	id := c.id(atGroup)
	c.lose(atGroup)
	w.forget()
	c.mustApply()
	w.wantNever("group.Finish")
	c.wantOwn(atGroup, "group", id)
	if w.tag("group", id, "tofu-pending") != "" {
		t.Error("an adoption says that steps are left")
	}
	// An update runs them if tofu-pending is set, as after an interrupted create and untaint.
	w.retag("group", id, tagsWith(w.thing("group", id).tags, "tofu-pending", "create"))
	c.plan().wantWarningOnly(t, "Creation not finished", atGroup, "tofu-pending", "such as a tag, and apply")
	c.config[atGroup]["tags"] = conf{"Name": "f"}
	p := c.plan()
	w.fail("group.Finish", 1, denied("Finish"))
	c.apply(p).wantError(t, "AWS call failed", id, "test:Finish")
	if w.tag("group", id, "tofu-pending") == "" || c.current(atGroup).tainted {
		t.Error("the sign is gone")
	}
	w.forget()
	c.config[atGroup]["tags"] = conf{"Name": "ff"}
	c.mustApply()
	if w.count("group.Finish") != 1 || w.tag("group", id, "tofu-pending") != "" {
		t.Errorf("calls: %v, tags: %v", w.writes(), w.thing("group", id).tags)
	}
	c.mustBeClean()
}
