package markers

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var addressSeeds = []string{
	"", "estate_vpc.main", "estate_eip.x[2]", `estate_eip.x["2"]`, `module.a["x.y"].module.b[0].estate_x.y["10.0.0.0/16"]`,
	`estate_x.y["a@db"]`, `estate_x.y["a+000028b"]`, `estate_x.y["é(日)+:. /=_-"]`, "module.x", "module.module.a.module",
	"data.a.b", `x.y["`, `x.y["\"]`, "x.y[01]", "aws_vpc.größe", "estate_x.y:a", `estate_x.y["😀"]`, "x.y[\"\xff\"]",
	"x.y:+", "x.y:+FFFFFF", "x.y:+00002", "x.y:@", "module.a:x.y.z", `x.y["a"]["b"]`, "a.b.c", "module.net.aws_vpc",
}

// sameForTags returns the address with decimal keys as numbers, because a tag does not distinguish them.
func sameForTags(a Address) string {
	fold := func(i Index) Index {
		if n, ok := decimal(i.Key); ok && i.Kind == KeyIndex {
			return Index{Kind: CountIndex, Number: n}
		}
		return i
	}
	b := a
	b.Index, b.Module = fold(a.Index), nil
	for _, s := range a.Module {
		b.Module = append(b.Module, Step{Name: s.Name, Index: fold(s.Index)})
	}
	return b.String()
}

// FuzzAddress checks that parsing reverses rendering, and decoding reverses escaping, for every valid address.
func FuzzAddress(f *testing.F) {
	for _, s := range addressSeeds {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		target, targetErr := ParseTarget(text)
		a, err := Parse(text)
		if err != nil {
			if a.String() != "" || err.Error() == "" {
				t.Fatalf("Parse(%q) = %s and an error", text, a)
			}
			return
		}
		if a.String() != text {
			t.Fatalf("Parse(%q) renders as %q", text, a)
		}
		value := a.Escaped()
		if !WellFormed(value) || !Canonical(value) || Matches(value, text) != Current || valueType(value) != a.Type {
			t.Fatalf("%q: well-formed %v, canonical %v, match %d", value, WellFormed(value), Canonical(value), Matches(value, text))
		}
		if back, ok := Decode(value); !ok || back.String() != sameForTags(a) {
			t.Fatalf("%q decodes to %q", value, back)
		}
		parts, err := Split(value)
		if err != nil || strings.Join(parts, "") != value {
			t.Fatalf("%q splits into %q, %v", value, parts, err)
		}
		for i, part := range parts {
			if n := utf8.RuneCountInString(part); n > MaxValue || n < MaxValue && i < len(parts)-1 {
				t.Fatalf("part %d of %q has %d characters", i, value, n)
			}
			if err := checkValue(part); err != nil {
				t.Fatalf("part %q: %v", part, err)
			}
		}
		if targetErr != nil || !target.Covers(a) {
			t.Fatalf("%q does not cover itself: %v", text, targetErr)
		}
		for _, older := range []string{escapeOlder(text), escapeOldest(text)} {
			if m := Matches(older, text); m == NoMatch && !Canonical(older) {
				t.Fatalf("the older escaping %q of %q is lost", older, text)
			}
		}
	})
}

// FuzzDistinct checks that two addresses share a tag value only if they differ as x[2] and x["2"] do, and that an older
// escaping never matches the current escaping of another address.
func FuzzDistinct(f *testing.F) {
	f.Add("m", "a", "n", "b", "m", "a", "n", "c")
	f.Add("m", "a.b", "n", "2", "m", "a@db", "n", "02")
	f.Add("m", "x.module.b", "n", "+", "m", "x", "n", "++")
	f.Add("m", "", "n", "a(b", "m", "", "n", "a+000028b")
	f.Fuzz(func(t *testing.T, m1, k1, n1, l1, m2, k2, n2, l2 string) {
		build := func(m, k, n, l string) (Address, bool) {
			text := "estate_x." + n
			if l != "" {
				text += `["` + l + `"]`
			}
			if m != "" && k != "" {
				text = "module." + m + `["` + k + `"].` + text
			}
			a, err := Parse(text)
			return a, err == nil
		}
		a, ok := build(m1, k1, n1, l1)
		b, ok2 := build(m2, k2, n2, l2)
		if !ok || !ok2 {
			return
		}
		same := sameForTags(a) == sameForTags(b)
		if (a.Escaped() == b.Escaped()) != same {
			t.Fatalf("%s and %s: the values %q and %q", a, b, a.Escaped(), b.Escaped())
		}
		if m := Matches(a.Escaped(), b.String()); (m == Current) != same || m == Older {
			t.Fatalf("the value of %s matches %s: %d", a, b, m)
		}
	})
}

// FuzzEvaluate checks that any tags get a verdict with actions, and that no tags allow a change to another owner's
// resource.
func FuzzEvaluate(f *testing.F) {
	f.Add("prod", "estate_vpc.main", "", "3", "b1", "b1", "estate_vpc.main", "Tofu-Estate", "x", true)
	f.Add("", "estate_vpc.main", "", "", "b2", "b1", "estate_vpc.main", "tofu-address-3", "x", false)
	f.Add("dev", "estate_vpc.main", "b", "x", "b1", "b1", "", "Name", "", false)
	for _, s := range addressSeeds {
		f.Add("prod", s, "", "", "b1", "b1", "", "Name", "", false)
	}
	f.Add("old", "aws_vpc.main", "", "", "", "", "estate_vpc.main", "TOFU-ADDRESS", "", true)
	f.Fuzz(func(t *testing.T, estate, address, address2, slot, binding, expected, expectedAddress, key, value string, fold bool) {
		tags := map[string]string{EstateKey: estate, AddressKeys[0]: address, BindingKey: binding, SlotKey: slot}
		if address2 != "" {
			tags[AddressKeys[1]] = address2
		}
		tags[key] = value
		before := maps.Clone(tags)
		e := Expectation{Address: expectedAddress, Binding: expected}
		planned := Address{Type: "estate_vpc", Name: "main"}
		q := Query{Estates: []string{"prod", "old"}, Address: planned, Type: "estate_vpc", FoldCase: fold}
		v, c := Evaluate(e, q, tags)
		if _, ok := actionsByVerdict[v]; !ok {
			t.Fatalf("verdict %d has no actions", v)
		}
		if class := Classify(tags, q); class.Kind == Ours && !slices.Contains(slices.Collect(Spellings(q.Address)), Escape(class.Observed.Value)) {
			t.Fatalf("a search leaves out %v, whose kind is %d", tags, class.Kind)
		}
		if again, _ := Evaluate(e, q, tags); again != v || !maps.Equal(tags, before) {
			t.Fatalf("verdict %d, then %d; tags %v", v, again, tags)
		}
		o := c.Observed
		update, remove := v.OnUpdate(), v.OnDelete()
		if o.Estate != "" && o.Estate != "prod" && o.Estate != "old" && (update != Reject || remove != Reject) {
			t.Fatalf("another estate's resource: verdict %d", v)
		}
		if o.Binding != "" && e.Binding != "" && o.Binding != e.Binding && (update != Reject || remove == Proceed) {
			t.Fatalf("another instance's resource: verdict %d", v)
		}
		if remove == Proceed && c.Kind != Ours && v != NeverTagged {
			t.Fatalf("verdict %d deletes what is not ours", v)
		}
		set, surplus := Marker{Estate: "prod", Address: planned, Binding: "b"}.Diff(tags, fold)
		for _, k := range surplus {
			delete(tags, k)
		}
		for k := range tags {
			if folded, ok := markerKey(k, fold); ok && set[folded] != "" {
				delete(tags, k) // on such a service, setting one spelling replaces the other
			}
		}
		maps.Copy(tags, set)
		for k := range tags {
			if folded, ok := markerKey(k, fold); ok && k != folded {
				tags[folded] = tags[k]
				delete(tags, k)
			}
		}
		if v, c := Evaluate(Expectation{Binding: "b"}, q, tags); v != OursBound || c.Older {
			t.Fatalf("after the marker is written: verdict %d, %v", v, tags)
		}
	})
}

// FuzzTagValue checks the parsers of tag values, which anyone with permission to tag can write.
func FuzzTagValue(f *testing.F) {
	for _, seed := range append([]string{"0", "4294967296", "007", "01arz3ndektsv4rrffq69g5fav@s3/prod/f3k9", "@"}, addressSeeds...) {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, value string) {
		if a, ok := Decode(value); Canonical(value) && (!ok || a.Escaped() != value) {
			t.Fatalf("the canonical value %q decodes to %q", value, a)
		}
		if slot, err := ParseSlot(value); err == nil && FormatSlot(slot) != value {
			t.Fatalf("the slot %q parses to %d", value, slot)
		}
		if at, ok := BindingTime(value); ok && at.IsZero() || !strings.HasSuffix(value, BindingLocation(value)) {
			t.Fatalf("the binding %q has the time %v and the location %q", value, at, BindingLocation(value))
		}
	})
}
