package engine

import (
	"context"
	"iter"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

func jointWorld(t *testing.T) (*world, *core) {
	w := newWorld(t)
	c := newCore(t, w, Of(gadgetType(w)), Of(jointType(w)))
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "P Q"})
	return w, c
}

// An untaggable resource is adopted only if its values are equivalent. Overwriting another takes an explicit argument.
func TestCreateTableOfUntaggableTypes(t *testing.T) {
	t.Parallel()
	const id = "g:j"
	heavy := func(w *world) {
		w.addJoint("g", "j", "p q")
		w.edit("joint", id, remodel(func(is *joint) { is.Weight = types.Int64Value(5) }))
	}
	for name, tt := range map[string]struct {
		says    conf
		mode    ownership.OnExisting
		found   func(*world)
		refused []string
		writes  int
		warned  []string
	}{
		"nothing":          {found: func(*world) {}, writes: 1},
		"another name":     {found: func(w *world) { w.addJoint("g", "jj", "p q") }, writes: 1},
		"equal in meaning": {found: func(w *world) { w.addJoint("g", "j", "pq") }, warned: []string{"Existing estate_joint will be adopted", "has no ownership tags", id}},
		"different": {
			found:   func(w *world) { w.addJoint("g", "j", "other") },
			refused: []string{"Existing resource differs", `policy is "other", configured as "P Q"`, `on_existing = "adopt"`, "import"},
		},
		"different, asked for on the resource": {
			says: conf{"on_existing": "adopt"}, found: func(w *world) { w.addJoint("g", "j", "other") }, writes: 1, warned: []string{"will be adopted"},
		},
		"different, asked for on the provider": {mode: ownership.ExistingAdopt, found: func(w *world) { w.addJoint("g", "j", "other") }, refused: []string{"Existing resource differs"}},
		"different, on_existing create":        {mode: ownership.ExistingCreate, found: func(w *world) { w.addJoint("g", "j", "other") }, refused: []string{"Existing resource differs"}},
		"different in what cannot be changed, asked for": {
			says: conf{"on_existing": "adopt", "weight": 4}, found: heavy, refused: []string{"Existing resource differs", "weight is 5, configured as 4"},
		},
		"equal, on_existing error":     {mode: ownership.ExistingError, found: func(w *world) { w.addJoint("g", "j", "pq") }, refused: []string{"Resource already exists", id}},
		"different, on_existing error": {mode: ownership.ExistingError, found: func(w *world) { w.addJoint("g", "j", "other") }, refused: []string{"Resource already exists", id}},
		"failed": {
			found: func(w *world) { w.addJoint("g", "j", "pq"); w.setState("joint", id, Failed, "no room") }, refused: []string{"Existing resource has failed", "no room"},
		},
		"another estate's parent": {found: func(w *world) { w.addGadget("g", map[string]string{"tofu-estate": "dev"}) }, refused: []string{"Parent of another estate", "gadget g", `"dev"`}},
		"another estate's parent, and equal": {
			found:   func(w *world) { w.addGadget("g", map[string]string{"tofu-estate": "dev"}); w.addJoint("g", "j", "pq") },
			refused: []string{"Parent of another estate", "gadget g", `"dev"`},
		},
		"a parent in two estates": {
			found: func(w *world) { w.addGadget("g", map[string]string{"tofu-estate": "dev", "Tofu-Estate": testEstate}) }, refused: []string{"Parent of another estate", "malformed"},
		},
		"an unmarked parent":    {found: func(w *world) { w.addGadget("g", nil) }, writes: 1},
		"our parent":            {found: func(w *world) { w.addGadget("g", marked("estate_gadget.g", aBinding)) }, writes: 1},
		"our parent, malformed": {found: func(w *world) { w.addGadget("g", marked("nonsense", "")) }, writes: 1},
		"a parent of previous days": {found: func(w *world) {
			w.addGadget("g", map[string]string{"tofu-estate": "old", "tofu-address": "estate_gadget.g"})
		}, writes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			start := func() (*world, *core) {
				w, c := jointWorld(t)
				c.provider.OnExisting, c.provider.PreviousEstates = tt.mode, []string{"old"}
				c.set(atJ, with(c.config[atJ], tt.says))
				return w, c
			}
			done := func(w *world, c *core, p *plan) {
				t.Helper()
				w.forget()
				r := c.apply(p)
				r.wantNone(t)
				if n := len(w.writes()); n != tt.writes {
					t.Fatalf("calls: %v", w.writes())
				}
				w.wantNever("joint.Delete")
				c.mustBeClean()
			}
			atEachMoment(t, start, tt.found, "joint.Parents", tt.refused, tt.warned, done)
		})
	}
}

// An untaggable resource has no binding to protect it, so a run does not delete one that it has created or adopted.
func TestUntaggableDeleteIsSkippedAfterItsOwnCreate(t *testing.T) {
	t.Parallel()
	for name, ask := range map[string]func(*core){
		"-replace": func(c *core) { c.force[atJ] = true },
		"taint":    func(c *core) { c.taint(atJ) },
	} {
		t.Run(name, func(t *testing.T) {
			w, c := jointWorld(t)
			c.mustApply()
			c.cbd[atJ] = true
			ask(c)
			w.forget()
			c.apply(c.plan()).wantWarningOnly(t, "NOT destroyed: estate_joint (g:j)", "in this run")
			w.wantNever("joint.Delete")
			w.wantIDs("joint", "g:j")
			c.force, c.cbd = map[string]bool{}, map[string]bool{}
			c.mustBeClean()

			// In default order the old one is deleted first, and there is nothing to skip.
			ask(c)
			w.forget()
			c.mustApply()
			if w.count("joint.Delete") != 1 || w.count("joint.Create") != 1 {
				t.Errorf("calls: %v", w.writes())
			}
			w.wantIDs("joint", "g:j")
		})
	}
}

// The parent's tags protect an untaggable resource in every operation that changes something.
func TestParentsGuard(t *testing.T) {
	t.Parallel()
	w, c := appliedJoint(t)
	c.config[atJ]["policy"] = "new"
	change := c.plan()
	c.remove(atJ)
	deletion := c.plan()
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "new"})
	w.retag("gadget", "g", map[string]string{"tofu-estate": "dev", "tofu-address": atG})
	for _, p := range []*plan{change, deletion} {
		c.apply(p).wantError(t, "Parent of another estate", "gadget g", `"dev"`)
	}
	w.deny("joint.Parents")
	c.apply(deletion).wantError(t, "AWS call failed", "AccessDenied")
	w.wantNoWrites()
	if !c.hasInstance(atJ) {
		t.Error("it was dropped from the state")
	}
}

// Parallel creates of untaggable resources get different generated names, and each finds its own again.
func TestUntaggableGeneratedNames(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(jointType(w)))
	w.addGadget("g", nil)
	addresses := []string{"estate_joint.a", "estate_joint.b", "estate_joint.c"}
	for _, a := range addresses {
		c.set(a, conf{"gadget": "g", "name_prefix": "s-", "policy": a})
	}
	c.parallel = true
	p := c.plan()
	w.together("joint.Create", 3) // each has done its lookup before the first name is used
	c.apply(p).wantNone(t)
	w.calm()
	c.mustBeClean()
	ids := map[string]string{}
	for _, a := range addresses {
		ids[c.id(a)] = a
	}
	if len(ids) != 3 || len(w.ids("joint")) != 3 {
		t.Fatalf("names: %v", ids)
	}
	// The whole state is lost, and the instances are planned in every order.
	c.parallel = false
	for i := range addresses {
		w.forget()
		for _, a := range addresses {
			c.lose(a)
		}
		c.order = slices.Concat(addresses[i:], addresses[:i])
		c.mustApply()
		w.wantNoWrites()
		for id, a := range ids {
			if c.id(a) != id {
				t.Fatalf("order %v: %s is %s, and was %s", c.order, a, c.id(a), id)
			}
		}
	}
}

// A name in use is skipped even if the listing does not show it yet.
func TestGeneratedNameOfAFailedResource(t *testing.T) {
	t.Parallel()
	w, c := jointWorld(t)
	name := func(n int) string {
		return generatedName("s-", testAccount, "", testEstate, "g:s-", n)
	}
	w.addJoint("g", name(0), "p")
	w.edit("joint", "g:"+name(0), func(th *thing) { th.state, th.hidden = Failed, 1 })
	c.set(atJ, conf{"gadget": "g", "name_prefix": "s-", "policy": "p"})
	c.mustApply()
	w.wantIDs("joint", "g:"+name(0), "g:"+name(1))
}

// appliedJoint returns a world with estate_joint.j applied under a gadget of this estate.
func appliedJoint(t *testing.T) (*world, *core) {
	t.Helper()
	w, c := jointWorld(t)
	w.addGadget("g", marked("estate_gadget.g", aBinding))
	c.mustApply()
	w.forget()
	return w, c
}

// eachOrder runs a test with both instances first, and with all reads before all plans or not.
func eachOrder(t *testing.T, test func(t *testing.T, arrange func(*core))) {
	t.Helper()
	for _, backwards := range []bool{false, true} {
		for _, readsFirst := range []bool{false, true} {
			name := strings.Join([]string{map[bool]string{false: "forwards", true: "backwards"}[backwards], map[bool]string{false: "one by one", true: "reads first"}[readsFirst]}, ", ")
			t.Run(name, func(t *testing.T) {
				test(t, func(c *core) { c.backwards, c.readsFirst = backwards, readsFirst })
			})
		}
	}
}

// Two instances have one key, and one of them is removed.
func TestOneKeyInTwoInstances(t *testing.T) {
	t.Parallel()
	eachOrder(t, func(t *testing.T, arrange func(*core)) {
		w, c := appliedJoint(t)
		arrange(c)
		c.importID(atK, "g:j", nil).wantNone(t)
		c.plan().wantError(t, "One resource managed twice", "g:j")
		w.wantNoWrites()

		// If both are removed, the resource is deleted.
		c.remove(atJ)
		c.mustApply()
		w.wantIDs("joint")
		c.wantGone(atJ)
		c.wantGone(atK)
	})
}

// Two new blocks have one key: one gets it, and the other fails.
func TestTwoNewBlocksWithOneKey(t *testing.T) {
	t.Parallel()
	w, c := jointWorld(t)
	c.set(atK, conf{"gadget": "g", "name": "j", "policy": "P Q"})
	c.apply(c.plan()).wantError(t, "Duplicate address", "g:j", "Nothing was created")
	w.wantIDs("joint", "g:j")
	if w.count("joint.Create") != 1 || c.hasInstance(atJ) == c.hasInstance(atK) {
		t.Errorf("calls: %v", w.writes())
	}

	// The same key in another region is another resource.
	w = newWorld(t)
	d := jointType(w)
	d.Global = false
	c = newCore(t, w, Of(d))
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "P Q"})
	c.set(atK, conf{"gadget": "g", "name": "j", "policy": "P Q", "region": otherPlace})
	c.mustApply()
	if !c.hasInstance(atJ) || !c.hasInstance(atK) {
		t.Error("one of them is not in the state")
	}
	c.mustBeClean()
}

// A rename without `moved` keeps the resource, or creates it again in the same apply.
func TestUntaggableRenameWithoutMoved(t *testing.T) {
	t.Parallel()
	eachOrder(t, func(t *testing.T, arrange func(*core)) {
		for _, reversed := range []bool{false, true} {
			w, c := appliedJoint(t)
			arrange(c)
			c.remove(atJ)
			c.set(atK, conf{"gadget": "g", "name": "j", "policy": "P Q"})
			p := c.plan()
			p.wantNone(t)
			r := c.apply(p, func(steps []*step) []*step {
				if reversed {
					slices.Reverse(steps)
				}
				return steps
			})
			if len(r.errors()) > 0 {
				t.Errorf("%v", r.errors())
			}
			c.wantGone(atJ)
			w.wantIDs("joint", "g:j")
			if c.id(atK) != "g:j" {
				t.Errorf("the state holds %s", c.id(atK))
			}
			c.mustBeClean()
		}
	})
}

// A resource with a generated name is found by its values, and created again under that name if it was just deleted.
func TestGeneratedNameRenameWithoutMoved(t *testing.T) {
	t.Parallel()
	const atX, atY = "estate_joint.x", "estate_joint.y"
	for _, deleteFirst := range []bool{false, true} {
		w := newWorld(t)
		c := newCore(t, w, Of(jointType(w)))
		w.addGadget("g", nil)
		arguments := conf{"gadget": "g", "name_prefix": "s-", "policy": "x"}
		c.set(atX, arguments)
		c.mustApply()
		id := c.id(atX)
		c.remove(atX)
		c.set(atY, arguments)
		c.order = []string{atY, atX} // the create is planned before the old instance
		r := c.apply(c.plan(), func(steps []*step) []*step {
			if deleteFirst {
				slices.Reverse(steps)
			}
			return steps
		})
		if len(r.errors()) > 0 || c.id(atY) != id || len(w.ids("joint")) != 1 {
			t.Errorf("delete first: %v: errors %v, the state holds %s, want %s", deleteFirst, r.errors(), c.id(atY), id)
		}
		c.mustBeClean()
	}
}

// folding is a joint whose name is case-insensitive, and whose service lists the joints of one gadget at a time.
func folding(w *world) ResourceType[joint] {
	d := jointType(w)
	get, create, del := d.Get, d.Create, d.Delete
	fold := func(k Key) Key { return Key{k[0], strings.ToLower(k[1])} }
	d.Canonical = func(_ *awsclient.Session, k Key) Key { return fold(k) }
	d.Get = func(ctx context.Context, s *awsclient.Session, k Key) (Live[joint], error) {
		l, err := get(ctx, s, fold(k))
		l.Key, l.Model.Name = k, types.StringValue(k[1])
		return l, err
	}
	d.Create = func(ctx context.Context, s *awsclient.Session, plan *joint, _ markers.Tags, t Token) (Key, error) {
		is := *plan
		is.Name = types.StringValue(strings.ToLower(plan.Name.ValueString()))
		_, err := create(ctx, s, &is, nil, t)
		return Key{plan.Gadget.ValueString(), plan.Name.ValueString()}, err
	}
	d.Delete = func(ctx context.Context, s *awsclient.Session, k Key, prior *joint) error {
		return del(ctx, s, fold(k), prior)
	}
	d.List = nil
	d.ListByParent = func(_ context.Context, _ *awsclient.Session, k Key) iter.Seq2[Live[joint], error] {
		return func(yield func(Live[joint], error) bool) {
			var found []Live[joint]
			err := w.call("joint.ListUnder", "", k[0], func() error {
				for _, th := range w.listLocked("joint", "") {
					if l := liveOf[joint](th); l.Model.Gadget.ValueString() == k[0] {
						l.Key, l.Tags = Key{k[0], l.Model.Name.ValueString()}, nil
						found = append(found, l)
					}
				}
				return nil
			})
			if err != nil {
				yield(Live[joint]{}, err)
				return
			}
			for _, l := range found {
				if !yield(l, nil) {
					return
				}
			}
		}
	}
	return d
}

// learning is a joint whose canonical key the session learns from the first read, like a record and the name of its
// zone. A process that starts with a delete does not know it yet.
func learning(w *world) ResourceType[joint] {
	d := folding(w)
	type lesson struct{ learnt atomic.Bool }
	kept := func(s *awsclient.Session) *lesson { return awsclient.Kept[lesson](s) }
	canonical, get := d.Canonical, d.Get
	d.Canonical = func(s *awsclient.Session, k Key) Key {
		if !kept(s).learnt.Load() {
			return k
		}
		return canonical(s, k)
	}
	d.Get = func(ctx context.Context, s *awsclient.Session, k Key) (Live[joint], error) {
		l, err := get(ctx, s, k)
		kept(s).learnt.Store(true)
		return l, err
	}
	return d
}

// Two forms of one key are one resource: the delete of the old form must not remove what the new one has adopted.
func TestEquivalentKey(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(gadgetType(w)), Of(folding(w)))
	c.set(atJ, conf{"gadget": "g", "name": "Jay", "policy": "p"})
	c.mustApply()
	if id := c.id(atJ); id != "g:Jay" {
		t.Errorf("the id is %s: not as the configuration spells it", id)
	}
	w.wantIDs("joint", "g:jay")
	c.mustBeClean()

	c.set(atJ, conf{"gadget": "g", "name": "JAY", "policy": "p"})
	c.cbd[atJ] = true
	w.forget()
	c.apply(c.plan()).wantWarning(t, "NOT destroyed", "in this run")
	w.wantNever("joint.Delete")
	w.wantIDs("joint", "g:jay")
	if id := c.id(atJ); id != "g:JAY" {
		t.Errorf("the id is %s", id)
	}
	c.mustBeClean()
}

// The create and the delete of one resource are serialized, even if the delete comes first and has another form of the
// key.
func TestRenameBeforeTheCanonicalKeyIsKnown(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(gadgetType(w)), Of(learning(w)))
	w.addGadget("g", nil)
	arguments := conf{"gadget": "g", "name": "Jay", "policy": "p"}
	c.set(atJ, arguments)
	c.mustApply()
	c.remove(atJ)
	c.set(atK, arguments)
	p := c.plan()
	p.wantNone(t)
	c.parallel = true
	c.region(testRegion) // a process of its own
	got := make(chan struct{})
	var once sync.Once
	w.on("joint.Parents", func(call) error { <-got; return nil }) // the delete reads first
	w.on("joint.Get", func(call) error { once.Do(func() { close(got) }); return nil })
	w.on("joint.Delete", func(call) error {
		// The create now waits for a mutex, which synctest cannot observe. Without the mutex it would get ahead.
		for range 100_000 {
			runtime.Gosched()
		}
		return nil
	})
	if r := c.apply(p); len(r.errors()) > 0 {
		t.Errorf("%v", r.errors())
	}
	if c.hasInstance(atK) && len(w.ids("joint")) != 1 {
		t.Errorf("the state holds an object, and there are %v", w.ids("joint"))
	}
}
