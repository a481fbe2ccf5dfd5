package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// adoptable returns a world with a resource whose adoption takes several steps, each of which can fail.
func adoptable(t *testing.T) (*world, *core, string) {
	w, c := widgets(t, nil)
	id := w.addWidget(1, tagsWith(marked(atA, aBinding), "Owner", "somebody"))
	c.set(atA, conf{"size": 1, "color": "red", "label": "x", "late": true, "rule": "Allow All", "tags": conf{"Name": "a"}})
	return w, c, id
}

// An adoption that fails at any of its calls saves no state, so nothing is tainted and the next apply continues.
func TestAdoptionFailingAtEachStep(t *testing.T) {
	t.Parallel()
	w, c, id := adoptable(t)
	p := c.plan()
	w.forget()
	c.apply(p).wantNone(t)
	steps := slices.Clone(w.journal)
	if len(steps) < 6 {
		t.Fatalf("an adoption makes the calls %v", steps)
	}
	for i, step := range steps {
		if confirmsTags(steps, i) {
			continue
		}
		for name, fault := range map[string]error{"denied": denied(step.op), "broken": errBroken} {
			t.Run(step.op+" "+name, func(t *testing.T) {
				w, c, _ = adoptable(t)
				p := c.plan()
				n := 0
				w.on("*", func(call) error {
					if n++; n == i+1 {
						return fault
					}
					return nil
				})
				c.apply(p).wantError(t, atA)
				if n < i+1 {
					t.Fatal("the call was not made")
				}
				c.wantGone(atA)
				w.calm()
				w.wantNever("widget.Delete")
				c.plan().wantText(atA, "id", id)
				c.mustApply()
				w.wantNever("widget.Delete")
				w.wantNever("widget.Create")
				w.wantIDs("widget", id)
				c.wantOwn(atA, "widget", id)
				if w.tag("widget", id, "Owner") != "somebody" || w.tag("widget", id, "Name") != "a" {
					t.Errorf("tags: %v", w.thing("widget", id).tags)
				}
				c.mustBeClean()
			})
		}
	}
}

// With create_before_destroy, the old instance stays in the state if the adoption of its resource fails, so it must get
// its binding back.
func TestFailedAdoptionRestoresTheBinding(t *testing.T) {
	t.Parallel()
	for name, fail := range map[string]func(w *world){
		"an update is denied":                 func(w *world) { w.on("widget.Label", times(-1, denied("Label"))) },
		"the answer of the tag write is lost": func(w *world) { w.drop("tags.Write", 1, errLost) },
	} {
		for how, ask := range map[string]func(*core){"-replace": func(c *core) { c.force[atA] = true }, "taint": func(c *core) { c.taint(atA) }} {
			t.Run(name+", "+how, func(t *testing.T) {
				w, c, id := appliedWidget(t)
				was := w.tag("widget", id, "tofu-binding")
				c.cbd[atA] = true
				ask(c)
				p := c.plan()
				w.edit("widget", id, remodel(func(is *widget) { is.Label = types.StringValue("drift") }))
				fail(w)
				c.apply(p).wantError(t, "Adoption not finished", atA, id)
				w.calm()
				if w.count("tags.Write") != 2 {
					t.Errorf("calls: %v", w.writes())
				}
				if got := w.tag("widget", id, "tofu-binding"); got != was || c.text(atA, attrBinding) != was {
					t.Fatalf("the binding was %s, is %s on the object and %s in the state", was, got, c.text(atA, attrBinding))
				}
				c.force, c.cbd = map[string]bool{}, map[string]bool{}
				c.untaint(atA)
				c.config[atA]["color"] = "red"
				c.mustApply()
				c.wantOwn(atA, "widget", id)
				w.wantIDs("widget", id)
				w.wantNever("widget.Delete")
				c.mustBeClean()
			})
		}
	}
	t.Run("in vain", func(t *testing.T) {
		w, c, id := appliedWidget(t)
		c.cbd[atA], c.force[atA] = true, true
		c.config[atA]["color"] = "red"
		p := c.plan()
		writes := 0
		w.on("tags.Write", func(call) error {
			if writes++; writes == 2 {
				return denied("CreateTags")
			}
			return nil
		})
		w.fail("widget.Color", 1, errBroken)
		r := c.apply(p)
		r.wantError(t, "Adoption not finished", id, errBroken.Error())
		r.wantWarning(t, "Binding not restored", id, "test:CreateTags", "tofu state rm '"+atA+"'")
	})
}

// A configured attribute that AWS never returns may differ, so an adoption writes it, as does the first apply after an
// import.
func TestAdoptionWritesConfigOnlyAttributes(t *testing.T) {
	t.Parallel()
	for _, imported := range []bool{false, true} {
		w, c, id := appliedWidget(t)
		c.lose(atA)
		if imported {
			c.importID(atA, id, nil).wantNone(t)
		}
		c.set(atA, conf{"size": 1, "hint": "two"})
		c.mustApply()
		if got := w.thing("widget", id).secret; got != "two" {
			t.Errorf("the hint is %q", got)
		}
		c.wantOwn(atA, "widget", id)
		c.mustBeClean()
	}
	w, c, _ := appliedWidget(t)
	c.lose(atA)
	c.mustApply()
	w.wantNever("widget.Hint") // it is not configured
}

// The planned resource is deleted, changed or gets another owner before the apply adopts it. The apply's listing may be
// minutes old, so it reads the resource again, and fails without changing anything.
func TestCandidateChangesBeforeItsAdoption(t *testing.T) {
	t.Parallel()
	const inconsistent, unfinished = "Provider produced inconsistent final plan", "Adoption not finished"
	for name, tt := range map[string]struct {
		change func(*thing)
		// listed is the error if the apply's listing shows the change, and read the error if only the adoption sees it.
		listed, read string
	}{
		"another estate's":  {func(th *thing) { th.tags = tagsWith(marked(atB, otherBinding), "tofu-estate", "dev") }, inconsistent, unfinished},
		"another address's": {func(th *thing) { th.tags = marked("estate_widget.z", otherBinding) }, inconsistent, unfinished},
		"malformed":         {func(th *thing) { th.tags = marked("nonsense", otherBinding) }, "Existing resource has malformed ownership tags", unfinished},
		"released":          {func(th *thing) { th.tags = map[string]string{"Name": "x"} }, inconsistent, unfinished},
		"another account's": {func(th *thing) { th.owner = foreignAccountID }, inconsistent, unfinished},
		"on its way out":    {func(th *thing) { th.state, th.reason = Gone, "terminated" }, inconsistent, unfinished},
		"failed":            {func(th *thing) { th.state, th.reason = Failed, "no capacity" }, "Existing resource has failed", unfinished},
		"not shown":         {func(th *thing) { th.hidden = 1 << 30 }, inconsistent, "Planned adoption no longer possible"},
	} {
		for when, summary := range map[string]string{"before the listing": tt.listed, "after the listing": tt.read} {
			t.Run(name+" "+when, func(t *testing.T) {
				w, c := widgets(t, nil)
				first, second := w.addWidget(1, marked(atA, aBinding)), w.addWidget(1, marked(atB, aBinding))
				c.set(atA, conf{"size": 1, "color": "red"})
				c.set(atB, conf{"size": 1, "color": "red"})
				c.order = []string{atA, atB} // the first instance triggers the listing
				p := c.plan()
				p.wantText(atB, "id", second)
				var changed *thing
				w.on("widget.Get", func(call call) error {
					if call.id == second && changed == nil {
						w.edit("widget", second, tt.change)
						changed = w.thing("widget", second)
					}
					return nil
				})
				if when == "before the listing" {
					w.edit("widget", second, tt.change)
					changed = w.thing("widget", second)
				}
				w.forget()
				c.apply(p).wantError(t, summary, atB)
				c.wantGone(atB)
				c.wantOwn(atA, "widget", first)
				if is := w.thing("widget", second); !maps.Equal(is.tags, changed.tags) || w.called("tags.Write", second) || w.called("widget.Color", second) {
					t.Errorf("it was touched: %v, %v", w.writes(), is.tags)
				}
				w.wantNever("widget.Create")
				w.wantNever("widget.Delete")
			})
		}
	}
}

// A named resource can disappear between the apply's plan and its create. A planned adoption never becomes a create.
func TestNamedCandidateIsGone(t *testing.T) {
	t.Parallel()
	w, c := gadgets(t, conf{"name": "g"})
	w.addGadget("g", marked(atG, aBinding))
	p := c.plan()
	w.on("gadget.Get", func(call) error {
		w.erase("gadget", "g")
		w.calm()
		return nil
	})
	c.apply(p).wantError(t, "Planned adoption no longer possible", atG)
	w.wantNever("gadget.Create")
}

// A similar resource without ownership tags is reported, and adopted only on request.
func TestSimilarUntaggedResources(t *testing.T) {
	t.Parallel()
	unmarked := map[string]string{"Name": "x"}
	for name, tt := range map[string]struct {
		says  conf
		mode  ownership.OnExisting
		found func(w *world) (adopts string)
		// refused is the plan's error, and warned its warning.
		refused, warned []string
	}{
		"one": {
			found:  func(w *world) string { w.addLabelled(1, unmarked); return "" },
			warned: []string{"Similar untagged resource exists", "widget-1", "tofu import '" + atA + "' widget-1", "adopt_unmarked = true"},
		},
		"several":            {found: func(w *world) string { w.addLabelled(1, unmarked); w.addLabelled(2, nil); return "" }, warned: []string{"Similar untagged", "widget-1", "widget-2"}},
		"one, asked for":     {says: conf{"adopt_unmarked": true}, found: func(w *world) string { return w.addLabelled(1, unmarked) }, warned: []string{"will be adopted"}},
		"several, asked for": {says: conf{"adopt_unmarked": true}, found: func(w *world) string { w.addLabelled(1, nil); w.addLabelled(1, nil); return "" }, refused: []string{"Multiple untagged resources", "widget-1", "widget-2", "tofu import"}},
		"another, asked for": {says: conf{"adopt_unmarked": true}, found: func(w *world) string { w.addLabelled(2, nil); return "" }, refused: []string{"Untagged resource differs", "size is 2, configured as 1"}},
		"another label":      {found: func(w *world) string { w.addWidget(1, unmarked); return "" }},
		"a second is wanted": {mode: ownership.ExistingCreate, found: func(w *world) string { w.addLabelled(1, nil); return "" }},
		"refused if ours":    {mode: ownership.ExistingError, found: func(w *world) string { w.addLabelled(1, nil); return "" }, warned: []string{"Similar untagged"}},
		"another estate's": {found: func(w *world) string {
			w.addLabelled(1, tagsWith(marked(atA, aBinding), "tofu-estate", "dev"))
			return ""
		}},
		"another address's": {found: func(w *world) string { w.addLabelled(1, marked("estate_widget.c", aBinding)); return "" }},
		"ours is there too": {found: func(w *world) string { w.addLabelled(1, nil); return w.addLabelled(1, marked(atA, aBinding)) }, warned: []string{"will be adopted"}},
		"dead":              {found: func(w *world) string { w.setState("widget", w.addLabelled(1, nil), Gone, ""); return "" }},
		"released":          {found: func(w *world) string { w.addLabelled(1, map[string]string{"tofu-released": "x"}); return "" }},
		"another account's": {found: func(w *world) string {
			w.edit("widget", w.addLabelled(1, nil), func(th *thing) { th.owner = foreignAccountID })
			return ""
		}},
	} {
		t.Run(name, func(t *testing.T) {
			start := func() (*world, *core) {
				w := newWorld(t)
				c := newCore(t, w, Of(likeWidget(w)))
				c.provider.OnExisting = tt.mode
				c.set(atA, with(conf{"size": 1, "label": "x"}, tt.says))
				return w, c
			}
			metByAWidget(t, start, tt.found, tt.refused, tt.warned)
		})
	}
}

// likeWidget is a widget whose label tells it apart, but need not be unique.
func likeWidget(w *world) ResourceType[widget] {
	d := widgetType(w)
	d.SimilarBy = []string{"label"}
	return d
}
