package engine

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"
)

func gadgetName(prefix, address string, n int) string {
	return generatedName(prefix, testAccount, "", testEstate, address, n)
}

// Names that are not configured are generated, identically in every process.
func TestGeneratedNames(t *testing.T) {
	t.Parallel()
	first, second := gadgetName("g-", atG, 0), gadgetName("g-", atG, 1)
	for name, tt := range map[string]struct {
		says  conf
		found func(w *world)
		want  string
		fails []string
		// made is set if it is created.
		made bool
	}{
		"free":                               {found: func(*world) {}, want: first, made: true},
		"no prefix":                          {says: conf{}, found: func(*world) {}, want: gadgetName("terraform-", atG, 0), made: true},
		"unmarked":                           {found: func(w *world) { w.addGadget(first, nil) }, want: second, made: true},
		"another estate's":                   {found: func(w *world) { w.addGadget(first, map[string]string{"tofu-estate": "dev", "tofu-address": atG}) }, want: second, made: true},
		"another address's":                  {found: func(w *world) { w.addGadget(first, marked("estate_gadget.h", aBinding)) }, want: second, made: true},
		"candidate":                          {found: func(w *world) { w.addGadget(first, marked(atG, aBinding)) }, want: first},
		"of another hash, as after a rename": {found: func(w *world) { w.addGadget(gadgetName("g-", "estate_gadget.old", 0), marked(atG, aBinding)) }, want: gadgetName("g-", "estate_gadget.old", 0)},
		"two of another hash": {
			found: func(w *world) {
				w.addGadget(gadgetName("g-", "estate_gadget.old", 0), marked(atG, aBinding))
				w.addGadget(gadgetName("g-", "estate_gadget.older", 0), marked(atG, aBinding))
			},
			fails: []string{"Multiple resources with one address"},
		},
		"under another prefix": {found: func(w *world) { w.addGadget(gadgetName("x-", atG, 0), marked(atG, aBinding)) }, want: first, made: true},
		"predecessor": {
			found: func(w *world) {
				w.addGadget(first, marked(atG, aBinding))
				w.edit("gadget", first, remodel(func(is *gadget) { is.Path = types.StringValue("/old/") }))
			},
			want: second, made: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if tt.says == nil {
				tt.says = conf{"name_prefix": "g-"}
			}
			w, c := gadgets(t, tt.says)
			tt.found(w)
			before := w.ids("gadget")
			p := c.plan()
			if tt.fails != nil {
				p.wantError(t, tt.fails...)
				w.wantNoWrites()
				return
			}
			p.wantNone(t)
			c.apply(p).wantNone(t)
			c.wantOwn(atG, "gadget", tt.want)
			if (w.count("gadget.Create") > 0) != tt.made {
				t.Fatalf("calls: %v", w.writes())
			}
			if tt.made {
				before = append(before, tt.want)
			}
			w.wantIDs("gadget", before...)
			c.mustBeClean()
			// After the state is lost, the same resource is found.
			c.lose(atG)
			w.forget()
			c.mustApply()
			w.wantNever("gadget.Create")
			c.wantOwn(atG, "gadget", tt.want)
		})
	}
}

// A name that is not part of the key is generated too, and costs no call.
func TestGeneratedNameOutsideTheKey(t *testing.T) {
	t.Parallel()
	for prefix, arguments := range map[string]conf{"terraform-": {}, "web-": {"name_prefix": "web-"}} {
		w, c := groupCore(t, arguments)
		p := c.plan()
		p.wantUnknown(atGroup, "name")
		c.apply(p).wantNone(t)
		if got := c.text(atGroup, "name"); got != groupName(prefix, 0) {
			t.Errorf("the name is %s", got)
		}
		if n := w.count("group.Natural"); n != 0 {
			t.Errorf("the holder of a name was asked for %d times", n)
		}
		c.mustBeClean()
		c.lose(atGroup)
		id := w.ids("group")[0]
		c.apply(c.plan()).wantWarningOnly(t, "will be adopted", id)
		w.wantIDs("group", id)
		c.mustBeClean()
	}
}

// A name that another owner uses is skipped. That of an owned resource is not even tried.
func TestGeneratedNameInUse(t *testing.T) {
	t.Parallel()
	w, c := groupCore(t, conf{"size": 1})
	w.add(thing{kind: "group", region: testRegion, model: &group{Name: types.StringValue(groupName("terraform-", 0))}})
	c.mustApply()
	if got := c.text(atGroup, "name"); got != groupName("terraform-", 1) {
		t.Errorf("the name is %s", got)
	}
	w.forget()
	c.cbd[atGroup] = true
	c.set(atGroup, conf{"size": 2})
	c.mustApply()
	if got := c.text(atGroup, "name"); got != groupName("terraform-", 2) {
		t.Errorf("the name is %s", got)
	}
	if w.called("group.Create", groupName("terraform-", 1)) {
		t.Error("the name of the object that is replaced was tried")
	}
	c.mustBeClean()
	if n := len(w.ids("group")); n != 2 {
		t.Errorf("%d groups are left", n)
	}
}

// An earlier run was killed after the create call, and the listing does not show the group yet. AWS reports that the
// generated name is in use. If the group is ours it is adopted, and if it never appears the create fails.
func TestGeneratedNameOfAKilledRun(t *testing.T) {
	t.Parallel()
	for _, shows := range []bool{true, false} {
		w, c := groupCore(t, conf{"size": 1})
		c.killed[atGroup] = true
		c.apply(c.plan())
		c.killed = map[string]bool{}
		id := w.ids("group")[0]
		p := c.plan // each walk lists once
		w.edit("group", id, func(th *thing) { th.hidden = 1 })
		planned := p()
		if w.edit("group", id, func(th *thing) { th.hidden = 1 }); !shows {
			w.edit("group", id, func(th *thing) { th.hidden = 1 << 20 })
		}
		r := c.apply(planned)
		if w.wantIDs("group", id); shows {
			r.wantWarningOnly(t, "will be adopted", id)
			c.mustBeClean()
			continue
		}
		r.wantError(t, "AWS call failed", "looking up the owner of the existing resource", "AlreadyExists")
		c.wantGone(atGroup)
	}
}
