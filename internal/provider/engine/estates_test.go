package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"
)

// An estate is renamed with one tag write for each resource, and an interrupted rename can be continued.
func TestEstateRename(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(widgetType(w)), Of(gadgetType(w)))
	c.set(atA, conf{"size": 1})
	c.set(atB, conf{"size": 1})
	c.set(atG, conf{"name": "g"})
	c.mustApply()
	was := map[string]string{atA: c.id(atA), atB: c.id(atB)}
	c.provider.Estate = types.StringValue("live")

	// Without the old name, every change is rejected.
	p := c.plan()
	p.wantError(t, "Estate renamed", `previous_estates = ["prod"]`)
	if n := len(p.errors()); n != 1 {
		t.Errorf("%d errors, wanted one for all objects", n)
	}
	c.refresh = false
	c.config[atA]["label"], c.config[atB]["label"], c.config[atG]["purpose"] = "x", "x", "x"
	r := c.apply(c.plan())
	for _, a := range []string{atA, atB, atG} {
		r.wantError(t, "Estate renamed", a)
	}
	r = c.destroy()
	for _, a := range []string{atA, atB, atG} {
		r.wantError(t, "Estate renamed", a)
	}
	delete(c.config[atA], "label")
	delete(c.config[atB], "label")
	delete(c.config[atG], "purpose")
	c.refresh = true
	w.forget()

	c.provider.PreviousEstates = []string{"older", testEstate}
	w.on("tags.Write", func(call call) error {
		if call.id == was[atB] {
			return throttled()
		}
		return nil
	})
	p = c.plan()
	p.wantNone(t)
	for _, a := range []string{atA, atB, atG} {
		p.want(a, updates)
		p.wantText(a, attrEstate, "live")
	}
	c.apply(p).wantError(t, atB, "Throttling")
	w.calm()
	w.forget()
	p = c.plan()
	p.want(atA, noop)
	p.want(atG, noop)
	p.want(atB, updates)
	c.apply(p).wantNone(t)
	if got := w.writes(); !slices.Equal(got, []string{"tags.Write"}) {
		t.Errorf("calls: %v", got)
	}
	for _, a := range []string{atA, atB} {
		if w.tag("widget", c.id(a), "tofu-estate") != "live" || c.id(a) != was[a] {
			t.Errorf("%s: %v", a, w.thing("widget", c.id(a)))
		}
		c.wantOwn(a, "widget", was[a])
	}
	c.provider.PreviousEstates = nil
	c.mustBeClean()
}

// Credentials of another account are an error in every operation, before any call.
func TestWrongAccount(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	c.config[atA]["label"] = "x"
	change := c.plan()
	c.remove(atA)
	deletion := c.plan()
	c.set(atA, conf{"size": 1, "label": "x"})
	w.forget()
	c.account(foreignAccountID)
	words := []string{"Wrong AWS account", atA, id, testAccount, foreignAccountID}
	c.refreshOnly().wantError(t, words...)
	c.plan().wantError(t, words...)
	c.apply(change).wantError(t, words...)
	c.apply(deletion).wantError(t, words...)
	c.destroy().wantError(t, words...)
	if !c.hasInstance(atA) || len(w.journal) > 0 {
		t.Errorf("calls: %v", w.journal)
	}
	// That includes an imported resource that needs no apply, which must not count as deleted.
	w, c = jointWorld(t)
	w.addJoint("g", "j", "p q")
	c.importID(atJ, "g:j", nil).wantNone(t)
	c.account(foreignAccountID)
	w.erase("joint", "g:j")
	c.plan().wantError(t, "Wrong AWS account", testAccount, foreignAccountID)

	// The check is off if the account ID is not requested.
	w, c, id = appliedWidget(t)
	c.config[atA]["label"] = "x"
	c.account("")
	c.mustApply()
	if !w.called("widget.Label", id) {
		t.Error("nothing was changed")
	}
	c.account(foreignAccountID)
	c.plan().wantError(t, words...)
}

// A resource stays in its region when the provider's region changes.
func TestRegions(t *testing.T) {
	t.Parallel()
	t.Run("default of the provider", func(t *testing.T) {
		_, c := newWidget(t, conf{"size": 1})
		if got := c.text(atA, "region"); got != testRegion {
			t.Errorf("region %q", got)
		}
		c.region(otherPlace)
		c.plan().wantError(t, "Changed provider region", testRegion, otherPlace)
		c.set(atA, conf{"size": 1, "region": testRegion})
		c.mustBeClean()
	})
	t.Run("argument", func(t *testing.T) {
		w, c := newWidget(t, conf{"size": 1, "region": otherPlace})
		for _, c := range w.journal {
			if c.region != otherPlace {
				t.Errorf("call %v", c)
			}
		}
		c.set(atA, conf{"size": 1, "region": otherPlace, "color": "red"})
		c.mustApply()
		c.set(atA, conf{"size": 1, "region": testRegion, "color": "red"})
		p := c.plan()
		p.want(atA, replaces)
		c.apply(p).wantNone(t)
		c.mustBeClean()
		if th := w.thing("widget", c.id(atA)); th.region != testRegion || len(w.ids("widget")) != 1 {
			t.Errorf("the object is in %s", th.region)
		}
	})
	t.Run("argument that is unset keeps the region", func(t *testing.T) {
		_, c := newWidget(t, conf{"size": 1, "region": otherPlace})
		c.set(atA, conf{"size": 1})
		c.plan().wantError(t, "Changed provider region", testRegion, otherPlace)
	})
	t.Run("deletion", func(t *testing.T) {
		w, c := newWidget(t, conf{"size": 1})
		c.region(otherPlace)
		c.remove(atA)
		c.mustApply()
		if len(w.ids("widget")) > 0 {
			t.Error("the object is still there")
		}
	})
	t.Run("unknown", func(t *testing.T) {
		w := newWorld(t)
		c := newCore(t, w)
		c.set(atA, conf{"size": 1, "region": notYet})
		p := c.plan()
		p.wantUnknown(atA, "region", "id")
		c.set(atA, conf{"size": 1, "region": otherPlace})
		c.apply(p).wantNone(t)
		c.mustBeClean()
	})
	t.Run("global type", func(t *testing.T) {
		c := newCore(t, newWorld(t))
		c.set("estate_gadget.g", conf{"name": "g"})
		c.mustApply()
		c.region(otherPlace)
		c.mustBeClean()
	})
}

// An empty region is invalid: calls would use the provider's, but the walk would track another. So is a region that AWS
// does not have, which an endpoint that accepts any name would show as empty.
func TestNoRegion(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	for _, region := range []string{"", "eu-nowhere-9"} {
		c.set(atA, conf{"size": 1, "region": region})
		c.plan().wantError(t, atA, "region")
		w.wantNoWrites()
	}
	c.config[atA]["region"] = nil
	c.mustApply()
	c.config[atA]["region"] = "eu-nowhere-9"
	c.plan().wantError(t, atA, "Unknown AWS region", "eu-nowhere-9", "skip_region_validation")
}

// keepingWidget is a widget whose force acts like tofu_on_destroy = "keep".
func keepingWidget(w *world) ResourceType[widget] {
	d := widgetType(w)
	d.KeepFlag = "force"
	return d
}

// The destroy mode comes from the state, so that it applies after the block is removed. A keep flag overrides every
// tofu_on_destroy that would delete the resource.
func TestOnDestroy(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		force bool
		mode  any
		want  string
	}{
		{false, nil, "deleted"}, {false, "delete", "deleted"}, {false, "keep", "kept"}, {false, "release", "released"}, {false, "refuse", "refused"},
		{true, nil, "kept"}, {true, "delete", "kept"}, {true, "keep", "kept"}, {true, "release", "released"}, {true, "refuse", "refused"},
	} {
		w := newWorld(t)
		c := newCore(t, w, Of(keepingWidget(w)))
		c.set(atA, conf{"size": 1, "force": tt.force, "tofu_on_destroy": tt.mode, "tags": conf{"Name": "a"}})
		c.mustApply()
		id := c.id(atA)
		w.forget()
		if tt.want == "refused" {
			c.destroy().wantError(t, "Destroy refused", id)
			c.remove(atA)
			c.plan().wantError(t, "Destroy refused", id, `tofu_on_destroy is "refuse"`, `tofu_on_destroy = "delete"`)
			w.wantNoWrites()
			continue
		}
		c.remove(atA)
		c.apply(c.plan()).wantQuiet(t)
		c.wantGone(atA)
		got := "deleted"
		switch th := w.thing("widget", id); {
		case th != nil && len(w.writes()) == 0:
			got = "kept"
		case th != nil && maps.Equal(th.tags, map[string]string{"Name": "a"}):
			got = "released"
		}
		if got != tt.want {
			t.Errorf("force = %t, tofu_on_destroy = %v: it was %s, want %s; calls: %v", tt.force, tt.mode, got, tt.want, w.writes())
		}
	}
}

// While the provider configuration is unknown, nothing is read, and lookups are left to the apply.
func TestUnknownConfiguration(t *testing.T) {
	t.Parallel()
	for name, unknown := range map[string]func(*Configuration){
		"access": func(p *Configuration) { p.Session, p.Unknown = nil, []string{"region"} },
		"access and estate": func(p *Configuration) {
			p.Session, p.Unknown, p.Estate = nil, []string{"region", "estate"}, types.StringUnknown()
		},
		"estate": func(p *Configuration) { p.Estate, p.Unknown = types.StringUnknown(), []string{"estate"} },
	} {
		t.Run(name, func(t *testing.T) {
			w, c := newWidget(t, conf{"size": 1, "color": "red"})
			const other = "estate_widget.b"
			c.set(other, conf{"size": 1})
			c.set("estate_gadget.g", conf{"name": "g"})
			c.types = append(c.types, Of(gadgetType(w)))
			c.levels = nil
			known := c.provider
			unknown(&c.provider)
			p := c.plan()
			p.wantNone(t)
			p.wantUnknown(other, "id", "arn", "tofu_binding")
			p.want("estate_gadget.g", creates)
			p.wantWarning(t, other, "decided at apply")
			if known.Session != c.provider.Session {
				p.wantWarning(t, atA, "Existing resources not checked")
				if len(w.journal) > 0 {
					t.Errorf("calls %v", w.journal)
				}
			}
			if r := c.apply(p); !has(r.errors(), "Provider configuration unknown") || len(w.writes()) > 0 {
				t.Errorf("an apply with an unknown configuration said %v", r.list)
			}
			c.provider = known
			c.apply(p).wantNone(t)
			c.mustBeClean()
		})
	}
}
