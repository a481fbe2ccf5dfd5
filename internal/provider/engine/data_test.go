package engine

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// of returns the ownership tags of another estate's resource.
func of(estate string, tags map[string]string) map[string]string {
	return tagsWith(tags, "tofu-estate", estate)
}

// searchable is a widget whose listing takes filters on the color.
func searchable(w *world) ResourceType[widget] {
	d := widgetType(w)
	d.Search = func(_ context.Context, s *awsclient.Session, filters []Filter) iter.Seq2[Live[widget], error] {
		return func(yield func(Live[widget], error) bool) {
			var found []Live[widget]
			err := w.call("widget.Search", s.Region, fmt.Sprint(filters), func() error {
				for _, th := range w.listLocked("widget", s.Region) {
					l := liveOf[widget](th)
					if !slices.ContainsFunc(filters, func(f Filter) bool {
						return f.Name != "color" || !slices.Contains(f.Values, l.Model.Color.ValueString())
					}) {
						found = append(found, l)
					}
				}
				return nil
			})
			for _, l := range found {
				if !yield(l, nil) {
					return
				}
			}
			if err != nil {
				yield(Live[widget]{}, err)
			}
		}
	}
	return d
}

// A data source shows the same values as the resource's state, and its other tags too.
func TestDataShowsTheResource(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	c.set("estate_widget.a[1]", conf{
		"size": 1, "label": "x", "rule": "Allow All", "hint": "h", "tags": conf{"Name": "a", "Skip": "b"},
	})
	c.mustApply()
	id, binding := c.id("estate_widget.a[1]"), c.text("estate_widget.a[1]", attrBinding)
	c.provider.IgnoreKeys = []string{"Skip"}
	for name, arguments := range map[string]conf{
		"by key":     {"id": id},
		"by address": {"tofu_address": atA, "tofu_key": "1"},
		"by tags":    {"tags": conf{"Name": "a"}},
	} {
		w.forget()
		got := c.data("estate_widget", arguments)
		got.wantNone(t)
		is, state := attrsOf(got.value), attrsOf(c.current("estate_widget.a[1]").value)
		for _, name := range []string{"arn", "color", "fingerprint", "label", "late", "size", "id", "region", "tofu_estate", "tofu_slot", "tofu_binding"} {
			if !is[name].Equal(state[name]) {
				t.Errorf("%s: %s is %s, the resource's is %s", name, name, is[name], state[name])
			}
		}
		got.wantText("rule", "allowall")
		got.wantText("tofu_binding", binding)
		if tags := knownTags(is["tags"]); !maps.Equal(tags, map[string]string{"Name": "a"}) {
			t.Errorf("%s: the tags are %v", name, tags)
		}
		for _, name := range []string{"hint", "force", "timeouts", "tags_all", "on_existing", "adopt_unmarked", "tofu_on_destroy", "filter"} {
			if _, there := is[name]; there {
				t.Errorf("the data source has %s", name)
			}
		}
		w.wantNoWrites()
	}
	if got := c.data("estate_widget", conf{"id": id}); text(got.attr("tofu_address")) != "estate_widget.a[1]" || !got.attr("tofu_key").IsNull() {
		t.Errorf("the address by key is %s and %s", got.attr("tofu_address"), got.attr("tofu_key"))
	}
	got := c.data("estate_widget", conf{"tofu_address": atA, "tofu_key": "1"})
	got.wantText("tofu_address", atA)
	got.wantText("tofu_key", "1")
}

// Resources that are deleted, or in another account or region, do not match. Unreadable ones are reported.
func TestDataSkipsUnusableResources(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	tags := func() map[string]string { return tagsWith(of("network", marked(atA, aBinding)), "Name", "n") }
	dead, foreign := w.addWidget(1, tags()), w.addWidget(1, tags())
	far := w.add(thing{kind: "widget", region: otherPlace, tags: tags(), model: &widget{Size: types.Int64Value(1)}})
	w.setState("widget", dead, Gone, "terminated")
	w.edit("widget", foreign, func(th *thing) { th.owner = foreignAccountID })
	damaged := w.addWidget(1, map[string]string{"tofu-estate": "network"})
	asked := conf{"tofu_address": atA, "tofu_estate": "network"}
	c.data("estate_widget", asked).wantError(t, "Resource not found", "malformed ownership tags", damaged)
	c.data("estate_widget", conf{"tags": conf{"Name": "n"}}).wantError(t, "Resource not found", `Name = "n"`, testRegion)
	c.data("estate_widget", conf{"id": dead}).wantError(t, "Resource not found", dead, "terminated")
	c.data("estate_widget", conf{"id": foreign}).wantError(t, "Resource not found", foreign+" belongs to the account "+foreignAccountID)
	c.data("estate_widget", conf{"id": far}).wantError(t, "Resource not found", far, testRegion)

	got := c.data("estate_widget", conf{"tofu_address": atA, "tofu_estate": "network", "region": otherPlace})
	got.wantText("id", far)
	got.wantText("region", otherPlace)
	c.data("estate_widget", conf{"id": far, "region": otherPlace}).wantText("id", far)

	living := w.addWidget(1, tags())
	c.data("estate_widget", asked).wantText("id", living)
	c.data("estate_widget", conf{"tags": conf{"Name": "n"}}).wantText("id", living)
	twin := w.addWidget(1, tags())
	c.data("estate_widget", asked).wantError(t, "Multiple resources found", atA, `"network"`, living, twin)
	c.data("estate_widget", conf{"tags": conf{"Name": "n"}}).wantError(t, "Multiple resources found", living, twin)
	w.wantNoWrites()
}

// Lookup by the service's filters, combined with tags.
func TestDataByFilter(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(searchable(w)))
	red := w.addWidget(1, map[string]string{"Name": "n"})
	w.addWidget(1, map[string]string{"Name": "m"})
	w.edit("widget", red, remodel(func(m *widget) { m.Color = types.StringValue("red") }))
	color := func(values ...any) conf { return conf{"name": "color", "values": values} }
	w.forget()
	got := c.data("estate_widget", conf{"filter": []any{color("red", "blue")}})
	got.wantText("id", red)
	if n := len(elements(got.attr("filter"))); n != 1 || w.count("widget.List") != 0 || w.count("widget.Search") != 1 {
		t.Errorf("%d filters are shown; the calls are %v", n, w.journal)
	}
	c.data("estate_widget", conf{"filter": []any{color("red", "grey")}, "tags": conf{"Name": "n"}}).wantText("id", red)
	c.data("estate_widget", conf{"filter": []any{color("red", "grey")}}).wantError(t, "Multiple resources found", `color among ["red" "grey"]`)
	c.data("estate_widget", conf{"filter": []any{color("blue")}}).wantError(t, "Resource not found", `color among ["blue"]`)
	c.data("estate_widget", conf{"filter": []any{color("red")}, "tofu_estate": "network"}).wantError(t, "Resource not found", `"network"`)
	w.deny("widget.Search")
	c.data("estate_widget", conf{"filter": []any{color("red")}}).wantError(t, "AWS call failed", "AccessDenied")
	w.wantNoWrites()
}

// Named and untaggable resources are read by their keys.
func TestDataByKey(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	c.set(atG, conf{"name": "g", "purpose": "p"})
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "Allow"})
	c.order = []string{atG}
	c.mustApply()
	got := c.data("estate_gadget", conf{"name": "g"})
	got.wantText("purpose", "p")
	got.wantText("tofu_address", atG)
	c.data("estate_gadget", conf{"tofu_address": atG}).wantText("name", "g")
	got = c.data("estate_joint", conf{"gadget": "g", "name": "j"})
	got.wantText("id", "g:j")
	got.wantText("policy", "allow")
	c.data("estate_joint", conf{"gadget": "g", "name": "x"}).wantError(t, "Resource not found", "the key g:x", "this account")
	w.deny("gadget.Get")
	c.data("estate_gadget", conf{"name": "x"}).wantError(t, "AWS call failed", "AccessDenied")
}

// Exactly one kind of lookup is allowed, with valid arguments. Unknown arguments pass validation.
func TestDataArguments(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(searchable(w)), Of(gadgetType(w)), Of(jointType(w)))
	const kind = "estate_widget"
	for name, tt := range map[string]struct {
		kind string
		says conf
		want []string
	}{
		"none":                {kind, conf{}, []string{"At least one", "filter", "id", "tags", "tofu_address"}},
		"no tags":             {"estate_gadget", conf{"tags": conf{}}, []string{"tags", "at least 1"}},
		"address and key":     {kind, conf{"tofu_address": atA, "id": "x"}, []string{"cannot be specified", "id", "tofu_address"}},
		"address and tags":    {kind, conf{"tofu_address": atA, "tags": conf{"a": "b"}}, []string{"cannot be specified", "tofu_address", "tags"}},
		"key and filter":      {kind, conf{"id": "x", "filter": []any{conf{"name": "a", "values": []any{"b"}}}}, []string{"cannot be specified", "id", "filter"}},
		"another type":        {kind, conf{"tofu_address": atG}, []string{"Invalid tofu_address", "estate_gadget", `tofu_address = "estate_widget.NAME"`}},
		"no address":          {kind, conf{"tofu_address": "widget"}, []string{"Invalid tofu_address"}},
		"two keys":            {kind, conf{"tofu_address": atA + "[1]", "tofu_key": "2"}, []string{"Invalid tofu_key"}},
		"key without address": {kind, conf{"id": "x", "tofu_key": "1"}, []string{`"tofu_address" must be specified when "tofu_key"`}},
		"estate without use":  {kind, conf{"id": "x", "tofu_estate": "prod"}, []string{"cannot be specified", "tofu_estate"}},
		"marker in tags":      {kind, conf{"tags": conf{"tofu-address": "x"}}, []string{"Reserved key in tags", `Remove "tofu-address"`}},
		"folded marker":       {"estate_gadget", conf{"tags": conf{"Tofu-Address": "x"}}, []string{"Reserved key in tags"}},
		"empty id":            {kind, conf{"id": ""}, []string{"id", "at least 1"}},
		"empty estate":        {kind, conf{"tofu_address": atA, "tofu_estate": ""}, []string{"tofu_estate", "at least 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := c.data(tt.kind, tt.says)
			got.wantError(t, tt.want...)
		})
	}
	for name, arguments := range map[string]conf{
		"address": {"tofu_address": notYet}, "key": {"tofu_address": atA, "tofu_key": notYet}, "estate": {"tofu_address": atA, "tofu_estate": notYet},
		"id": {"id": notYet}, "id beside an address": {"id": notYet, "tofu_address": atA}, "tags": {"tags": notYet}, "a tag": {"tags": conf{"a": notYet}},
		"filter": {"filter": notYet}, "values": {"filter": []any{conf{"name": "a", "values": notYet}}},
	} {
		var m messages
		if c.start(false).validateData(&m, kind, arguments); len(m.list) > 0 {
			t.Errorf("unknown %s: %v", name, m.list)
		}
	}
	var m messages
	if c.start(false).validateData(&m, "estate_joint", conf{"gadget": notYet, "name": "j"}); len(m.list) > 0 {
		t.Errorf("an unknown part of a key: %v", m.list)
	}
	if n := w.count("widget.") + w.count("gadget."); n > 0 {
		t.Errorf("%d calls", n)
	}
}

// A data source that is read during an apply sees what this walk has created, and what others have changed meanwhile.
func TestDataInAnApply(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	theirs := w.addWidget(1, of("network", marked(atB, aBinding)))
	gone := w.addWidget(1, of("network", marked(atA, aBinding)))
	c.set(atA, conf{"size": 1})
	c.set(atG, conf{"name": "g"})
	c.apply(c.plan()).wantNone(t)
	s, id := c.session, c.id(atA)
	s.data("estate_widget", conf{"tofu_address": atA}).wantText("id", id)
	s.data("estate_widget", conf{"id": id}).wantText("color", "grey")
	s.data("estate_gadget", conf{"tofu_address": atG}).wantText("name", "g")

	// Another type's call, or another provider, has changed the resource since.
	paint := func(id, color string) {
		w.edit("widget", id, remodel(func(m *widget) { m.Color = types.StringValue(color) }))
	}
	paint(id, "red")
	s.data("estate_widget", conf{"id": id}).wantText("color", "red")
	paint(id, "blue")
	s.data("estate_widget", conf{"tofu_address": atA}).wantText("color", "blue")

	// Each lookup in another estate lists again.
	asked := conf{"tofu_address": atB, "tofu_estate": "network"}
	s.data("estate_widget", asked).wantText("id", theirs)
	w.erase("widget", theirs)
	successor := w.addWidget(1, of("network", marked(atB, aBinding)))
	s.data("estate_widget", asked).wantText("id", successor)
	paint(successor, "green")
	s.data("estate_widget", asked).wantText("color", "green")

	// A stale response does not hide the new resource.
	w.edit("widget", id, func(th *thing) { th.hidden = 1 })
	s.data("estate_widget", conf{"tofu_address": atA}).wantText("id", id)
	w.edit("widget", id, func(th *thing) { th.hidden = 1 })
	s.data("estate_widget", conf{"id": id}).wantText("id", id)

	// What the walk has deleted stays absent, whatever a listing shows.
	s.walk.removed(resourceID{"estate_widget", testRegion, gone}, nil)
	s.data("estate_widget", conf{"tofu_address": atA, "tofu_estate": "network"}).wantError(t, "Resource not found")

	// A listing that fails may hide a second one.
	w.deny("widget.List")
	s.data("estate_widget", conf{"tofu_address": atA}).wantError(t, "AWS call failed", "AccessDenied")
}

// Nothing can be read while the provider configuration is unknown.
func TestDataOfAnUnknownProvider(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	id := w.addWidget(1, of("network", marked(atA, aBinding)))
	configured := c.provider
	c.provider.Session, c.provider.Unknown = nil, []string{"region"}
	for _, arguments := range []conf{{"id": id}, {"tofu_address": atA, "tofu_estate": "network"}, {"tags": conf{"Name": "a"}}} {
		c.data("estate_widget", arguments).wantError(t, "Provider configuration unknown", "region", "tofu apply -target")
	}
	if n := w.count("widget."); n > 0 {
		t.Errorf("%d calls", n)
	}
	// An unknown estate matters only to lookups that need it.
	c.provider = configured
	c.provider.Estate, c.provider.Unknown = types.StringUnknown(), []string{"estate"}
	c.data("estate_widget", conf{"tofu_address": atA}).wantError(t, "Provider configuration unknown", "estate")
	c.data("estate_widget", conf{"tofu_address": atA, "tofu_estate": "network"}).wantText("id", id)
	w.forget()
	c.data("estate_widget", conf{"id": id}).wantText("tofu_estate", "network")
	w.wantNever("widget.List") // of no estate
}
