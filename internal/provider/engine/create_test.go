package engine

import (
	"context"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Every outcome of a create, for a type that is found by its tags. found adds the existing resources, and returns the
// ID of the one to adopt, if any.
func TestCreateTableOfTypesFoundByTags(t *testing.T) {
	t.Parallel()
	ours := marked(atA, aBinding)
	overDelivered := func(tags map[string]string) map[string]string { return tagsWith(tags, "over-deliver", "yes") }
	for name, tt := range map[string]struct {
		kind  func(*world) ResourceType[widget]
		says  conf
		mode  ownership.OnExisting
		found func(w *world) string
		// refused is an error in both plan and apply. applyOnly is an error that only the apply reports.
		refused []string
		warned  []string
		never   []string
	}{
		"nothing":   {found: func(*world) string { return "" }},
		"candidate": {found: func(w *world) string { return w.addWidget(1, ours) }, warned: []string{"Existing estate_widget will be adopted", "is tagged with this address"}},
		"candidate with what an update changes": {
			says: conf{"label": "x"}, found: func(w *world) string { return w.addWidget(1, ours) }, warned: []string{"will be adopted"},
		},
		"candidate without binding":            {found: func(w *world) string { return w.addWidget(1, marked(atA, "")) }, warned: []string{"will be adopted"}},
		"candidate by hashicorp/aws's address": {found: func(w *world) string { return w.addWidget(1, marked("aws_widget.a", "")) }, refused: []string{"Resource managed as aws_widget", "moved {"}},
		"candidate beside predecessors": {
			found:  func(w *world) string { w.addWidget(2, ours); w.addWidget(3, ours); return w.addWidget(1, ours) },
			warned: []string{"will be adopted", "cannot be updated in place", "widget-1", "widget-2"},
		},
		"predecessor": {
			found: func(w *world) string { w.addWidget(2, ours); return "" },
			warned: []string{"Existing estate_widget differs", "widget-1", "size is 2, configured as 1", `on_existing = "create"`,
				`on_existing = "error"`, "change the configuration"},
		},
		"predecessor, on_existing error": {
			mode: ownership.ExistingError, found: func(w *world) string { w.addWidget(2, ours); return "" }, refused: []string{"Resource already exists", "widget-1", "TOFU_ON_EXISTING=adopt"},
		},
		"predecessor, on_existing create": {
			mode: ownership.ExistingCreate, found: func(w *world) string { w.addWidget(2, ours); return "" }, warned: []string{"Second estate_widget will be created", "widget-1"},
		},
		"candidate, on_existing error": {
			mode: ownership.ExistingError, found: func(w *world) string { w.addWidget(1, ours); return "" },
			refused: []string{"Resource already exists", "widget-1", `on_existing = "create"`},
		},
		"candidate, on_existing create": {
			mode: ownership.ExistingCreate, found: func(w *world) string { w.addWidget(1, ours); return "" }, warned: []string{"Second estate_widget will be created", "widget-1"},
		},
		"on_existing of the resource wins": {
			mode: ownership.ExistingError, says: conf{"on_existing": "adopt"}, found: func(w *world) string { return w.addWidget(1, ours) }, warned: []string{"will be adopted"},
		},
		"two candidates": {
			found:   func(w *world) string { w.addWidget(1, ours); w.addWidget(1, marked(atA, "")); return "" },
			refused: []string{"Multiple resources with one address", atA, "widget-1 in eu-west-1, created 2026-01-02 03:05:05 UTC", "widget-2", "CloudTrail"},
		},
		"failed": {
			found:   func(w *world) string { w.setState("widget", w.addWidget(1, ours), Failed, "no capacity"); return "" },
			refused: []string{"Existing resource has failed", "widget-1", "no capacity", `on_existing = "create"`},
		},
		"failed beside a candidate": {
			found: func(w *world) string {
				w.setState("widget", w.addWidget(1, ours), Failed, "no capacity")
				return w.addWidget(1, ours)
			},
			warned: []string{"will be adopted"},
		},
		"a unique range, ours and not listed yet": {
			kind: uniqueWidget, says: conf{"label": "x"},
			found: func(w *world) string {
				id := w.addLabelled(1, ours)
				w.edit("widget", id, func(th *thing) { th.hidden = 1 })
				return id
			},
			warned: []string{"will be adopted"},
		},
		"failed, on_existing create": {
			mode: ownership.ExistingCreate, found: func(w *world) string { w.setState("widget", w.addWidget(1, ours), Failed, "no capacity"); return "" },
		},
		"gone": {found: func(w *world) string { w.setState("widget", w.addWidget(1, ours), Gone, ""); return "" }},
		"pending": {found: func(w *world) string {
			id := w.addWidget(1, ours)
			w.edit("widget", id, func(th *thing) { th.pending = 3 })
			return id
		}, warned: []string{"will be adopted"}},
		"malformed alone": {
			found:   func(w *world) string { w.addWidget(1, marked("nonsense", aBinding)); return "" },
			refused: []string{"Existing resource has malformed ownership tags", "widget-1", "nonsense", "tofu-address = " + atA},
		},
		"malformed by its type": {
			found:   func(w *world) string { w.addWidget(1, marked("estate_lot.a", aBinding)); return "" },
			refused: []string{"Existing resource has malformed ownership tags", "estate_lot"},
		},
		"no address at all": {
			found: func(w *world) string { w.addWidget(1, marked("", aBinding)); return "" }, refused: []string{"Existing resource has malformed ownership tags"},
		},
		"malformed beside a candidate": {
			found:  func(w *world) string { w.addWidget(1, marked("nonsense", aBinding)); return w.addWidget(1, ours) },
			warned: []string{"will be adopted"},
		},
		"malformed beside a predecessor": {
			found:  func(w *world) string { w.addWidget(1, marked("nonsense", aBinding)); w.addWidget(2, ours); return "" },
			warned: []string{"Existing estate_widget differs"},
		},
		"malformed but dead": {
			found: func(w *world) string {
				w.setState("widget", w.addWidget(1, marked("nonsense", aBinding)), Gone, "")
				return ""
			},
		},
		"other addresses": {
			found: func(w *world) string {
				for _, a := range []string{"estate_widget.ab", "estate_widget.a[0]", `estate_widget.a["x"]`, "module.m.estate_widget.a", "estate_widget.b"} {
					w.addWidget(1, marked(a, aBinding))
				}
				return ""
			},
		},
		"another account's": {
			found: func(w *world) string {
				id := w.addWidget(1, ours)
				w.edit("widget", id, func(th *thing) { th.owner = foreignAccountID })
				return ""
			},
		},
		"a listing that over-delivers": {
			found: func(w *world) string {
				w.addWidget(1, overDelivered(map[string]string{}))
				w.addWidget(1, overDelivered(tagsWith(ours, "tofu-estate", "prod-2")))
				w.addWidget(1, overDelivered(tagsWith(ours, "tofu-estate", "pro*")))
				w.addWidget(1, overDelivered(marked("estate_widget.*", aBinding)))
				return w.addWidget(1, overDelivered(ours))
			},
			warned: []string{"will be adopted"},
		},
		"a unique range, unmarked": {
			kind: uniqueWidget, says: conf{"label": "x"}, found: func(w *world) string { w.addLabelled(1, nil); return "" },
			refused: []string{"Existing resource has no ownership tags", "widget-1", "tofu import '" + atA + "' widget-1", "adopt_unmarked = true"},
		},
		"a unique range, dead": {
			kind: uniqueWidget, says: conf{"label": "x"}, found: func(w *world) string { w.setState("widget", w.addLabelled(1, nil), Gone, ""); return "" },
		},
	} {
		t.Run(name, func(t *testing.T) {
			start := func() (*world, *core) {
				w := newWorld(t)
				kind := tt.kind
				if kind == nil {
					kind = widgetType
				}
				c := newCore(t, w, Of(kind(w)))
				c.provider.OnExisting = tt.mode
				c.set(atA, with(conf{"size": 1}, tt.says))
				return w, c
			}
			metByAWidget(t, start, tt.found, tt.refused, tt.warned)
		})
	}
}

// metByAWidget is atEachMoment for estate_widget.a. found returns the ID of the resource to adopt, or "" for a create.
func metByAWidget(t *testing.T, start func() (*world, *core), found func(*world) string, refused, warned []string) {
	t.Helper()
	var adopts string
	var before []string
	finds := func(w *world) { adopts, before = found(w), w.ids("widget") }
	atEachMoment(t, start, finds, "", refused, warned, func(w *world, c *core, p *plan) {
		t.Helper()
		p.want(atA, creates)
		c.apply(p).wantNone(t)
		w.wantNever("widget.Delete")
		if adopts == "" {
			if w.count("widget.Create") != 1 || w.count("tags.Write") > 0 {
				t.Fatalf("calls: %v", w.writes())
			}
			w.wantIDs("widget", append(before, c.id(atA))...)
			c.wantOwn(atA, "widget", c.id(atA))
			return
		}
		w.wantNever("widget.Create")
		c.wantOwn(atA, "widget", adopts)
		if w.tag("widget", adopts, "tofu-binding") == aBinding {
			t.Error("the binding is not fresh")
		}
		c.mustBeClean()
	})
}

// uniqueWidget is a widget whose label is unique in its region.
func uniqueWidget(w *world) ResourceType[widget] {
	d := widgetType(w)
	d.IsAlreadyExists = alreadyExists
	d.FindConflict = func(_ context.Context, s *awsclient.Session, plan *widget) (k Key, err error) {
		return k, w.call("widget.Natural", s.Region, plan.Label.ValueString(), func() error {
			for _, th := range w.listLocked("widget", s.Region) {
				if !plan.Label.IsNull() && modelOf[widget](th).Label.Equal(plan.Label) {
					k = Key{th.id}
					return nil
				}
			}
			return ErrNotFound
		})
	}
	return d
}

func (w *world) setState(kind, id string, state State, reason string) {
	w.edit(kind, id, func(th *thing) { th.state, th.reason = state, reason })
}

func (w *world) addLabelled(size int64, tags map[string]string) string {
	id := w.addWidget(size, tags)
	w.edit("widget", id, remodel(func(is *widget) { is.Label, is.Fingerprint = types.StringValue("x"), types.StringValue("fp-x") }))
	return id
}

// If only predecessors exist, a walk that may be an apply warns, and one that is certainly a plan fails. If the
// predecessor is in the state, there is no diagnostic.
func TestPredecessorsAtPlan(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	c.set(atB, conf{"size": 1})
	c.mustApply()
	id := w.addWidget(2, marked(atA, aBinding))
	c.set(atA, conf{"size": 1})
	c.order = []string{atB, atA}
	c.plan().wantError(t, "Existing estate_widget differs", atA, id, "size is 2, configured as 1")
	c.config[atA]["on_existing"] = "create"
	c.plan().wantWarningOnly(t, "Second estate_widget will be created", atA, id)
	delete(c.config[atA], "on_existing")
	c.refresh = false
	c.plan().wantWarningOnly(t, "Existing estate_widget differs", atA, id)

	// The instance's own resource is tainted, and differs in an immutable attribute.
	w, c, _ = appliedWidget(t)
	c.taint(atA)
	c.config[atA]["size"] = 2
	for _, c.refresh = range []bool{true, false} {
		p := c.plan()
		p.want(atA, replaces)
		p.wantQuiet(t)
	}
	c.mustApply()
	if n := len(w.ids("widget")); n != 1 {
		t.Errorf("%d widgets live", n)
	}
}

// Only the service can report absence. After any other error of the lookup, nothing is created.
func TestNothingIsCreatedAfterAFailedLookup(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		address string
		says    conf
		// op is the call that fails: always, or once after a number of successes.
		op     string
		passes int
	}{
		"marked":                            {atA, conf{"size": 1}, "widget.List", 0},
		"natural":                           {atA, conf{"size": 1, "label": "x"}, "widget.Natural", 0},
		"named":                             {atG, conf{"name": "g"}, "gadget.Get", 0},
		"named, only the create's own look": {atG, conf{"name": "g"}, "gadget.Get", 1},
		"generated":                         {atG, conf{"name_prefix": "g-"}, "gadget.List", 0},
		"composed":                          {atJ, conf{"gadget": "g", "name": "j", "policy": "P Q"}, "joint.Get", 0},
	} {
		for why, fault := range breakages() {
			t.Run(name+", "+why, func(t *testing.T) {
				w := newWorld(t)
				c := newCore(t, w, Of(uniqueWidget(w)), Of(gadgetType(w)), Of(jointType(w)))
				c.set(tt.address, tt.says)
				p, calls := c.plan(), 0
				w.on(tt.op, func(call) error {
					if calls++; tt.passes == 0 || calls == tt.passes+1 {
						return fault
					}
					return nil
				})
				if tt.passes == 0 {
					c.plan().wantError(t, "AWS call failed", "looking for an existing resource")
				}
				c.apply(p).wantError(t, "AWS call failed")
				w.wantNoWrites()
			})
		}
	}
	for why, fault := range breakages() {
		t.Run("the second page, "+why, func(t *testing.T) {
			w, c := widgets(t, conf{"size": 1})
			p := c.plan()
			w.addWidget(1, marked(atB, aBinding))
			w.drop("widget.List", -1, fault)
			c.apply(p).wantError(t, "AWS call failed", "looking for an existing resource")
			w.wantNoWrites()
		})
	}
}
