package engine

import (
	"context"
	"maps"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
)

// scene is the setting of a diagnostic. The first widget is widget-1, and said has the diagnostics of the last run.
type scene struct {
	w    *world
	c    *core
	said *messages
}

// act is one step that leads to the diagnostic.
type act func(s *scene)

// situation produces the diagnostic with a summary.
type situation struct {
	says string
	acts []act
}

func (s situation) meet(t *testing.T) (*core, *messages) {
	w := newWorld(t)
	at := &scene{w: w, c: newCore(t, w, Of(likeWidget(w)), Of(gadgetType(w)), Of(jointType(w)))}
	for _, act := range s.acts {
		act(at)
	}
	return at.c, at.said
}

// plans and applies run with a block that has these arguments, or without the block if there are none.
func plans(address string, arguments conf) act {
	return func(s *scene) {
		if s.c.remove(address); arguments != nil {
			s.c.set(address, maps.Clone(arguments))
		}
		s.said = &s.c.plan().messages
	}
}

func applies(address string, arguments conf) act {
	return func(s *scene) {
		plans(address, arguments)(s)
		s.said = &s.c.apply(s.c.plan()).messages
	}
}

// overtaken applies a plan after something has changed.
func overtaken(happens func(w *world)) act {
	return func(s *scene) {
		s.c.config[atA]["label"] = "y"
		p := s.c.plan()
		happens(s.w)
		s.said = &s.c.apply(p).messages
	}
}

func found(size int64, tags map[string]string) act {
	return func(s *scene) { s.w.addWidget(size, tags) }
}

func alike(size int64) act { return func(s *scene) { s.w.addLabelled(size, nil) } }

func gadget1(tags map[string]string) act { return func(s *scene) { s.w.addGadget("g-1", tags) } }

func tagged(tags map[string]string) act {
	return func(s *scene) { s.w.retag("widget", "widget-1", tags) }
}

func state(kind, id string, is State) act { return func(s *scene) { s.w.setState(kind, id, is, "") } }

func fails(op string, err error) act { return func(s *scene) { s.w.on(op, times(-1, err)) } }

func lost(s *scene) { s.c.lose(atA) }

func tainted(s *scene) { s.c.taint(atA) }

func refusing(s *scene) { s.c.provider.OnExisting = ownership.ExistingError }

func replacedFirst(s *scene) { s.c.cbd[atA], s.c.force[atA] = true, true }

// atOnce is another run that creates a resource for the address at the same time.
func atOnce(binding string) act {
	return func(s *scene) {
		s.w.then("widget.Create", func(call) error { s.w.addWidget(1, marked(atA, binding)); return nil })
	}
}

// retagged changes one tag, and keeps the binding.
func retagged(key, value string) act {
	return func(s *scene) { tagged(tagsWith(s.w.thing("widget", "widget-1").tags, key, value))(s) }
}

// hangsOn is an error that names the resource's dependents.
type hangsOn struct{ error }

func (h hangsOn) Unwrap() error { return h.error }

func (hangsOn) Obstacles(context.Context) []Obstacle { return []Obstacle{{Kind: "cog", ID: "cog-1"}} }

func situations() []situation {
	one, changed, two := conf{"size": 1}, conf{"size": 1, "label": "y"}, conf{"size": 2}
	like, keeps, refuses := conf{"size": 1, "label": "x", "adopt_unmarked": true}, conf{"size": 1, "tofu_on_destroy": "keep"}, conf{"size": 1, "tofu_on_destroy": "refuse"}
	named, policy := conf{"name": "g-1"}, conf{"gadget": "g", "name": "j", "policy": "p"}
	dev := tagsWith(marked(atA, otherBinding), "tofu-estate", "dev")
	from := func(p location.Location) act { return func(s *scene) { s.c.provider.Location = p } }
	made := applies(atA, one)
	return []situation{
		// An instance whose resource has, or seems to have, another owner.
		{"Resource managed by another state", []act{made, func(s *scene) { // an older state was restored
			old := maps.Clone(s.c.entries)
			s.c.lose(atA)
			s.c.mustApply()
			s.c.entries = old
		}, plans(atA, changed)}},
		{"Resource managed by another state", []act{from(here), made, func(s *scene) { // another state has adopted it
			other := fresh(s.c, there)
			other.provider.OnExisting = ownership.ExistingAdopt
			other.mustApply()
		}, plans(atA, changed)}},
		{"Resource managed by another state", []act{from(here), made, lost, from(there), plans(atA, one)}},
		{"Resource managed by another state", []act{from(here), made, lost, from(location.Location{ID: "s3/default/4"}), plans(atA, one)}},
		{"Resource managed by another state", []act{made, lost, from(aTest), applies(atA, one)}},
		{"Estate renamed", []act{made, func(s *scene) { s.c.provider.Estate = types.StringValue("live") }, plans(atA, one)}},
		{"Resource owned by another estate", []act{made, tagged(dev), plans(atA, changed)}},
		{"Resource owned by another estate", []act{made, retagged("tofu-estate", "dev"), plans(atA, changed)}},
		{"Resource owned by another estate", []act{found(1, tagsWith(dev, "tofu-binding", "")), func(s *scene) {
			s.c.set(atA, conf{"size": 1})
			s.said = &s.c.importID(atA, "widget-1", nil).messages
		}}},
		{"Resource tagged with another address", []act{made, tagged(marked(atB, otherBinding)), plans(atA, changed)}},
		{"Resource tagged with another address", []act{made, retagged("tofu-address", atB), applies(atA, nil)}},
		{"Ownership tags missing", []act{made, tagged(map[string]string{"Name": "x"}), applies(atA, nil)}},
		{"Malformed ownership tags", []act{made, tagged(marked("nonsense", otherBinding)), plans(atA, changed)}},
		{"Import not applied", []act{found(1, marked(atB, aBinding)), func(s *scene) { s.c.importID(atA, "widget-1", nil) }, applies(atA, nil)}},
		{"Resource owned by another account", []act{made, func(s *scene) {
			s.w.edit("widget", "widget-1", func(th *thing) { th.owner = foreignAccountID })
		}, plans(atA, changed)}},
		{"Resource recreated outside this state", []act{applies(atG, named), func(s *scene) { s.w.erase("gadget", "g-1") }, gadget1(nil), plans(atG, named)}},

		// Destroys and replacements.
		{"Destroy refused", []act{applies(atA, refuses), func(s *scene) { s.said = &s.c.destroy().messages }}},
		{"Destroy refused", []act{applies(atA, refuses), plans(atA, nil)}},
		{"Destroy refused", []act{applies(atA, refuses), plans(atA, two)}},
		// After another instance was read, the provider knows that this is a plan walk, and is stricter.
		{"Replacement of a kept resource", []act{applies(atB, keeps), made, plans(atB, two)}},
		{"Replacement of a kept resource", []act{
			applies(atG, conf{"name": "g-1", "tofu_on_destroy": "keep"}), plans(atG, conf{"name": "g-1", "path": "/new/"}),
		}},
		{"Name in use", []act{applies(atG, named), func(s *scene) {
			s.c.cbd[atG], s.c.provider.Declared = true, func(markers.Address) runstate.Declaration {
				return runstate.Declaration{Count: 1, CreateBeforeDestroy: true}
			}
		}, plans(atG, conf{"name": "g-1", "path": "/new/"})}},
		{"Resource in use", []act{made, fails("widget.Delete", hangsOn{errBusy}), applies(atA, nil)}},
		{"Existing estate_widget will be adopted", []act{made, replacedFirst, applies(atA, one)}},
		{"Existing estate_widget may be adopted", []act{made, tainted, func(s *scene) { s.c.cbd[atA] = true }, plans(atA, one)}},
		{"Resource removed and adopted in one plan", []act{made, func(s *scene) { s.c.remove(atA) }, plans(atB, conf{"size": 1, "tofu_address": atA})}},

		// Resources that block a create.
		{"Resource managed as aws_widget", []act{found(1, marked("aws_widget.a", "")), plans(atA, one)}},
		{"Existing resource has malformed ownership tags", []act{found(1, marked("nonsense", "")), plans(atA, one)}},
		{"Existing estate_widget differs", []act{found(2, marked(atA, "")), plans(atA, one)}},
		{"Multiple resources with one address", []act{found(1, marked(atA, aBinding)), found(1, marked(atA, aBinding)), plans(atA, one)}},
		{"Multiple resources with one address", []act{made, tainted, found(1, marked(atA, youngerBinding)), plans(atA, one)}},
		{"Multiple resources with one address", []act{atOnce(aBinding), applies(atA, one)}},
		{"Multiple resources with one address", []act{from(here), atOnce(aBinding + "@" + there.ID), applies(atA, one)}},
		{"Resource has another owner", []act{gadget1(marked("estate_gadget.old", aBinding)), plans(atG, named)}}, // whose block was renamed
		{"Existing resource has no ownership tags", []act{gadget1(nil), plans(atG, named)}},
		{"Similar untagged resource exists", []act{alike(1), plans(atA, conf{"size": 1, "label": "x"})}},
		{"Multiple untagged resources match", []act{alike(1), alike(1), plans(atA, like)}},
		{"Untagged resource differs", []act{alike(2), plans(atA, like)}},
		{"One resource matches two instances", []act{alike(1), func(s *scene) { s.c.set(atB, maps.Clone(like)) }, plans(atA, like)}},
		{"Resource already exists", []act{found(1, marked(atA, aBinding)), refusing, plans(atA, one)}},
		{"Resource already exists", []act{gadget1(marked(atG, aBinding)), refusing, plans(atG, named)}},
		{"Existing resource differs", []act{func(s *scene) { s.w.addGadget("g", nil); s.w.addJoint("g", "j", "other") }, plans(atJ, policy)}},
		{"One resource managed twice", []act{
			func(s *scene) { s.w.addGadget("g", nil) }, applies(atJ, policy), func(s *scene) { s.c.importID(atK, "g:j", nil) }, plans(atJ, policy),
		}},
		{"Existing resource has failed", []act{found(1, marked(atA, aBinding)), state("widget", "widget-1", Failed), plans(atA, one)}},

		// Runs that were interrupted, or whose plan is stale.
		{"Resource removed and adopted in one plan", []act{made, func(s *scene) { // a replacement was interrupted
			e := s.c.entries[atA]
			e.deposed, e.current = []*stored{e.current}, nil
		}, plans(atA, one)}},
		{"Create response lost", []act{func(s *scene) {
			s.w.then("widget.Create", func(call) error {
				s.w.edit("widget", "widget-1", func(th *thing) { th.hidden = 1 << 10 })
				return errLost
			})
		}, applies(atA, one), func(s *scene) { s.w.edit("widget", "widget-1", func(th *thing) { th.hidden = 0 }) }}},
		{"Create not finished", []act{fails("widget.Late", denied("Late")), applies(atA, conf{"size": 1, "late": true})}},
		{"Binding not restored", []act{made, replacedFirst, func(s *scene) {
			s.w.then("tags.Write", func(call) error { s.w.deny("tags.Write"); return nil })
		}, fails("widget.Color", errBroken), applies(atA, conf{"size": 1, "color": "red"}), func(s *scene) { delete(s.c.force, atA) }}},
		{"Planned adoption no longer possible", []act{found(1, marked(atA, aBinding)), func(s *scene) {
			s.w.on("widget.Get", func(call) error { s.w.erase("widget", "widget-1"); return nil })
		}, applies(atA, one)}},
		{"Resource no longer exists", []act{made, overtaken(func(w *world) { w.erase("widget", "widget-1") })}},
		{"Resource changed since the plan", []act{made, overtaken(func(w *world) {
			w.edit("widget", "widget-1", func(th *thing) { th.model = &widget{Size: types.Int64Value(2)} })
		})}},

		// Problems in the state or the configuration.
		{"Incomplete state", []act{made, func(s *scene) {
			st := s.c.current(atA)
			o := attrsOf(st.value)
			o[attrID] = nullOf(o[attrID])
			st.value = o.value(st.value.Type())
		}, plans(atA, one)}},
		{"Unreadable state", []act{made, func(s *scene) { // this instance plays the one that is moved
			s.said = &s.c.moveIn(atA, awsProvider, "aws_widget", map[string]any{"size": 1}).messages
		}}},
		{"Resource not found after a move", []act{found(2, nil), func(s *scene) {
			s.c.moveIn(atA, awsProvider, "aws_widget", map[string]any{"id": "widget-9", "size": 1})
		}, plans(atA, one)}},
		{"Changed provider region", []act{made, func(s *scene) { s.c.region(otherPlace) }, plans(atA, one)}},
		{"Invalid tofu_address", []act{plans(atA, conf{"size": 1, "tofu_address": "nonsense"})}},
		{"Invalid tofu_key", []act{plans(atA+"[0]", conf{"size": 1, "tofu_address": atA, "tofu_key": ""})}},
		{"Duplicate address", []act{plans(atA, one), plans(atB, conf{"size": 1, "tofu_address": atA})}},
	}
}
