package engine

import (
	"context"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

// lagging does the work of a call. Under a lag, a write records what it replaced, and a read sees what the lag serves.
func (w *world) lagging(c call, work func() error) error {
	if w.lag == nil {
		return work()
	}
	current := w.things
	if c.isWrite() {
		before := map[string]*thing{}
		for key, th := range current {
			before[key] = new(*th)
		}
		err := work()
		for key := range mergedKeys(before, current) {
			if was, is := before[key], current[key]; was == nil || is == nil || was.model != is.model || !maps.Equal(was.tags, is.tags) {
				w.lag.Wrote(key, was)
				w.ever[key] = true
			}
		}
		return err
	}
	w.things = map[string]*thing{}
	defer func() { w.things = current }()
	for key := range mergedKeys(w.ever, current) {
		serve := w.lag.Listed
		// Find is the read of a new resource by its address.
		if strings.HasSuffix(key, " "+c.id) && c.id != "" || strings.HasSuffix(c.op, ".Find") {
			serve = w.lag.Read
		}
		if th := serve(key, current[key]); th != nil {
			w.things[key] = th
		}
	}
	return work()
}

func mergedKeys[A, B any](a map[string]A, b map[string]B) map[string]bool {
	out := map[string]bool{}
	for key := range a {
		out[key] = true
	}
	for key := range b {
		out[key] = true
	}
	return out
}

// confirmsTags reports whether a call is the read that waits for a tag write to show.
func confirmsTags(calls []call, i int) bool {
	return i > 0 && calls[i-1].op == "tags.Write" && strings.HasSuffix(calls[i].op, ".Get")
}

// withClock runs a test with an applied widget, in which pauses have their real length and take no real time.
func withClock(t *testing.T, test func(t *testing.T, w *world, c *core, id string)) {
	synctest.Test(t, func(t *testing.T) {
		w, c, id := appliedWidget(t)
		c.pace = 1
		time.Sleep(time.Second)
		test(t, w, c, id)
	})
}

// showTags makes the next n reads and listings of a widget return other tags.
func (w *world) showTags(id string, n int, tags map[string]string) {
	var current map[string]string
	w.on("*", func(c call) error {
		if n > 0 && !c.isWrite() {
			n--
			w.edit("widget", id, func(th *thing) { current, th.tags = th.tags, tags })
		}
		return nil
	})
	w.then("*", func(call) error {
		if current != nil {
			w.edit("widget", id, func(th *thing) { th.tags, current = current, nil })
		}
		return nil
	})
}

func TestBindingThatNeverShowsDeletesNothing(t *testing.T) {
	withClock(t, func(t *testing.T, w *world, c *core, id string) {
		old := w.thing("widget", id).tags
		c.taint(atA)
		c.cbd[atA] = true
		w.showTags(id, 1000, old)
		c.mustApply().wantWarning(t, "NOT destroyed")
		w.wantIDs("widget", id)
	})
}

func TestFailedReadAfterATagWriteFailsNothing(t *testing.T) {
	w, c, id := adoptable(t)
	w.then("tags.Write", func(call) error {
		w.fail("widget.Get", 1, errBroken)
		return nil
	})
	c.mustApply()
	c.wantOwn(atA, "widget", id)
}

// The deposed instance is destroyed by another provider configuration of the command, or by a later command.
func TestStaleReadInAnotherProcessDeletesNothing(t *testing.T) {
	for _, later := range []bool{false, true} {
		withClock(t, func(t *testing.T, w *world, c *core, id string) {
			old, deposed := w.thing("widget", id).tags, c.current(atA)
			c.provider.Location.Memory = handoff.NewLocalMemory(t.TempDir())
			c.force[atA], c.cbd[atA] = true, true
			c.mustApply()
			if c.provider.Location.Memory = c.provider.Location.Memory.Fork(); later {
				c.provider.Location.Memory = nil
				c.beginCommand()
			}
			w.showTags(id, 1000, old)
			r := &run{}
			c.start(true).remove(r, atA, deposed, deposed.private)
			r.wantWarning(t, "NOT destroyed")
			w.wantIDs("widget", id)
		})
	}
}

func TestEarlierBindingIsReadAgain(t *testing.T) {
	for _, refresh := range []bool{false, true} {
		withClock(t, func(t *testing.T, w *world, c *core, id string) {
			old := w.thing("widget", id).tags
			c.lose(atA)
			c.mustApply()
			c.refresh = refresh
			w.showTags(id, 2, old)
			if r := c.destroy(); len(r.list) > 0 {
				t.Errorf("the destroy reported %v", r.list)
			}
			w.wantIDs("widget")
		})
	}
}

func TestLaterWriteOfAnotherStateOutranksOurs(t *testing.T) {
	withClock(t, func(t *testing.T, w *world, c *core, id string) {
		c.lose(atA)
		c.provider.Location.Memory = handoff.NewLocalMemory(t.TempDir())
		c.mustApply()
		c.provider.Location.Memory = c.provider.Location.Memory.Fork()
		time.Sleep(time.Second)
		w.retag("widget", id, tagsWith(w.thing("widget", id).tags, markers.BindingKey, markers.NewBinding("")))
		c.destroy().wantWarning(t, "NOT destroyed")
		w.wantIDs("widget", id)
	})
}

func TestAddressFromBeforeAMoveIsNoConcurrentCreate(t *testing.T) {
	withClock(t, func(_ *testing.T, w *world, c *core, id string) {
		const moved = "estate_widget.old"
		old, arguments := w.thing("widget", id).tags, maps.Clone(c.config[atA])
		c.rename(atA, moved)
		c.config = map[string]conf{}
		c.set(moved, conf{"size": arguments["size"]})
		c.mustApply()
		c.set(atA, arguments)
		c.beginCommand()
		w.then("widget.Create", func(call) error {
			w.showTags(id, 1, old)
			return nil
		})
		c.mustApply()
		c.wantOwn(moved, "widget", id)
	})
}

func TestUpdateWaitsUntilItShows(t *testing.T) {
	withClock(t, func(t *testing.T, w *world, c *core, _ string) {
		w.lag = &conformance.Lag[*thing]{}
		c.config[atA]["label"] = "new"
		c.mustApply()
		if got := c.text(atA, "fingerprint"); got != "fp-new" {
			t.Errorf("the state has the fingerprint %q from before the update", got)
		}
	})
}

func TestNoReadWhileAChangePropagates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, polls := newWorld(t), 0
		d := jointType(w)
		d.Propagating = func(context.Context, *awsclient.Session, Key) (string, error) {
			if polls == 0 {
				return "", nil
			}
			polls--
			return "in progress", nil
		}
		for _, write := range []string{"joint.Create", "joint.Policy", "joint.Delete"} {
			w.then(write, func(call) error { polls = 3; return nil })
		}
		w.on("joint.Get", func(call) error {
			if polls > 0 {
				t.Error("a read was made during the change")
			}
			return nil
		})
		c := newCore(t, w, Of(d))
		c.pace = 1
		for _, policy := range []string{"first", "second"} {
			c.set("estate_joint.a", conf{"gadget": "g", "name": "n", "policy": policy})
			c.mustApply()
		}
		if c.destroy().wantNone(t); polls > 0 {
			t.Error("the destroy did not wait")
		}
	})
}
