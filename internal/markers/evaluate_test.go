package markers

import (
	"strings"
	"testing"
)

// TestVerdicts covers every verdict, and repeats its actions independently of the table.
func TestVerdicts(t *testing.T) {
	const expected, planned = "estate_vpc.was", "estate_vpc.main"
	type tags map[string]string
	tagged := func(address, binding string) tags {
		return tags{"tofu-estate": "prod", "tofu-address": address, "tofu-binding": binding}
	}
	covered := map[Verdict]bool{}
	for _, c := range []struct {
		name    string
		binding string // the expected binding; the prefixes "unwritten:" and "seen:" set those fields
		tags    tags
		want    Verdict
		actions [4]Action // read, update, delete, import
	}{
		{"ours", "b1", tagged(expected, "b1"), OursBound, [4]Action{Clean, Proceed, Proceed, Allow}},
		{"ours by the plan", "b1", tagged(planned, "b1"), OursBound, [4]Action{Clean, Proceed, Proceed, Allow}},
		{"ours by prefix", "b1", tagged("aws_vpc.was", "b1"), OursBound, [4]Action{Clean, Proceed, Proceed, Allow}},
		{"no binding on it", "b1", tagged(planned, ""), OursUnbound, [4]Action{Warn, ProceedAndRebind, Proceed, Allow}},
		{"no binding at all", "", tagged(planned, ""), OursUnbound, [4]Action{Warn, ProceedAndRebind, Proceed, Allow}},
		{"another binding", "b1", tagged(planned, "b2"), Rebound, [4]Action{Warn, Reject, Forget, Allow}},
		{"any text is a binding", "b1", tagged(expected, "?"), Rebound, [4]Action{Warn, Reject, Forget, Allow}},
		{"imported", "", tagged(planned, "b2"), OursUnexpected, [4]Action{ShowUnconfirmed, ProceedAndRebind, Forget, Allow}},
		{"moved in, bound since", "seen:b1", tagged(expected, "b2"), OursUnexpected, [4]Action{ShowUnconfirmed, ProceedAndRebind, Forget, Allow}},
		{"moved in", "seen:b1", tagged(expected, "b1"), OursSeen, [4]Action{ShowUnconfirmed, ProceedAndRebind, Proceed, Fail}},
		{"interrupted before the tags", "unwritten:b1", tags{"Name": "x"}, NeverTagged, [4]Action{ShowNull, ProceedAndRetag, Proceed, Allow}},
		{"interrupted, and bound by another without an estate", "unwritten:b1", tags{"tofu-binding": "b2"}, MalformedTags, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"interrupted after the tags", "unwritten:b1", tagged(expected, "b1"), OursBound, [4]Action{Clean, Proceed, Proceed, Allow}},
		{"interrupted, and adopted since", "unwritten:b1", tagged(expected, "b2"), Rebound, [4]Action{Warn, Reject, Forget, Allow}},
		{"third address, our binding", "b1", tagged("estate_vpc.third", "b1"), MovedBound, [4]Action{ShowDrift, ProceedAndRetag, Reject, Fail}},
		{"third address, other binding", "b1", tagged("estate_vpc.third", "b2"), OtherInstance, [4]Action{ShowDrift, Reject, Reject, Allow}},
		{"third address, no binding", "b1", tagged("estate_vpc.third", ""), OtherInstance, [4]Action{ShowDrift, Reject, Reject, Allow}},
		{"third address, never bound", "", tagged("estate_vpc.third", "b2"), OtherInstance, [4]Action{ShowDrift, Reject, Reject, Allow}},
		{"another estate", "b1", tags{"tofu-estate": "dev", "tofu-address": planned, "tofu-binding": "b1"}, OfOtherEstate, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"estate gone", "b1", tags{"tofu-address": planned, "tofu-binding": "b1"}, TagsRemovedBound, [4]Action{ShowDrift, ProceedAndRetag, Reject, Fail}},
		{"malformed, our binding", "b1", tagged("", "b1"), TagsRemovedBound, [4]Action{ShowDrift, ProceedAndRetag, Reject, Fail}},
		{"wrong type, our binding", "b1", tagged("estate_eip.x", "b1"), TagsRemovedBound, [4]Action{ShowDrift, ProceedAndRetag, Reject, Fail}},
		{"malformed", "b1", tagged("", "b2"), MalformedTags, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"malformed, no binding", "b1", tagged("x", ""), MalformedTags, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"malformed, never bound", "", tagged("x", ""), MalformedTags, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"estate gone, bound by another", "b1", tags{"tofu-address": planned, "tofu-binding": "b2"}, MalformedTags, [4]Action{ShowDrift, Reject, Reject, Fail}},
		{"stripped", "b1", tags{"Name": "x"}, TagsRemoved, [4]Action{ShowDrift, ProceedAndRetag, Reject, Fail}},
		{"never tagged", "", tags{"Name": "x"}, NeverTagged, [4]Action{ShowNull, ProceedAndRetag, Proceed, Allow}},
		{"estate gone, never bound", "", tags{"tofu-binding": "b2"}, NeverTagged, [4]Action{ShowNull, ProceedAndRetag, Proceed, Allow}},
	} {
		e := Expectation{Estate: "prod", Address: expected, Binding: c.binding}
		if seen, ok := strings.CutPrefix(c.binding, "seen:"); ok {
			e.Binding, e.Seen = "", seen
		}
		e.Binding, e.Unwritten = strings.CutPrefix(e.Binding, "unwritten:")
		got, class := Evaluate(e, Query{Estates: []string{"prod", "old"}, Address: mustParse(t, planned), Type: "estate_vpc"}, c.tags)
		if got != c.want {
			t.Errorf("%s: verdict %d, want %d", c.name, got, c.want)
		}
		if all := [4]Action{got.OnRead(), got.OnUpdate(), got.OnDelete(), got.OnImport()}; all != c.actions {
			t.Errorf("%s: actions %v, want %v", c.name, all, c.actions)
		}
		if got >= Rebound && got != OursSeen && class.Why == "" {
			t.Errorf("%s: no reason", c.name)
		}
		covered[got] = true
	}
	if len(covered) != len(actionsByVerdict) {
		t.Errorf("%d of %d verdicts are covered", len(covered), len(actionsByVerdict))
	}
	for _, v := range []Verdict{NoVerdict, -1, 99} {
		if v.OnUpdate() != Reject || v.OnDelete() != Reject || v.OnRead() != Reject || v.OnImport() != Reject {
			t.Errorf("the unknown verdict %d does something", v)
		}
	}
}

func TestEvaluateAddresses(t *testing.T) {
	tags := map[string]string{"tofu-estate": "old", "tofu-address": "estate_vpc.was"}
	estates := []string{"prod", "old"}
	planned := mustParse(t, "estate_vpc.main")
	for name, c := range map[string]struct {
		e       Expectation
		planned Address
		estates []string
		want    Verdict
	}{
		"expected":            {Expectation{Address: "estate_vpc.was"}, Address{}, estates, OursUnbound},
		"expected or planned": {Expectation{Address: "estate_vpc.was"}, planned, estates, OursUnbound},
		"untrusted address":   {Expectation{}, planned, estates, OtherInstance},
		"neither":             {Expectation{}, Address{}, estates, OtherInstance},
		"estate not ours":     {Expectation{Estate: "old", Address: "estate_vpc.was"}, planned, estates[:1], OfOtherEstate},
		"no estates":          {Expectation{Address: "estate_vpc.was"}, planned, nil, OfOtherEstate},
	} {
		got, class := Evaluate(c.e, Query{Estates: c.estates, Address: c.planned, Type: "estate_vpc"}, tags)
		if got != c.want || class.Older != (got == OursUnbound) {
			t.Errorf("%s: verdict %d, older %v", name, got, class.Older)
		}
	}
	_, class := Evaluate(Expectation{Address: "estate_vpc.was", Binding: "b1"}, Query{Estates: estates, Address: planned, Type: "estate_vpc"},
		map[string]string{"tofu-estate": "prod", "tofu-address": "estate_vpc.main", "tofu-binding": "b2"})
	if !strings.Contains(class.Why, "another state or instance has adopted it (b2, not b1)") {
		t.Errorf("why: %q", class.Why)
	}
}
