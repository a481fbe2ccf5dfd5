package engine

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// defaultTags makes default_tags; notYet is an unknown value.
func defaultTags(t *testing.T, of conf) types.Map {
	t.Helper()
	m := map[string]attr.Value{}
	for key, v := range of {
		if s, ok := v.(string); ok {
			m[key] = types.StringValue(s)
		} else {
			m[key] = types.StringUnknown()
		}
	}
	return types.MapValueMust(types.StringType, m)
}

// wantTags fails the test unless the resource has exactly these user tags, and the state has these tags and tags_all.
func (c *core) wantTags(address string, onObject map[string]string, tags, all conf) {
	c.t.Helper()
	kind := c.typeOf(address)[len("estate_"):]
	th := c.world.thing(kind, c.id(address))
	if got := markers.Strip(th.tags, false); !maps.Equal(got, onObject) {
		c.t.Errorf("the object carries %v, wanted %v", got, onObject)
	}
	for name, want := range map[string]conf{"tags": tags, "tags_all": all} {
		w := tftypes.NewValue(tagMapType, nil)
		if want != nil {
			w = configured(c.t, nil, tagMapType, want)
		}
		if got := c.attr(address, name); !got.Equal(w) {
			c.t.Errorf("%s is %s, wanted %s", name, got, w)
		}
	}
}

func TestTagsComeAndGo(t *testing.T) {
	t.Parallel()
	w, c := newWidget(t, conf{"size": 1, "tags": conf{"a": "1", "b": "2"}})
	id := c.id(atA)
	w.edit("widget", id, func(th *thing) { th.tags["cost-centre"] = "42" })
	c.mustBeClean()
	c.set(atA, conf{"size": 1, "tags": conf{"b": "3", "c": "4"}})
	c.mustApply()
	w.wantCalls("tags.Write")
	c.wantTags(atA, map[string]string{"b": "3", "c": "4", "cost-centre": "42"}, conf{"b": "3", "c": "4"}, conf{"b": "3", "c": "4"})
	c.set(atA, conf{"size": 1})
	c.mustApply()
	c.wantTags(atA, map[string]string{"cost-centre": "42"}, nil, conf{})
	c.mustBeClean()
	c.set(atA, conf{"size": 1, "tags": conf{}})
	c.mustApply()
	c.mustBeClean()
}

func TestDefaultTags(t *testing.T) {
	t.Parallel()
	_, c := widgets(t, nil)
	c.provider.DefaultTags = defaultTags(t, conf{"team": "a", "both": "default"})
	c.set(atA, conf{"size": 1, "tags": conf{"Name": "n", "both": "mine"}})
	c.mustApply()
	all := conf{"team": "a", "both": "mine", "Name": "n"}
	c.wantTags(atA, map[string]string{"team": "a", "both": "mine", "Name": "n"}, conf{"Name": "n", "both": "mine"}, all)
	c.mustBeClean()

	// A changed default changes only tags_all, and not tags.
	c.provider.DefaultTags = defaultTags(t, conf{"team": "b", "new": "x"})
	p := c.plan()
	p.want(atA, updates)
	if !p.attr(atA, "tags").Equal(attribute(t, p.entries[atA].current.value, "tags")) {
		t.Errorf("a diff of tags: %v", p.diff(atA))
	}
	c.apply(p).wantNone(t)
	all = conf{"team": "b", "both": "mine", "Name": "n", "new": "x"}
	c.wantTags(atA, map[string]string{"team": "b", "both": "mine", "Name": "n", "new": "x"}, conf{"Name": "n", "both": "mine"}, all)
	c.mustBeClean()

	// Removing the defaults removes their keys, and keeps the user's.
	c.provider.DefaultTags = types.MapNull(types.StringType)
	c.mustApply()
	c.wantTags(atA, map[string]string{"both": "mine", "Name": "n"}, conf{"Name": "n", "both": "mine"}, conf{"Name": "n", "both": "mine"})
	c.mustBeClean()
}

// Tags that are unknown in the plan are resolved in the apply, and known ones keep their planned value.
func TestUnknownTags(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		tags     any
		defaults conf
		unknown  bool
		all      conf // of the plan
	}{
		"value":                   {conf{"a": notYet, "b": "2"}, nil, false, conf{"a": notYet, "b": "2"}},
		"map":                     {notYet, nil, true, nil},
		"map with defaults":       {notYet, conf{"d": "1"}, true, nil},
		"value of a default":      {conf{"b": "2"}, conf{"d": notYet}, false, conf{"b": "2", "d": notYet}},
		"default that is covered": {conf{"d": "2"}, conf{"d": notYet}, false, conf{"d": "2"}},
		"value over a default":    {conf{"d": notYet}, conf{"d": "1"}, false, conf{"d": notYet}},
	} {
		t.Run(name, func(t *testing.T) {
			for _, before := range []bool{false, true} {
				w, c := widgets(t, nil)
				if before {
					c.set(atA, conf{"size": 1, "tags": conf{"old": "1"}})
					c.mustApply()
				}
				c.set(atA, conf{"size": 1, "tags": tt.tags})
				if tt.defaults != nil {
					c.provider.DefaultTags = defaultTags(t, tt.defaults)
				}
				p := c.plan()
				p.wantNone(t)
				if all := p.attr(atA, "tags_all"); tt.unknown && all.IsKnown() || !tt.unknown && !all.Equal(configured(t, nil, tagMapType, tt.all)) {
					t.Errorf("tags_all is planned as %s", all)
				}
				c.set(atA, conf{"size": 1, "tags": settled(tt.tags)})
				if tt.defaults != nil {
					c.provider.DefaultTags = defaultTags(t, settled(tt.defaults).(conf))
				}
				c.apply(p).wantNone(t)
				c.mustBeClean()
				if th := w.thing("widget", c.id(atA)); slices.Contains(slices.Collect(maps.Values(th.tags)), "") {
					t.Errorf("an empty tag was written: %v", th.tags)
				}
			}
		})
	}
}

// settled is a map with its unknown values known.
func settled(v any) any {
	m, ok := v.(conf)
	if !ok {
		return conf{"late": "map"}
	}
	out := conf{}
	for key, v := range m {
		if out[key] = v; v == any(notYet) {
			out[key] = "late"
		}
	}
	return out
}

func TestForbiddenTagKeys(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		address, key string
		words        []string
	}{
		"marker":                {atA, "tofu-address-2", []string{"Reserved key in tags", "tofu-address-2"}},
		"marker in another way": {"estate_gadget.g", "TOFU-Estate", []string{"Reserved key in tags", "TOFU-Estate"}},
		"AWS's own":             {atA, "aws:x", []string{"Invalid tag key", "aws:x"}},
		"ignored":               {atA, "skip", []string{"Invalid tag key", "skip"}},
		"ignored by prefix":     {atA, "kubernetes.io/x", []string{"Invalid tag key", "kubernetes.io/x"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := newCore(t, w)
			c.provider.IgnoreKeys, c.provider.IgnorePrefixes = []string{"skip"}, []string{"kubernetes.io/"}
			arguments := conf{"tags": conf{tt.key: "v"}}
			if c.typeOf(tt.address) == "estate_widget" {
				arguments["size"] = 1
			}
			c.set(tt.address, arguments)
			c.plan().wantError(t, tt.words...)
			if len(w.journal) > 0 {
				t.Errorf("calls %v", w.journal)
			}
		})
	}
	// Where the service tells keys apart by case, another case is another key.
	_, c := newWidget(t, conf{"size": 1, "tags": conf{"TOFU-Estate": "v"}})
	c.mustBeClean()
}

// An import puts all user tags into tags, except ignored ones, AWS's own, and those that equal a default.
func TestTagsOfAnImport(t *testing.T) {
	t.Parallel()
	w, c := newWidget(t, conf{"size": 1, "tags": conf{"Name": "n"}})
	id := c.id(atA)
	w.edit("widget", id, func(th *thing) {
		maps.Copy(th.tags, map[string]string{"team": "a", "env": "other", "aws:stack": "s", "skip": "1", "found": "f"})
	})
	c.lose(atA)
	c.provider.DefaultTags = defaultTags(t, conf{"team": "a", "env": "prod"})
	c.provider.IgnoreKeys = []string{"skip"}
	c.importID(atA, id, nil).wantNone(t)
	if got, want := c.attr(atA, "tags"), configured(t, nil, tagMapType, conf{"Name": "n", "env": "other", "found": "f"}); !got.Equal(want) {
		t.Errorf("tags are %s", got)
	}
	c.set(atA, conf{"size": 1, "tags": conf{"Name": "n"}})
	c.mustApply()
	c.mustBeClean()
	got := markers.Strip(w.thing("widget", id).tags, false)
	if want := map[string]string{"Name": "n", "team": "a", "env": "prod", "aws:stack": "s", "skip": "1"}; !maps.Equal(got, want) {
		t.Errorf("the object carries %v", got)
	}
}

// Too many tags are an error in the plan, or in the apply if others have tagged the resource.
func TestTooManyTags(t *testing.T) {
	t.Parallel()
	many := conf{}
	for i := range 47 {
		many[fmt.Sprintf("k%d", i)] = "v"
	}
	w, c := newWidget(t, conf{"size": 1, "tags": many})
	c.set(atA, conf{"size": 1, "tags": with(many, conf{"one": "more"})})
	c.plan().wantError(t, "Too many tags", "51 tags", "AWS allows 50")
	c.set("estate_widget.b[0]", conf{"size": 1, "tags": many}) // a slot is one more
	c.set(atA, conf{"size": 1, "tags": many})
	c.plan().wantError(t, "estate_widget.b[0]", "Too many tags")
	c.remove("estate_widget.b[0]")

	id := c.id(atA)
	w.edit("widget", id, func(th *thing) { th.tags["foreign"] = "x" })
	c.set(atA, conf{"size": 1, "tags": with(many, conf{"k1": "w"})})
	c.plan().wantError(t, "Too many tags", id, "51 tags", "AWS allows 50", "or from the resource")

	// A tag that is added after the plan is noticed before the write.
	w.edit("widget", id, func(th *thing) { delete(th.tags, "foreign") })
	p := c.plan()
	w.edit("widget", id, func(th *thing) { th.tags["foreign"] = "x" })
	w.forget()
	c.apply(p).wantError(t, "51 tags", "AWS allows 50")
	w.wantCalls()
}

// A service that folds case has one key where the configuration changes its spelling.
func TestTagsOfAServiceThatFoldsCase(t *testing.T) {
	t.Parallel()
	w, c := gadgets(t, nil)
	const address = "estate_gadget.g"
	c.set(address, conf{"name": "g", "tags": conf{"Team": "a"}})
	c.mustApply()
	w.edit("gadget", "g", func(th *thing) { delete(th.tags, "Team"); th.tags["TEAM"] = "a" })
	c.mustBeClean()
	c.set(address, conf{"name": "g"})
	c.mustApply()
	if th := w.thing("gadget", "g"); len(markers.Strip(th.tags, true)) > 0 {
		t.Errorf("the object carries %v", th.tags)
	}
	c.mustBeClean()
}

func TestIgnoredDefaultTagIsWrittenOnce(t *testing.T) {
	t.Parallel()
	_, c := widgets(t, nil)
	c.provider.DefaultTags, c.provider.IgnoreKeys = defaultTags(t, conf{"deployed": "monday", "team": "a"}), []string{"deployed"}
	c.set(atA, conf{"size": 1})
	c.mustApply()
	c.provider.DefaultTags = defaultTags(t, conf{"deployed": "friday", "team": "a"})
	c.mustBeClean()
	c.wantTags(atA, map[string]string{"deployed": "monday", "team": "a"}, nil, conf{"team": "a"})

	c.provider.IgnoreKeys, c.refresh = []string{"deployed", "team"}, false
	c.mustApply()
	c.wantTags(atA, map[string]string{"deployed": "monday", "team": "a"}, nil, conf{})
}
