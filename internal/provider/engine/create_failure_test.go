package engine

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// errLost is the error of a call without a response, which may have taken effect.
var errLost = fmt.Errorf("creating: %w", context.DeadlineExceeded)

// For a minute or two after a create, some calls find the resource and others do not. The provider waits, and taints
// nothing.
func TestNewResourceIsEventuallyConsistent(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		op    string
		times int
	}{"an update": {"widget.Late", 2}, "a read after it was shown": {"widget.Get", 1}} {
		runWithClock(t, name, func(t *testing.T) {
			w, c := widgets(t, nil)
			c.pace = 1e-2
			c.set(atA, conf{"size": 1, "late": true})
			p := c.plan()
			denied := 0
			w.on(tt.op, func(call) error {
				// It is found by its tags, and then not by its ID, after the update has succeeded.
				if denied < tt.times {
					denied++
					return ErrNotFound
				}
				return nil
			})
			c.apply(p).wantNone(t)
			if denied != tt.times || c.current(atA).tainted {
				t.Errorf("denied %d times, tainted %t", denied, c.current(atA).tainted)
			}
			w.wantIDs("widget", c.id(atA))
			c.wantOwn(atA, "widget", c.id(atA))
			if w.count("widget.Create") != 1 {
				t.Errorf("calls: %v", w.writes())
			}
			w.calm()
			c.mustBeClean()
		})
	}
	runWithClock(t, "for good", func(t *testing.T) {
		w, c := widgets(t, nil)
		c.pace = 3e-4
		c.set(atA, conf{"size": 1, "late": true})
		p := c.plan()
		w.fail("widget.Late", -1, ErrNotFound)
		c.apply(p).wantError(t, "Create not finished", "not in others", "tofu untaint")
		if w.count("widget.Late") < 2 || !c.current(atA).tainted {
			t.Errorf("calls: %v", w.writes())
		}
	})
}

// A create call without a token is not repeated if its response is lost. The resource is recognized by that call's
// binding, now or in the next apply.
func TestLostResponseWithoutAToken(t *testing.T) {
	t.Parallel()
	start := func(t *testing.T) (*world, *core, *plan) {
		w, c := widgets(t, nil)
		c.pace = 1e-2
		c.set(atA, conf{"size": 1, "late": true})
		// A resource with the same address and another binding is not from this call.
		w.addWidget(2, marked(atA, otherBinding))
		p := c.plan()
		w.forget()
		w.drop("widget.Create", 1, errLost)
		return w, c, p
	}
	runWithClock(t, "it shows", func(t *testing.T) {
		w, c, p := start(t)
		c.apply(p).wantNone(t)
		id := w.ids("widget")[1]
		c.wantOwn(atA, "widget", id)
		if w.count("widget.Create") != 1 || !w.called("widget.Late", id) || c.current(atA).tainted {
			t.Errorf("calls: %v", w.writes())
		}
		w.calm()
		p = c.plan()
		p.wantNone(t)
		p.want(atA, noop)
	})
	runWithClock(t, "it does not show", func(t *testing.T) {
		w, c, p := start(t)
		c.pace = 0
		w.calm()
		w.then("widget.Create", func(call) error {
			w.edit("widget", w.ids("widget")[1], func(th *thing) { th.hidden = 1 << 30 })
			return errLost
		})
		c.apply(p).wantError(t, "Create response lost", atA, "not retried", "tofu apply")
		c.wantGone(atA)
		if w.count("widget.Create") != 1 {
			t.Fatalf("calls: %v", w.writes())
		}
		w.calm()
		id := w.ids("widget")[1]
		w.edit("widget", id, func(th *thing) { th.hidden = 0 })
		c.plan().wantText(atA, "id", id)
		c.mustApply()
		c.wantOwn(atA, "widget", id)
		if w.count("widget.Create") != 1 {
			t.Errorf("calls: %v", w.writes())
		}
	})
	runWithClock(t, "the listing is denied", func(t *testing.T) {
		w, c, p := start(t)
		w.on("widget.Find", func(call) error { return denied("ListWidgets") })
		c.apply(p).wantError(t, "Create response lost", atA, "Missing permission: test:ListWidgets")
		c.wantGone(atA)
		w.calm()
		c.mustApply()
		c.wantOwn(atA, "widget", w.ids("widget")[1])
		if w.count("widget.Create") != 1 {
			t.Errorf("calls: %v", w.writes())
		}
	})
}

// The SDK must not retry a create call if neither a name nor a token prevents a duplicate.
func TestCreatesThatMayBeRepeated(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]bool{"without a token": false, "with a token": true, "by name": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			var asked []bool
			d, g := widgetType(w), gadgetType(w)
			d.TakesToken = name == "with a token"
			create, createNamed := d.Create, g.Create
			d.Create = func(ctx context.Context, s *awsclient.Session, plan *widget, tags markers.Tags, token Token) (Key, error) {
				asked = append(asked, awsclient.MayRepeat(ctx))
				return create(ctx, s, plan, tags, token)
			}
			g.Create = func(ctx context.Context, s *awsclient.Session, plan *gadget, tags markers.Tags, token Token) (Key, error) {
				asked = append(asked, awsclient.MayRepeat(ctx))
				return createNamed(ctx, s, plan, tags, token)
			}
			c := newCore(t, w, Of(d), Of(g))
			if name == "by name" {
				c.set(atG, conf{"name": "g"})
			} else {
				c.set(atA, conf{"size": 1})
			}
			c.mustApply()
			if len(asked) != 1 || asked[0] != want {
				t.Errorf("repeated: %v, want %v", asked, want)
			}
		})
	}
}

// A create that fails after its call is saved as tainted, with its ID and binding. `untaint` and apply complete it.
func TestFreshCreateFailingAtEachStep(t *testing.T) {
	t.Parallel()
	declare := func(t *testing.T) (*world, *core) {
		w, c := widgets(t, conf{"size": 1, "late": true, "tags": conf{"Name": "a"}})
		return w, c
	}
	w, c := declare(t)
	p := c.plan()
	w.forget()
	c.apply(p).wantNone(t)
	steps := slices.Clone(w.journal)
	after := slices.IndexFunc(steps, func(s call) bool { return s.op == "widget.Create" }) + 1
	if after == 0 || len(steps)-after < 3 {
		t.Fatalf("a create makes the calls %v", steps)
	}
	for at := range 2 * len(steps) {
		i, step, onwards := at/2, steps[at/2], at%2 == 1 // only that call fails, or all from that one on
		t.Run(fmt.Sprint(step.op, " ", onwards), func(t *testing.T) {
			w, c := declare(t)
			p := c.plan()
			n := 0
			w.on("*", func(call) error {
				if n++; n == i+1 || onwards && n > i {
					return denied(step.op)
				}
				return nil
			})
			r := c.apply(p)
			w.calm()
			if i < after {
				r.wantError(t, "AWS call failed", "AccessDenied", step.op)
				c.wantGone(atA)
				w.wantIDs("widget")
				return
			}
			id := c.id(atA)
			if step.op == "widget.Find" && !onwards { // it is read by its id then
				r.wantNone(t)
				c.wantOwn(atA, "widget", id)
				return
			}
			r.wantError(t, "Create not finished", "AccessDenied", "tofu untaint '"+atA+"'")
			if !c.current(atA).tainted {
				t.Fatal("it is not tainted")
			}
			w.wantIDs("widget", id)
			// Until the resource is read, nothing shows that it has the create call's tags.
			if got := strings.TrimPrefix(c.text(atA, attrBinding), unwritten); got != w.tag("widget", id, "tofu-binding") {
				t.Fatalf("the state says the binding %s", got)
			}
			c.untaint(atA)
			c.mustApply()
			w.wantIDs("widget", id)
			w.wantNever("widget.Delete")
			c.wantOwn(atA, "widget", id)
			c.mustBeClean()
		})
	}
}

// A create waits until AWS shows the resource. One that fails in AWS is tainted, and the next apply replaces it.
func TestFreshCreateWaits(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, conf{"size": 1})
	w.then("widget.Create", func(call) error {
		w.edit("widget", w.ids("widget")[0], func(th *thing) { th.hidden, th.pending = 3, 3 })
		return nil
	})
	c.mustApply()
	w.calm()
	c.mustBeClean()

	w, c = widgets(t, conf{"size": 1})
	w.then("widget.Create", func(call) error {
		w.setState("widget", w.ids("widget")[0], Failed, "no capacity")
		return nil
	})
	c.apply(c.plan()).wantError(t, "Create not finished", "no capacity")
	w.calm()
	first := c.id(atA)
	c.mustApply()
	if now := w.ids("widget"); len(now) != 1 || now[0] == first {
		t.Errorf("living: %v, the failed one was %s", now, first)
	}
	c.mustBeClean()
}

func TestChangedResourceIsNotDuplicatedFromAnEmptyState(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(widgetType(w)))
	c.set(atA, conf{"size": 2})
	c.mustApply()
	id := c.id(atA)
	c.lose(atA)
	c.set(atA, conf{"size": 1})
	c.beginCommand()
	c.plan().wantError(t, "Existing estate_widget differs", id)

	c.set(atA, conf{"size": 2})
	c.beginCommand()
	c.mustApply()
	w.wantIDs("widget", id)
}
