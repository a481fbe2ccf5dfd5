package engine

import (
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// valuesT has an attribute of each kind. A part has a given name, a uid that AWS may choose, and a text that is compared by meaning.
var (
	partT = types.ObjectType{AttrTypes: map[string]attr.Type{
		"name": types.StringType, "text": foldedType{}, "uid": types.StringType,
	}}
	valuesT = types.ObjectType{AttrTypes: map[string]attr.Type{
		"plain": types.StringType, "text": foldedType{}, "words": types.ListType{ElemType: types.StringType},
		"block": types.ListType{ElemType: partT}, "parts": types.SetType{ElemType: partT},
	}}
)

// given is a part as it is configured, expected as the framework plans it, and made as AWS returns it.
func given(name string) conf     { return conf{"name": name} }
func expected(name string) conf  { return conf{"name": name, "uid": notYet} }
func made(name, uid string) conf { return conf{"name": name, "uid": uid} }

func list(v ...any) []any { return v }

// rawValues makes an object with one attribute.
func rawValues(t *testing.T, name string, v any) tftypes.Value {
	t.Helper()
	return configured(t, nil, valuesT.TerraformType(t.Context()), conf{name: v})
}

func TestKeepPrior(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		attr                      string
		config, plan, state, want any
	}{
		"computed keeps state":                {"plain", nil, notYet, "s", "s"},
		"computed null in state":              {"plain", nil, notYet, nil, nil},
		"configured unknown stays":            {"plain", notYet, notYet, "s", notYet},
		"configured value wins":               {"plain", "c", "c", "s", "c"},
		"spelling of a plain string counts":   {"plain", "A", "A", "a", "A"},
		"same meaning keeps the state's text": {"text", "A B", "A B", "ab", "ab"},
		"another meaning":                     {"text", "A C", "A C", "ab", "A C"},
		"configured null is not the state's":  {"text", nil, nil, "ab", nil},

		"absent list and empty list are one": {"words", nil, nil, list(), list()},
		"a written empty list stays":         {"words", list(), list(), nil, list()},
		"a computed list keeps state":        {"words", nil, notYet, list("a"), list("a")},
		"order of a list":                    {"words", list("a", "b"), list("a", "b"), list("b", "a"), list("a", "b")},

		"a block keeps text by meaning": {
			"block", list(conf{"text": "X Y"}), list(conf{"text": "X Y", "uid": notYet}), list(conf{"text": "xy", "uid": "1"}), list(conf{"text": "xy", "uid": "1"}),
		},
		"a new block":        {"block", list(given("a")), list(expected("a")), list(), list(expected("a"))},
		"an unknown in it":   {"block", list(conf{"name": notYet}), list(expected("a")), list(made("a", "1")), list(expected("a"))},
		"a set in any order": {"parts", list(given("b"), given("a")), list(expected("b"), expected("a")), list(made("a", "1"), made("b", "2")), list(made("a", "1"), made("b", "2"))},
		"a set with another element": {
			"parts", list(given("n"), given("a")), list(expected("n"), expected("a")), list(made("a", "1")), list(expected("n"), expected("a")),
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := keepPrior(t.Context(), valuesT, rawValues(t, tt.attr, tt.config), rawValues(t, tt.attr, tt.plan), rawValues(t, tt.attr, tt.state))
			if want := rawValues(t, tt.attr, tt.want); !got.Equal(want) {
				t.Errorf("\ngot    %s\nwanted %s", got, want)
			}
		})
	}
}

// An equivalent value is no change, and keeps its form.
func TestMeaning(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		attr      string
		was, live any
		same      bool
	}{
		"nothing":              {"text", "a", "a", true},
		"same meaning":         {"text", "A B", "ab", true},
		"another value":        {"text", "A B", "ac", false},
		"value removed":        {"text", "A B", nil, false},
		"value added":          {"text", nil, "ab", false},
		"order of a list":      {"words", list("a", "b"), list("b", "a"), false},
		"absent list":          {"words", nil, list(), true},
		"empty list":           {"words", list(), nil, true},
		"block came":           {"block", nil, list(given("a")), false},
		"block went":           {"block", list(given("a")), nil, false},
		"inside a block":       {"block", list(made("a", "1")), list(made("b", "1")), false},
		"text in a block":      {"block", list(conf{"text": "X Y"}), list(conf{"text": "xy"}), true},
		"set in another order": {"parts", list(conf{"text": "A B"}, conf{"text": "C D"}), list(conf{"text": "cd"}, conf{"text": "ab"}), true},
		"set element changed":  {"parts", list(made("a", "1")), list(made("a", "2")), false},
		"set element fewer":    {"parts", list(made("a", "1")), list(made("a", "1"), made("b", "2")), false},
	} {
		t.Run(name, func(t *testing.T) {
			was, live := rawValues(t, tt.attr, tt.was), rawValues(t, tt.attr, tt.live)
			if changed := changes(t.Context(), valuesT, was, live); (len(changed) == 0) != tt.same {
				t.Errorf("changes: %q", changed)
			}
			want := live
			if tt.same {
				want = was
			}
			if got := keepEquivalent(t.Context(), valuesT, was, live); !got.Equal(want) {
				t.Errorf("\ngot    %s\nwanted %s", got, want)
			}
		})
	}
	if got := changes(t.Context(), valuesT, rawValues(t, "parts", list(expected("a"))), rawValues(t, "parts", list(made("a", "1")))); !slices.Equal(got, []string{"parts"}) {
		t.Errorf("what is not known may change, and the changes are %q", got)
	}
}

func TestComplete(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct {
		attr             string
		plan, live, want any
	}{
		"known stays byte for byte":      {"text", "A B", "ab", "A B"},
		"known stays though live is not": {"plain", "a", "b", "a"},
		"unknown comes from live":        {"plain", notYet, "l", "l"},
		"unknown and nothing live":       {"plain", notYet, nil, nil},
		"planned null stays":             {"block", nil, list(made("a", "1")), nil},
		"block":                          {"block", list(expected("a")), list(made("a", "1")), list(made("a", "1"))},
		"block that is not there":        {"block", list(expected("a")), nil, list(given("a"))},
		"set by what is known":           {"parts", list(expected("a"), expected("b")), list(made("b", "2"), made("a", "1")), list(made("a", "1"), made("b", "2"))},
		"set keeps text":                 {"parts", list(conf{"text": "X Y", "uid": notYet}), list(conf{"text": "xy", "uid": "1"}), list(conf{"text": "X Y", "uid": "1"})},
		"set element that is not there":  {"parts", list(expected("a"), expected("b")), list(made("b", "2")), list(given("a"), made("b", "2"))},
		"empty list stays":               {"words", list(), nil, list()},
		"unknown list":                   {"words", notYet, list("a"), list("a")},
	} {
		t.Run(name, func(t *testing.T) {
			got := complete(t.Context(), valuesT, rawValues(t, tt.attr, tt.plan), rawValues(t, tt.attr, tt.live))
			if want := rawValues(t, tt.attr, tt.want); !got.Equal(want) {
				t.Errorf("\ngot    %s\nwanted %s", got, want)
			}
		})
	}
}

// TestBlocks checks that values the service picks within a block cause no diff, and that a change of one block leaves
// the others alone.
func TestBlocks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w, Of(lotType(w)))
	c.set(atL, conf{"nets": list(conf{"name": "A"}, conf{"name": "B", "zone": "mine"})})
	c.mustApply()
	c.mustBeClean()
	c.set(atL, conf{"nets": list(conf{"name": "n"}, conf{"name": "b", "zone": "mine"}, conf{"name": "A"})})
	p := c.plan()
	p.want(atL, updates)
	c.apply(p).wantNone(t)
	c.mustBeClean()
	zones := map[string]string{}
	for _, n := range modelOf[lot](w.thing("lot", c.id(atL))).Nets {
		zones[n.Name.ValueString()] = n.Zone.ValueString()
	}
	if want := map[string]string{"a": "z-a", "b": "mine", "n": "z-n"}; !maps.Equal(zones, want) {
		t.Errorf("the nets are %v, wanted %v", zones, want)
	}
}
