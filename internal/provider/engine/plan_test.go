package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// newWidget has one widget created, and an empty journal.
func newWidget(t *testing.T, arguments conf, kinds ...Type) (*world, *core) {
	t.Helper()
	w := newWorld(t)
	if len(kinds) == 0 {
		kinds = []Type{Of(widgetType(w))}
	}
	return w, bareWidget(t, w, arguments, kinds...)
}

func bareWidget(t *testing.T, w *world, arguments conf, kinds ...Type) *core {
	t.Helper()
	c := newCore(t, w, kinds...)
	c.set(atA, arguments)
	c.mustApply()
	c.mustBeClean()
	w.forget()
	return c
}

// wantCalls fails the test unless exactly these calls changed something.
func (w *world) wantCalls(want ...string) {
	w.t.Helper()
	if got := w.writes(); !slices.Equal(got, want) {
		w.t.Errorf("calls %v, wanted %v", got, want)
	}
}

func TestComputedValuesAreKept(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		says    conf
		unknown []string
		calls   []string
	}{
		"one attribute":            {conf{"size": 1, "color": "red", "label": "l"}, nil, []string{"widget.Color"}},
		"one that recomputes":      {conf{"size": 1, "label": "m"}, []string{"fingerprint"}, []string{"widget.Label"}},
		"removed, and recomputes":  {conf{"size": 1}, []string{"fingerprint"}, []string{"widget.Label"}},
		"two, in the type's order": {conf{"size": 1, "label": "m", "color": "red"}, []string{"fingerprint"}, []string{"widget.Color", "widget.Label"}},
		"tags":                     {conf{"size": 1, "label": "l", "tags": conf{"a": "b"}}, nil, []string{"tags.Write"}},
		"optional and computed":    {conf{"size": 1, "label": "l", "late": true}, nil, []string{"widget.Late"}},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := newWidget(t, conf{"size": 1, "label": "l"})
			c.set(atA, tt.says)
			p := c.plan()
			p.want(atA, updates)
			for _, name := range []string{"id", "arn", "fingerprint", "color", "late", "region", "tofu_binding", "tofu_estate", "tofu_slot"} {
				if known := p.attr(atA, name).IsKnown(); known == slices.Contains(tt.unknown, name) {
					t.Errorf("%s is planned as %s", name, p.attr(atA, name))
				}
			}
			c.apply(p).wantNone(t)
			w.wantCalls(tt.calls...)
			c.mustBeClean()
		})
	}
}

func TestReplacement(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		before, after conf
		want          action
		replace       []string
	}{
		"in no update":              {conf{"size": 1}, conf{"size": 2}, replaces, []string{"size"}},
		"with a mutable one":        {conf{"size": 1}, conf{"size": 2, "color": "red"}, replaces, []string{"size"}},
		"by value":                  {conf{"size": 1, "label": "fixed"}, conf{"size": 1, "label": "other"}, replaces, []string{"label"}},
		"not by another value":      {conf{"size": 1, "label": "free"}, conf{"size": 1, "label": "other"}, updates, nil},
		"unknown immutable":         {conf{"size": 1}, conf{"size": notYet}, replaces, []string{"size"}},
		"unknown value-dependent":   {conf{"size": 1, "label": "fixed"}, conf{"size": 1, "label": notYet}, updates, nil},
		"same value, other calls":   {conf{"size": 1}, conf{"size": 1, "label": "l"}, updates, nil},
		"region given as it is":     {conf{"size": 1}, conf{"size": 1, "region": testRegion}, noop, nil},
		"region given as another":   {conf{"size": 1}, conf{"size": 1, "region": otherPlace}, replaces, []string{"region"}},
		"region known only at last": {conf{"size": 1}, conf{"size": 1, "region": notYet}, replaces, []string{"region"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			d := widgetType(w)
			d.Replaces = func(prior, plan *widget) []string {
				if prior.Label.ValueString() == "fixed" && !plan.Label.Equal(prior.Label) {
					return []string{"label"}
				}
				return nil
			}
			c := bareWidget(t, w, tt.before, Of(d))
			c.set(atA, tt.after)
			p := c.plan()
			p.want(atA, tt.want)
			if got := p.changes[atA].replace; !slices.Equal(got, tt.replace) {
				t.Errorf("replaced for %v, wanted %v", got, tt.replace)
			}
		})
	}
}

// A ConfigOnly attribute without an Update forces replacement, except in the first plan after an import, when its value
// is not known.
func TestConfigOnlyWithoutUpdate(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := widgetType(w)
	d.Updates = slices.DeleteFunc(d.Updates, func(u Update[widget]) bool { return u.Attrs[0] == "force" })
	c := bareWidget(t, w, conf{"size": 1, "force": true}, Of(d))
	id := c.id(atA)
	c.set(atA, conf{"size": 1})
	c.plan().want(atA, replaces)
	c.set(atA, conf{"size": 1, "force": true})
	c.lose(atA)
	c.importID(atA, id, nil).wantNone(t)
	p := c.plan()
	p.want(atA, updates)
	c.apply(p).wantNone(t)
	c.mustBeClean()
	if c.id(atA) != id {
		t.Error("it was replaced")
	}
}

// Adoption with a mutable attribute that is not known yet plans it unknown, and everything else as it is.
func TestAdoptionWithUnknownValue(t *testing.T) {
	t.Parallel()
	w, c := newWidget(t, conf{"size": 1, "color": "red", "rule": "A B"})
	id := c.id(atA)
	c.lose(atA)
	c.set(atA, conf{"size": 1, "color": notYet, "rule": "a b", "label": "l"})
	p := c.plan()
	p.want(atA, creates)
	p.wantText(atA, "id", id)
	p.wantText(atA, "rule", "a b")
	p.wantUnknown(atA, "color", "fingerprint", "tofu_binding")
	c.set(atA, conf{"size": 1, "color": "blue", "rule": "a b", "label": "l"})
	c.apply(p).wantNone(t)
	w.wantCalls("tags.Write", "widget.Color", "widget.Label")
	c.mustBeClean()
}

// A computed value may change between plan and apply, which must not fail an update.
func TestComputedValueDriftsBeforeAnUpdate(t *testing.T) {
	t.Parallel()
	edit := func(w *world, id string, change func(*widget)) {
		w.edit("widget", id, remodel(change))
	}
	for _, refresh := range []bool{true, false} {
		w, c, id := appliedWidget(t)
		c.refresh = refresh
		c.config[atA]["label"] = "x"
		p := c.plan()
		edit(w, id, func(is *widget) { is.ARN = types.StringValue("arn:new") })
		c.apply(p).wantNone(t)
		if !w.called("widget.Label", id) {
			t.Errorf("calls: %v", w.writes())
		}
		c.refresh = true
		c.mustApply()
		if got := c.text(atA, "arn"); got != "arn:new" {
			t.Errorf("the arn is %s", got)
		}

		// A change of a configured immutable attribute does fail it.
		c.config[atA]["label"] = "y"
		p = c.plan()
		edit(w, id, func(is *widget) { is.Size = types.Int64Value(7) })
		w.forget()
		c.apply(p).wantError(t, "Resource changed since the plan", "size")
		w.wantNoWrites()
	}

	// Nor does a computed value make a resource a predecessor.
	w, c, id := appliedWidget(t)
	c.lose(atA)
	p := c.plan()
	p.wantText(atA, "id", id)
	edit(w, id, func(is *widget) { is.ARN = types.StringValue("arn:newer") })
	if r := c.apply(p); has(r.errors(), "Object in the way") || len(w.ids("widget")) != 1 {
		t.Errorf("living: %v, %v", w.ids("widget"), r.list)
	}
}

// An update that fails halfway saves what is known, and the state has the resource's binding.
func TestUpdateFailingAtEachStep(t *testing.T) {
	t.Parallel()
	arguments := conf{"size": 1, "color": "red", "label": "x", "late": true, "tags": conf{"Name": "a"}}
	w, c, _ := appliedWidget(t)
	c.set(atA, arguments)
	p := c.plan()
	w.forget()
	c.apply(p).wantNone(t)
	steps := slices.Clone(w.journal)
	if len(steps) < 6 {
		t.Fatalf("an update makes the calls %v", steps)
	}
	for i, step := range steps {
		if confirmsTags(steps, i) {
			continue
		}
		for _, imported := range []bool{false, true} {
			t.Run(step.op, func(t *testing.T) {
				w, c, id := appliedWidget(t)
				if imported {
					c.lose(atA)
					c.importID(atA, id, nil).wantNone(t)
				}
				before := w.tag("widget", id, "tofu-binding")
				c.set(atA, arguments)
				p := c.plan()
				n := 0
				w.on("*", func(call) error {
					if n++; n == i+1 {
						return denied(step.op)
					}
					return nil
				})
				c.apply(p).wantError(t, atA, "AccessDenied")
				w.calm()
				if c.current(atA).tainted || c.id(atA) != id {
					t.Fatal("the entry is tainted or another one")
				}
				// An imported instance must save its binding as soon as the resource has it. Otherwise a destroy would
				// only forget it.
				if b, now := c.text(atA, attrBinding), w.tag("widget", id, "tofu-binding"); b != now && (b != "" || now != before) {
					t.Errorf("the binding in the state is %q, the object's %q", b, now)
				}
				c.mustApply()
				c.wantOwn(atA, "widget", id)
				w.wantIDs("widget", id)
				c.mustBeClean()
			})
		}
	}
}

// with returns a copy of c with more arguments.
func with(c conf, more conf) conf {
	out := maps.Clone(c)
	for k, v := range more {
		out[k] = v
	}
	return out
}

// Flags such as allow_overwrite act like on_existing = "adopt", but on_existing itself takes precedence.
func TestOverwrites(t *testing.T) {
	t.Parallel()
	yes, no := tftypes.NewValue(tftypes.Bool, true), tftypes.NewValue(tftypes.Bool, false)
	k := kindOf(t, Of(widgetType(newWorld(t))))
	k.OverwriteFlag = "force"
	r := &managedResource{kind: k, walk: NewWalk(Configuration{OnExisting: ownership.ExistingError})}
	for _, tt := range []struct {
		whole attrMap
		mode  ownership.OnExisting
		named bool
	}{
		{attrMap{"force": yes}, ownership.ExistingAdopt, true},
		{attrMap{"force": no}, ownership.ExistingError, false},
		{attrMap{"force": yes, attrOnExisting: str("create")}, ownership.ExistingCreate, true},
	} {
		if mode, named := r.onExisting(tt.whole); mode != tt.mode || named != tt.named {
			t.Errorf("%v: got %s, %v", tt.whole, mode, named)
		}
	}
	r.walk = NewWalk(Configuration{})
	if mode, named := r.onExisting(attrMap{"force": no}); mode != ownership.ExistingAdopt || named {
		t.Errorf("got %s, %v", mode, named)
	}
}
