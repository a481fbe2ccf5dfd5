package engine

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/smithy-go"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// runWithClock runs a subtest in which time passes only while all goroutines wait.
func runWithClock(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}

// A missing parent is retried for minutes if this walk created it, and otherwise briefly, because its ID is probably
// wrong. The call's error can also set the limit.
func TestParentNotFoundIsRetried(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		errParent := &smithy.GenericAPIError{Code: "NoSuchParent", Message: "it does not exist"}
		start := func() (*world, *core) {
			w := newWorld(t)
			d := widgetType(w)
			d.IsParentNotFound = func(err error) bool { return hasCode(err, "NoSuchParent") }
			c := newCore(t, w, Of(d), Of(gadgetType(w)))
			c.pace = 1e-2
			c.set(atA, conf{"size": 1, "late": true, "label": "parent"})
			return w, c
		}
		w, c := start()
		c.set(atG, conf{"name": "parent"}) // it comes first
		w.fail("widget.Create", 5, errParent)
		w.fail("widget.Late", 5, errParent)
		c.mustApply()
		if made, late := w.count("widget.Create"), w.count("widget.Late"); made != 6 || late != 6 {
			t.Errorf("%d calls to create and %d to change, want 6 and 6", made, late)
		}

		w, c = start()
		w.fail("widget.Create", -1, errParent)
		c.apply(c.plan()).wantError(t, "AWS call failed", "error while creating", "NoSuchParent: it does not exist")
		if n := w.count("widget.Create"); n < 2 || n > 5 {
			t.Errorf("%d calls for a parent that does not exist", n)
		}

		w, c = start()
		w.fail("widget.Create", 5, RetryableError{Err: errBroken})
		w.fail("widget.Late", -1, RetryableError{Err: errParent, Within: time.Second})
		c.apply(c.plan()).wantError(t, "Create not finished", "NoSuchParent: it does not exist")
		if made, late := w.count("widget.Create"), w.count("widget.Late"); made != 6 || late < 2 || late > 4 {
			t.Errorf("%d calls for what passes, and %d for what did not within its time", made, late)
		}

		w, c = start()
		w.fail("widget.Create", -1, errBroken)
		c.apply(c.plan()).wantError(t, "AWS call failed", errBroken.Error())
		if n := w.count("widget.Create"); n != 1 {
			t.Errorf("another error was tried %d times", n)
		}
	})
}

// A resource that was pending for longer than settlingLimit survives a "not found" after that.
func TestNotFoundAfterALongCreate(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, c := widgets(t, nil)
		c.pace = 1e-3
		c.set(atA, conf{"size": 1, "late": true})
		begun := time.Now()
		w.then("widget.Create", func(call) error {
			w.edit("widget", w.ids("widget")[0], func(th *thing) { th.pending = 25 })
			return nil
		})
		w.fail("widget.Late", 1, ErrNotFound)
		c.mustApply()
		if took := time.Since(begun); took < c.last.pause(settlingLimit) {
			t.Errorf("it was pending for %s: the case is broken", took)
		}
	})
}

// A timeout limits all steps together, but interrupts no call. A slower call keeps its resource, which is read once
// more.
func TestTimeoutCoversAllSteps(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, c := widgets(t, nil)
		c.pace = 1e-3
		c.set(atA, conf{"size": 1, "timeouts": conf{"create": "50ms"}})
		w.then("widget.Create", func(call) error {
			w.edit("widget", w.ids("widget")[0], func(th *thing) { th.pending = 1000 })
			time.Sleep(60 * time.Millisecond)
			return nil
		})
		c.apply(c.plan()).wantError(t, "Create not finished", "not done after 50ms: still pending")
		if n := w.count("widget.Get"); c.id(atA) != w.ids("widget")[0] || n != 1 {
			t.Errorf("the state holds %q, after %d reads", c.id(atA), n)
		}
	})
}

// obstructed is an error that can look up its obstacles.
type obstructed struct {
	error
	by []Obstacle
}

func (o obstructed) Unwrap() error { return o.error }

func (o obstructed) Obstacles(context.Context) []Obstacle { return slices.Clone(o.by) }

// A transient obstacle is waited for. A permanent one soon ends the deletion, and is reported with its owner, as is any
// that remains at the timeout.
func TestObstacles(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, c, id := appliedWidget(t)
		c.pace = 1e-3
		passing := Obstacle{Kind: "network interface", ID: "net-1", Note: "of a service", Transient: true}
		staying := Obstacle{Kind: "subnet", ID: "subnet-1", Tags: map[string]string{"tofu-estate": "dev", "tofu-address": "estate_subnet.a"}}

		w.fail("widget.Delete", -1, obstructed{errBusy, []Obstacle{passing, staying}})
		c.destroy().wantError(t, "Resource in use", id, "DependencyViolation: it is in use", "network interface net-1 (of a service), without ownership tags",
			`subnet subnet-1: estate_subnet.a of the estate "dev"`, "tofu state rm '"+atA+"'")
		if n := w.count("widget.Delete"); n < 2 || n > 5 {
			t.Errorf("%d tries, with a subnet in the way", n)
		}

		w.calm()
		c.config[atA]["timeouts"] = conf{"delete": "100ms"}
		c.mustApply()
		w.fail("widget.Delete", -1, obstructed{errBusy, []Obstacle{passing}})
		c.destroy().wantError(t, "Resource in use", "net-1")

		w.calm()
		c.config[atA]["timeouts"] = conf{"delete": "1m"}
		c.mustApply()
		w.fail("widget.Delete", 8, obstructed{errBusy, []Obstacle{passing}})
		c.destroy().wantNone(t)
	})
}

// AWS reports that the range exists. If the type finds an overlapping resource, that is reported at once.
func TestRangeInUse(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := widgetType(w)
	d.IsAlreadyExists = alreadyExists
	d.FindConflict = func(context.Context, *awsclient.Session, *widget) (Key, error) {
		return nil, w.call("widget.Natural", testRegion, "", func() error { return nil })
	}
	c := newCore(t, w, Of(d))
	c.pace = 1e-3
	c.set(atA, conf{"size": 1})
	p := c.plan()
	w.forget()
	w.fail("widget.Create", -1, obstructed{errExists, []Obstacle{{Kind: "subnet", ID: "subnet-1", Note: "10.0.0.0/16"}}})
	c.apply(p).wantError(t, "Range in use", atA, "subnet subnet-1 (10.0.0.0/16), without ownership tags", "AlreadyExists")
	if n := w.count("widget.Natural"); n != 3 { // to plan again, before the call, and after it
		t.Errorf("asked %d times who has it", n)
	}
}
