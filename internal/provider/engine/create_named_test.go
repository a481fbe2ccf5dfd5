package engine

import (
	"context"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Every outcome of a create, for a type that is found by name. The plan rejects whatever the create would.
func TestCreateTableOfNamedTypes(t *testing.T) {
	t.Parallel()
	ours := marked(atG, aBinding)
	there := func(tags map[string]string, change ...func(*thing)) func(*world) {
		return func(w *world) {
			w.addGadget("g", tags)
			for _, f := range change {
				w.edit("gadget", "g", f)
			}
		}
	}
	state := func(s State, reason string) func(*thing) {
		return func(th *thing) { th.state, th.reason = s, reason }
	}
	otherPath := remodel(func(is *gadget) { is.Path = types.StringValue("/other/") })
	for name, tt := range map[string]struct {
		says    conf
		mode    ownership.OnExisting
		found   func(w *world)
		refused []string
		adopts  bool
		calls   []string
	}{
		"nothing":                        {found: func(*world) {}},
		"another name":                   {found: func(w *world) { w.addGadget("gg", ours) }},
		"candidate":                      {found: there(ours), adopts: true},
		"candidate with another purpose": {says: conf{"purpose": "x"}, found: there(ours), adopts: true, calls: []string{"gadget.Purpose"}},
		"candidate with a marker in another case": {
			found: there(map[string]string{"Tofu-Estate": testEstate, "TOFU-ADDRESS": atG, "tofu-Binding": aBinding}), adopts: true,
		},
		"predecessor": {
			found: there(ours, otherPath), refused: []string{"Existing resource differs", `path is "/other/", configured as "/"`, "name prefix"},
		},
		"predecessor, on_existing create": {mode: ownership.ExistingCreate, found: there(ours, otherPath), refused: []string{"Name in use", "name prefix"}},
		"candidate, on_existing create":   {mode: ownership.ExistingCreate, found: there(ours), refused: []string{"Name in use"}},
		"candidate, on_existing error":    {mode: ownership.ExistingError, found: there(ours), refused: []string{"Resource already exists", "TOFU_ON_EXISTING=adopt"}},
		"unmarked":                        {found: there(nil), refused: []string{"Existing resource has no ownership tags", "tofu import '" + atG + "' g", "adopt_unmarked = true"}},
		"unmarked, asked for":             {says: conf{"adopt_unmarked": true}, found: there(nil), adopts: true},
		"unmarked, asked for and different": {
			says: conf{"adopt_unmarked": true}, found: there(nil, otherPath), refused: []string{"Existing resource differs"},
		},
		"unmarked with an empty estate": {found: there(tagsWith(ours, "tofu-estate", "")), refused: []string{"Existing resource has no ownership tags"}},
		"another estate's":              {says: conf{"adopt_unmarked": true}, found: there(map[string]string{"tofu-estate": "dev", "tofu-address": atG}), refused: []string{"Resource has another owner", `"dev"`, "g already exists"}},
		"another address's":             {says: conf{"adopt_unmarked": true}, found: there(marked("estate_gadget.h", aBinding)), refused: []string{"Resource has another owner", "estate_gadget.h"}},
		"malformed":                     {says: conf{"adopt_unmarked": true}, found: there(marked("nonsense", aBinding)), refused: []string{"Existing resource has malformed ownership tags", "nonsense"}},
		"two markers that differ in case": {
			found: there(map[string]string{"tofu-estate": testEstate, "Tofu-Estate": testEstate, "tofu-address": atG}), refused: []string{"Existing resource has malformed ownership tags"},
		},
		"another account's": {
			says: conf{"adopt_unmarked": true}, found: there(ours, func(th *thing) { th.owner = foreignAccountID }),
			refused: []string{"Resource has another owner", foreignAccountID},
		},
		"another account's, unmarked": {
			says: conf{"adopt_unmarked": true}, found: there(nil, func(th *thing) { th.owner = foreignAccountID }),
			refused: []string{"Resource has another owner", foreignAccountID},
		},
		"another account's, which is not told": {
			says: conf{"adopt_unmarked": true}, found: there(ours, func(th *thing) { th.owner = OtherAccount }),
			refused: []string{"Resource has another owner", "it belongs to another account."},
		},
		"failed":                     {found: there(ours, state(Failed, "no capacity")), refused: []string{"Existing resource has failed", "no capacity"}},
		"failed, on_existing create": {mode: ownership.ExistingCreate, found: there(ours, state(Failed, "no capacity")), refused: []string{"Existing resource has failed", "no capacity"}},
	} {
		t.Run(name, func(t *testing.T) {
			start := func() (*world, *core) {
				w := newWorld(t)
				c := newCore(t, w, Of(gadgetType(w)))
				c.provider.OnExisting = tt.mode
				c.set(atG, with(conf{"name": "g"}, tt.says))
				return w, c
			}
			adopted := func(w *world, c *core, p *plan) {
				t.Helper()
				w.wantNoWrites()
				c.apply(p).wantNone(t)
				w.wantNever("gadget.Delete")
				if n := w.count("gadget.Create"); (n == 0) != tt.adopts {
					t.Fatalf("%d creates", n)
				}
				for _, op := range tt.calls {
					if w.count(op) != 1 {
						t.Errorf("%s was not called: %v", op, w.writes())
					}
				}
				c.wantOwn(atG, "gadget", "g")
				if w.tag("gadget", "g", "tofu-binding") == aBinding {
					t.Error("the binding is not fresh")
				}
				c.mustBeClean()
			}
			var warned []string
			if tt.adopts {
				warned = []string{"Existing estate_gadget will be adopted"}
			}
			atEachMoment(t, start, tt.found, "gadget.Get", tt.refused, warned, adopted)
		})
	}
}

// Another process creates the resource between the lookup and the create call.
func TestNamedCreateRaces(t *testing.T) {
	t.Parallel()
	race := func(t *testing.T, w *world, tags map[string]string) {
		t.Helper()
		done := false
		w.on("gadget.Create", func(call) error {
			if !done {
				done = true
				w.addGadget("g", tags)
			}
			return nil
		})
	}
	t.Run("ours", func(t *testing.T) {
		w, c := gadgets(t, conf{"name": "g"})
		race(t, w, marked(atG, aBinding))
		c.apply(c.plan()).wantWarningOnly(t, "Existing estate_gadget will be adopted", "g")
		c.wantOwn(atG, "gadget", "g")
	})
	t.Run("another estate's", func(t *testing.T) {
		w, c := gadgets(t, conf{"name": "g"})
		race(t, w, map[string]string{"tofu-estate": "dev", "tofu-address": atG})
		c.apply(c.plan()).wantError(t, "Resource has another owner", `"dev"`)
		w.wantNever("tags.Write")
		c.wantGone(atG)
	})
	t.Run("our own call whose answer was lost", func(t *testing.T) {
		w := newWorld(t)
		d := gadgetType(w)
		// The SDK retries after a lost response, and is told that the name is in use.
		create := d.Create
		d.Create = func(ctx context.Context, s *awsclient.Session, plan *gadget, tags markers.Tags, token Token) (Key, error) {
			if _, err := create(ctx, s, plan, tags, token); err != nil {
				return nil, err
			}
			return create(ctx, s, plan, tags, token)
		}
		c := newCore(t, w, Of(d))
		c.set(atG, conf{"name": "g"})
		c.apply(c.plan()).wantQuiet(t)
		w.wantNever("tags.Write")
		c.wantOwn(atG, "gadget", "g")
	})
	// The create call succeeds for an existing name. A resource that turns out to have another owner is not changed.
	for name, tags := range map[string]map[string]string{
		"another estate's": {"tofu-estate": "dev", "tofu-address": atG}, "another address's": marked("estate_gadget.h", aBinding),
		"malformed": marked("nonsense", aBinding), "another process's": marked(atG, aBinding),
	} {
		t.Run("a create that succeeds on "+name, func(t *testing.T) {
			w := newWorld(t)
			c := newCore(t, w, Of(carelessGadget(w)))
			c.set(atG, conf{"name": "g", "purpose": "x"})
			race(t, w, tags)
			c.apply(c.plan()).wantError(t, "Resource has another owner", "g", "not modified")
			w.wantNever("tags.Write")
			w.wantNever("gadget.Purpose")
			w.wantNever("gadget.Delete")
			c.wantGone(atG)
		})
	}
}

// carelessGadget is a gadget whose create call succeeds on an existing name and changes nothing, as SQS does.
func carelessGadget(w *world) ResourceType[gadget] {
	d := gadgetType(w)
	create := d.Create
	d.Create = func(ctx context.Context, s *awsclient.Session, plan *gadget, tags markers.Tags, token Token) (Key, error) {
		k, err := create(ctx, s, plan, tags, token)
		if alreadyExists(err) {
			return k, nil
		}
		return k, err
	}
	return d
}

// An owned resource has the unique name but cannot be updated to match. The create fails at once in a replacement that
// creates first, and the plan fails if the state was lost.
func TestUniqueNameOfAPredecessor(t *testing.T) {
	t.Parallel()
	for name, arrange := range map[string]func(*core){
		"created first": func(c *core) { c.cbd[atGroup] = true },
		"state lost":    func(c *core) { c.lose(atGroup) },
		"beside":        func(c *core) { c.lose(atGroup); c.provider.OnExisting = ownership.ExistingCreate },
	} {
		t.Run(name, func(t *testing.T) {
			w, c := groupCore(t, conf{"name": "web", "size": 1})
			c.mustApply()
			id := c.id(atGroup)
			c.set(atGroup, conf{"name": "web", "size": 2})
			arrange(c)
			p := c.plan()
			r := &p.messages
			if len(p.errors()) == 0 {
				r = &c.apply(p).messages
			}
			if name == "created first" {
				r.wantError(t, "Existing resource differs", id, "size is 1, configured as 2", "name prefix")
			} else {
				r.wantError(t, id, "name prefix")
				if len(p.errors()) == 0 {
					t.Error("the plan promises it")
				}
			}
			w.wantIDs("group", id)
		})
	}
	// In the default order the old resource is deleted first, unless it is kept.
	w, c := groupCore(t, conf{"name": "web", "size": 1, "tofu_on_destroy": "release"})
	c.mustApply()
	c.set(atGroup, conf{"name": "web", "size": 2, "tofu_on_destroy": "release"})
	c.plan().wantError(t, "Replacement of a kept resource", c.id(atGroup), `tofu_on_destroy is "release"`)
	c.set(atGroup, conf{"name": "other", "size": 2, "tofu_on_destroy": "release"})
	c.plan().wantNone(t)
	c.set(atGroup, conf{"name": "web", "size": 1})
	c.mustApply()
	c.set(atGroup, conf{"name": "web", "size": 2})
	c.mustApply()
	w.wantIDs("group", c.id(atGroup))
}

const atGroup = "estate_group.g"

func groupCore(t *testing.T, arguments conf) (*world, *core) {
	t.Helper()
	w := newWorld(t)
	c := newCore(t, w, Of(groupType(w)))
	c.set(atGroup, arguments)
	return w, c
}

func groupName(prefix string, n int) string {
	return generatedName(prefix, testAccount, testRegion, testEstate, atGroup, n)
}
