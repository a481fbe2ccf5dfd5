package engine

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// An import changes no tags. The next plan shows one update, which writes a new binding.
func TestImportForms(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		address  string
		id       func(id string) string
		identity func(id string) conf
	}{
		"key":                 {atA, func(id string) string { return id }, nil},
		"key and region":      {atA, func(id string) string { return id + "@" + testRegion }, nil},
		"forced":              {atA, func(id string) string { return "id=" + id }, nil},
		"address":             {atA, func(string) string { return atA }, nil},
		"address and region":  {atA, func(string) string { return atA + "@" + testRegion }, nil},
		"address with index":  {"estate_widget.p[1]", func(string) string { return "estate_widget.p[1]" }, nil},
		"address with key":    {`estate_widget.p["k"]`, func(string) string { return `estate_widget.p["k"]` }, nil},
		"identity":            {atA, nil, func(id string) conf { return conf{"id": id} }},
		"identity and region": {atA, nil, func(id string) conf { return conf{"id": id, "region": testRegion, "account_id": testAccount} }},
	} {
		t.Run(name, func(t *testing.T) {
			w, c := widgets(t, nil)
			c.set(tt.address, conf{"size": 1, "tags": conf{"Name": "a"}})
			c.mustApply()
			id := c.id(tt.address)
			was := w.tag("widget", id, "tofu-binding")
			c.lose(tt.address)
			w.forget()
			if tt.id != nil {
				c.importID(tt.address, tt.id(id), nil).wantNone(t)
			} else {
				c.importID(tt.address, "", tt.identity(id)).wantNone(t)
			}
			w.wantNoWrites()
			p := c.plan()
			p.wantQuiet(t)
			p.want(tt.address, updates)
			p.wantUnknown(tt.address, "tofu_binding")
			c.apply(p).wantQuiet(t)
			if got := w.writes(); len(got) != 1 || got[0] != "tags.Write" {
				t.Fatalf("calls: %v", got)
			}
			if w.tag("widget", id, "tofu-binding") == was {
				t.Error("the binding is not fresh")
			}
			c.wantOwn(tt.address, "widget", id)
			c.mustBeClean()
		})
	}
}

// An import fails for no match, several, a deleted one, another account's or estate's, malformed tags, and an invalid
// ID.
func TestImportErrors(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		id       string
		identity conf
		arrange  func(w *world, id string)
		want     []string
	}{
		"no such id":       {id: "widget-9", want: []string{"Resource not found", "widget-9", testRegion}},
		"no such address":  {id: atB, want: []string{"Resource not found", "No estate_widget", testEstate, testRegion, atB}},
		"several":          {id: atA, arrange: func(w *world, _ string) { w.addWidget(1, marked(atA, aBinding)) }, want: []string{"Multiple resources with one address", "widget-1", "widget-2"}},
		"dead":             {id: "widget-1", arrange: func(w *world, id string) { w.setState("widget", id, Gone, "terminated") }, want: []string{"Resource is being deleted", "terminated"}},
		"dead, by address": {id: atA, arrange: func(w *world, id string) { w.setState("widget", id, Gone, "") }, want: []string{"Resource not found", atA}},
		"another account's, by address": {
			id: atA, arrange: func(w *world, id string) { w.edit("widget", id, func(th *thing) { th.owner = foreignAccountID }) }, want: []string{"Resource not found", atA},
		},
		"another account's": {
			id: "widget-1", arrange: func(w *world, id string) { w.edit("widget", id, func(th *thing) { th.owner = foreignAccountID }) },
			want: []string{"Resource owned by another account", foreignAccountID},
		},
		"another account's identity": {identity: conf{"id": "widget-1", "account_id": foreignAccountID}, want: []string{"Wrong AWS account", foreignAccountID, testAccount}},
		"denied":                     {id: "widget-1", arrange: func(w *world, _ string) { w.deny("widget.Get") }, want: []string{"AWS call failed", "AccessDenied"}},
		"denied listing":             {id: atA, arrange: func(w *world, _ string) { w.deny("widget.List") }, want: []string{"AWS call failed", "AccessDenied"}},
		"nothing to force":           {id: "id=", want: []string{"Invalid import ID", "ADDRESS ID"}},
		"an address as a key":        {id: "id=" + atA, want: []string{"Resource not found", atA}},
		"another type's address":     {id: "estate_gadget.a", want: []string{"Resource not found", "estate_gadget.a"}},
	} {
		t.Run(name, func(t *testing.T) {
			w, c, id := appliedWidget(t)
			c.lose(atA)
			if tt.arrange != nil {
				tt.arrange(w, id)
			}
			c.importID(atA, tt.id, tt.identity).wantError(t, tt.want...)
			c.wantGone(atA)
			w.wantNoWrites()
		})
	}
}

// The parts of a key are in order, and untaggable types need no adoption.
func TestImportOfUntaggableTypes(t *testing.T) {
	t.Parallel()
	w, c := jointWorld(t)
	w.addJoint("g", "j", "p q")
	for name, bring := range map[string]func() *run{
		"id":       func() *run { return c.importID(atJ, "g:j", nil) },
		"forced":   func() *run { return c.importID(atJ, "id=g:j", nil) },
		"identity": func() *run { return c.importID(atJ, "", conf{"gadget": "g", "name": "j"}) },
	} {
		bring().wantNone(t)
		p := c.plan()
		p.wantQuiet(t)
		p.want(atJ, noop)
		if c.lose(atJ); c.t.Failed() {
			t.Fatalf("after %s", name)
		}
	}
	for id, words := range map[string][]string{
		"g": {"Invalid import ID", "has no name", "GADGET:NAME"}, ":j": {"Invalid import ID", "has no gadget"}, "g:jj": {"Resource not found"},
		"estate_joint.j": {"Invalid import ID"},
	} {
		c.importID(atJ, id, nil).wantError(t, words...)
	}
	w.wantNoWrites()
}

func TestImportOfAnotherEstatesChild(t *testing.T) {
	t.Parallel()
	w, c := jointWorld(t)
	w.addGadget("g", map[string]string{"tofu-estate": "other", "tofu-address": atG})
	w.addJoint("g", "j", "p q")
	c.importID(atJ, "g:j", nil).wantError(t, "Parent of another estate", `"other"`)
	c.provider.PreviousEstates = []string{"other"}
	c.importID(atJ, "g:j", nil).wantNone(t)
	w.wantNoWrites()
}

// An imported instance is replaced with create_before_destroy before any apply. The create adopts the same resource,
// and the old instance must give it up. An error would leave a deposed instance that no later run could remove.
func TestImportThenReplaceCreatedFirst(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	c.lose(atA)
	c.importID(atA, "id="+id, nil).wantNone(t)
	c.cbd[atA], c.force[atA] = true, true
	r := c.apply(c.plan())
	if len(r.errors()) > 0 || len(c.entries[atA].deposed) > 0 {
		t.Errorf("errors %v, %d deposed entries", r.errors(), len(c.entries[atA].deposed))
	}
	w.wantIDs("widget", id)
	c.force = map[string]bool{}
	c.mustBeClean()
}

func TestImportByTheValueOfTheTag(t *testing.T) {
	t.Parallel()
	for _, address := range []string{"estate_widget.pool[0]", `module.m["a.b"].estate_widget.a`} {
		w, c := widgets(t, nil)
		id := w.addWidget(1, marked(address, ""))
		c.set(address, conf{"size": 1})
		c.importID(address, markers.Escape(address), nil).wantNone(t)
		if got := c.id(address); got != id {
			t.Errorf("%s has imported %s, want %s", address, got, id)
		}
	}
}

func TestImportOfAnUntaggableTypeByAddress(t *testing.T) {
	t.Parallel()
	c := newCore(t, newWorld(t))
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "p"})
	c.importID(atJ, atJ, nil).wantError(t, "have no tags", "import ADDRESS GADGET:NAME")
}
