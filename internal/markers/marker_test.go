package markers

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

func slot(n uint32) *uint32 { return &n }

func TestKeys(t *testing.T) {
	for key, want := range map[string][2]bool{ // exact, folded
		"tofu-estate": {true, true}, "tofu-address": {true, true}, "tofu-address-2": {true, true},
		"tofu-address-3": {true, true}, "tofu-address-4": {true, true}, "tofu-slot": {true, true},
		"tofu-binding": {true, true}, "tofu-pending": {true, true},
		"Tofu-Estate": {false, true}, "TOFU-ADDRESS-4": {false, true},
		"tofu-address-1": {}, "tofu-address-5": {}, "tofu-estates": {}, "": {}, "Name": {},
	} {
		if got := [2]bool{IsKey(key, false), IsKey(key, true)}; got != want {
			t.Errorf("IsKey(%q) = %v, want %v", key, got, want)
		}
	}
	tags := map[string]string{"tofu-estate": "e", "Tofu-Slot": "1", "Name": "x"}
	if got := Strip(tags, false); !maps.Equal(got, map[string]string{"Tofu-Slot": "1", "Name": "x"}) {
		t.Errorf("Strip: %v", got)
	}
	if got := Strip(tags, true); !maps.Equal(got, map[string]string{"Name": "x"}) || len(tags) != 3 {
		t.Errorf("Strip with folded case: %v", got)
	}
	if got := Strip(nil, false); got == nil || len(got) != 0 {
		t.Errorf("Strip(nil) = %v", got)
	}
}

func TestFilter(t *testing.T) {
	ours := map[string]string{"Tofu-Estate": "a"}
	for _, c := range []struct {
		estates []string
		fold    bool
		tags    map[string]string
		want    bool
	}{
		{nil, false, nil, true},
		{[]string{"a"}, false, nil, false},
		{[]string{"a"}, false, ours, false},
		{[]string{"a"}, true, ours, true},
		{[]string{"b", "a"}, true, ours, true},
		{[]string{"b"}, true, ours, false},
		{[]string{"a"}, false, map[string]string{"tofu-slot": "a"}, false},
	} {
		if got := (Filter{Estates: c.estates}).Matches(c.tags, c.fold); got != c.want {
			t.Errorf("%v matches %v: %v", c.estates, c.tags, got)
		}
	}
}

func TestMarkerTags(t *testing.T) {
	m := Marker{Estate: "prod", Address: mustParse(t, "estate_eip.x[3]"), Slot: slot(7), Binding: "01jd", Pending: "finish"}
	want := Tags{"tofu-estate": "prod", "tofu-address": "estate_eip.x:3", "tofu-slot": "7", "tofu-binding": "01jd", "tofu-pending": "finish"}
	got, err := m.Tags()
	if err != nil || !maps.Equal(got, want) {
		t.Errorf("%v, %v", got, err)
	}
	long := Marker{Estate: "prod", Address: mustParse(t, `estate_eip.x["`+ks(600)+`"]`)}
	got, err = long.Tags()
	if err != nil || len(got) != 4 || len(got["tofu-address-2"]) != MaxValue || len(got["tofu-address-3"]) != 101 {
		t.Errorf("%v, %v", got, err)
	}
	for want, m := range map[string]Marker{
		"estate's name":         {Estate: "Prod", Address: m.Address},
		"address is empty":      {Estate: "prod"},
		"no count member":       {Estate: "prod", Address: m.Address.Block(), Slot: slot(0)},
		"tofu-binding: the val": {Estate: "prod", Address: m.Address, Binding: "a;b"},
		"limit of a tag is 256": {Estate: "prod", Address: m.Address, Pending: ks(257)},
		"contains '$'":          {Estate: "prod", Address: Address{Type: "a", Name: "b", Index: Index{Kind: KeyIndex, Key: "$"}}},
	} {
		if tags, err := m.Tags(); err == nil || tags != nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, %v; want %q", tags, err, want)
		}
		if set, remove := m.Diff(map[string]string{"tofu-slot": "1"}, false); set != nil || remove != nil {
			t.Errorf("%q: an impossible marker changes %v, %v", want, set, remove)
		}
	}
}

func TestMarkerDiff(t *testing.T) {
	m := Marker{Estate: "prod", Address: mustParse(t, "estate_eip.x[3]"), Slot: slot(7)}
	full := map[string]string{"tofu-estate": "prod", "tofu-address": "estate_eip.x:3", "tofu-slot": "7"}
	with := func(pairs ...string) map[string]string {
		tags := maps.Clone(full)
		for i := 0; i < len(pairs); i += 2 {
			tags[pairs[i]] = pairs[i+1]
		}
		return tags
	}
	for name, c := range map[string]struct {
		observed map[string]string
		fold     bool
		set      Tags
		remove   []string
	}{
		"none":           {nil, false, full, nil},
		"same":           {with("Name", "x"), false, Tags{}, nil},
		"other address":  {with("tofu-address", "estate_eip.y:3"), false, Tags{"tofu-address": "estate_eip.x:3"}, nil},
		"surplus":        {with("tofu-address-3", "b", "tofu-address-2", "a", "tofu-binding", "c", "tofu-pending", ""), false, Tags{"tofu-address": "estate_eip.x:3"}, []string{"tofu-address", "tofu-address-2", "tofu-address-3", "tofu-binding", "tofu-pending"}},
		"other case":     {map[string]string{"Tofu-Estate": "prod", "TOFU-ADDRESS": "x.y", "tofu-Slot": "7", "Tofu-Pending": "x"}, true, Tags{"tofu-address": "estate_eip.x:3"}, []string{"Tofu-Pending"}},
		"case, exact":    {map[string]string{"Tofu-Estate": "prod"}, false, full, nil},
		"in two cases":   {with("Tofu-Slot", "8"), true, Tags{"tofu-slot": "7"}, nil},
		"not a marker":   {with("tofu-address-5", "b"), false, Tags{}, nil},
		"previous state": {with("tofu-estate", "old"), false, Tags{"tofu-estate": "prod"}, nil},
	} {
		set, remove := m.Diff(c.observed, c.fold)
		if !maps.Equal(set, c.set) || !slices.Equal(remove, c.remove) {
			t.Errorf("%s: set %v, remove %v", name, set, remove)
		}
	}
	m.Address, m.Slot = m.Address.Block(), nil // from count to a single instance
	if set, remove := m.Diff(full, false); !maps.Equal(set, Tags{"tofu-address": "estate_eip.x"}) || !slices.Equal(remove, []string{"tofu-slot"}) {
		t.Errorf("the slot stays: %v, %v", set, remove)
	}
}

// A caller that needs two API calls removes first. The tags in between must not be readable as any address.
func TestMarkerDiffOfALongAddress(t *testing.T) {
	long, err := Marker{Estate: "prod", Address: mustParse(t, "module."+ks(254-len("module.")-len(".a.b"))+".a.b"+ks(40))}.Tags()
	if err != nil || len(long) != 3 || !WellFormed(long[AddressKeys[0]]) {
		t.Fatalf("%v, %v: the first part has to look like an address", long, err)
	}
	_, remove := Marker{Estate: "prod", Address: mustParse(t, "a.b")}.Diff(long, false)
	for _, key := range remove {
		delete(long, key)
	}
	if o := Observe(long, false); o.Status != StatusMalformed {
		t.Errorf("in between it reads as %s", o.Value)
	}
}

func TestBinding(t *testing.T) {
	before := time.Now().Truncate(time.Millisecond)
	a, b := NewBinding(""), NewBinding("s3/default/1")
	if at, ok := BindingTime(b); !ok || at.Before(before) || at.After(time.Now()) || BindingLocation(b) != "s3/default/1" {
		t.Errorf("%s, created at %v", b, at)
	}
	// The time is left out: it would tell two bindings apart whenever they are created in different milliseconds.
	const timeLength = 10
	if a[timeLength:] == b[timeLength:len(a)] {
		t.Errorf("%s and %s have the same random part", a, b)
	}
	if a != strings.ToLower(a) || checkValue(b) != nil {
		t.Errorf("%s and %s are not valid tag values", a, b)
	}
	for _, text := range []string{"", "x", a[:25], a + "0", "8" + a[1:], a[:25] + "u"} {
		if _, ok := BindingTime(text); ok {
			t.Errorf("BindingTime(%q) is accepted", text)
		}
	}
}
