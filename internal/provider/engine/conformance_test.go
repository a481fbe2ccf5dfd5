package engine

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

func TestConformance(t *testing.T) {
	t.Parallel()
	conformance.Run(t, func(t *testing.T) conformance.Driver {
		w := newWorld(t)
		return nativeDriver{newCore(t, w, Of(widgetType(w)), Of(gadgetType(w)), Of(jointType(w)))}
	})
}

func TestConformanceWithStaleReads(t *testing.T) {
	t.Parallel()
	conformance.RunStale(t, func(t *testing.T) conformance.Driver {
		w := newWorld(t)
		w.lag = &conformance.Lag[*thing]{}
		c := newCore(t, w, Of(widgetType(w)), Of(gadgetType(w)), Of(jointType(w)))
		c.pace = 1
		return nativeDriver{c}
	})
}

// nativeDriver runs the conformance suite through the test harness. Its State is a map of entries.
type nativeDriver struct{ *core }

var conformanceTypes = map[conformance.Kind]string{
	conformance.Assigned: "widget", conformance.Named: "gadget", conformance.Child: "joint",
}

func (nativeDriver) TypeName(k conformance.Kind) string { return ourPrefix + conformanceTypes[k] }

func (nativeDriver) Traits() conformance.Traits {
	return conformance.Traits{AdoptUnmarked: true}
}

func (d nativeDriver) Apply(c conformance.Config, s conformance.State) conformance.Result {
	return d.command(c, s, func() []message {
		p := d.plan()
		if len(p.errors()) > 0 {
			return p.list
		}
		d.provider.Location.Memory = d.provider.Location.Memory.Fork()
		return slices.Concat(p.list, d.apply(p, deletesFirst).list)
	})
}

func (d nativeDriver) Import(c conformance.Config, s conformance.State, id string) conformance.Result {
	address := d.TypeName(c.Blocks[0].Kind) + "." + c.Blocks[0].Name
	return d.command(c, s, func() []message { return d.importID(address, id, nil).list })
}

func (d nativeDriver) command(c conformance.Config, s conformance.State, run func() []message) conformance.Result {
	arguments := ownership.Arguments{Native: true, PreviousEstates: c.PreviousEstates, OnExisting: c.OnExisting}
	if c.Estate != "" {
		arguments.Estate = &c.Estate
	}
	if diags := d.provider.SetOwnership(arguments, func(name string) string { return c.Env[name] }); diags.HasError() {
		return conformance.Result{State: s, Errors: fmt.Sprint(diags)}
	}
	d.entries, d.config = cloneEntries(s), map[string]conf{}
	for _, b := range c.Blocks {
		prefix := d.TypeName(b.Kind) + "."
		if d.hasInstance(prefix + b.MovedFrom) {
			d.rename(prefix+b.MovedFrom, prefix+b.Name)
		}
		d.set(prefix+b.Name, conformanceArguments(b))
		d.force[prefix+b.Name], d.cbd[prefix+b.Name] = c.Replace != 0, c.Replace == conformance.CreateFirst
	}
	d.provider.Declared = func(a markers.Address) (declared runstate.Declaration) {
		for _, b := range c.Blocks {
			if b.MovedFrom != "" && a.Type == d.TypeName(b.Kind) {
				declared.MovedFrom = []markers.Address{{Type: a.Type, Name: b.MovedFrom}}
			}
		}
		return declared
	}
	d.refresh, d.backwards = !c.NoRefresh, len(c.Blocks) == 0 // the parent's type sorts before the child's
	d.provider.Location = c.Location
	d.provider.Location.Memory = handoff.NewLocalMemory(d.t.TempDir())
	d.beginCommand()
	d.world.forget()
	defer d.world.lag.EndCommand()

	var result conformance.Result
	for _, m := range run() {
		if m.err {
			result.Errors += m.summary + ": " + m.detail + "\n"
		} else {
			result.Warnings += m.summary + ": " + m.detail + "\n"
		}
	}
	result.State, result.Instances, result.TagWrites = d.entries, len(d.entries), d.world.count("tags.Write")
	result.OtherWrites = len(d.world.writes()) - result.TagWrites
	return result
}

// deletesFirst orders the steps of replacements as dependencies would: the child's delete, the parent's, and then the creates.
func deletesFirst(steps []*step) (ordered []*step) {
	var rest []*step
	for _, st := range steps {
		if st.part == "delete" && st.action == replaces {
			ordered = slices.Insert(ordered, 0, st)
		} else {
			rest = append(rest, st)
		}
	}
	return append(ordered, rest...)
}

func conformanceArguments(b conformance.Block) conf {
	arguments := map[conformance.Kind]conf{
		conformance.Assigned: {"size": 1, "label": b.Value},
		conformance.Named:    {"name": conformance.ResourceName, "purpose": b.Value},
		conformance.Child:    {"gadget": conformance.ResourceName, "name": conformance.ResourceName, "policy": b.Value},
	}[b.Kind]
	if b.GeneratedName {
		delete(arguments, "name")
	}
	maps.Copy(arguments, b.Arguments)
	return arguments
}

func cloneEntries(s conformance.State) map[string]*entry {
	entries, _ := s.(map[string]*entry)
	out := map[string]*entry{}
	for address, e := range entries {
		out[address] = &entry{current: new(*e.current)}
	}
	return out
}

func (nativeDriver) EditPrivate(s conformance.State, edit func([]byte) []byte) conformance.State {
	entries := cloneEntries(s)
	for _, e := range entries {
		e.current.private = edit(e.current.private)
	}
	return entries
}

func (d nativeDriver) Resources() (all []conformance.Resource) {
	for _, th := range d.world.existing() {
		r := conformance.Resource{ID: th.id, Tags: maps.Clone(th.tags)}
		switch model := th.model.(type) {
		case *widget:
			r.Kind, r.Value = conformance.Assigned, model.Label.ValueString()
		case *gadget:
			r.Kind, r.Value = conformance.Named, model.Purpose.ValueString()
		case *joint:
			r.Kind, r.Value = conformance.Child, model.Policy.ValueString()
		}
		all = append(all, r)
	}
	return all
}

func (d nativeDriver) SetTags(r conformance.Resource, tags map[string]string) {
	d.world.retag(conformanceTypes[r.Kind], r.ID, tags)
}
