package markers

import (
	"slices"
	"strings"
	"testing"
)

func mustParse(t testing.TB, text string) Address {
	t.Helper()
	a, err := Parse(text)
	if err != nil {
		t.Fatalf("Parse(%q): %v", text, err)
	}
	return a
}

func TestParse(t *testing.T) {
	got := mustParse(t, `module.a["x.y"].module.b[2].estate_subnet.app-1["10.0.0.0/24"]`)
	want := Address{
		Module: []Step{
			{Name: "a", Index: Index{Kind: KeyIndex, Key: "x.y"}},
			{Name: "b", Index: Index{Kind: CountIndex, Number: 2}},
		},
		Type: "estate_subnet", Name: "app-1", Index: Index{Kind: KeyIndex, Key: "10.0.0.0/24"},
	}
	if !slices.Equal(got.Module, want.Module) || got.Type != want.Type || got.Name != want.Name || got.Index != want.Index {
		t.Errorf("got %+v, want %+v", got, want)
	}
	for _, text := range []string{
		"estate_vpc.main", "_._", "module.module.estate_vpc.module", "module.data.estate_vpc.data",
		`estate_vpc.x["日本"]`, "estate_vpc.x[9223372036854775807]", `estate_vpc.x["9223372036854775808"]`,
		`estate_vpc.x["a b"]`, `estate_vpc.x["module.y"]`,
	} {
		if a := mustParse(t, text); a.String() != text {
			t.Errorf("Parse(%q) renders as %q", text, a)
		}
	}
}

// An invalid address is an error that says how to fix it. Guessing could tag a resource with an unintended address.
func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"": "address is empty", " estate_vpc.main": "a space", "estate_vpc": "ends too early", "estate_vpc.": "ends with a dot", "estate_vpc..main": "cannot be read",
		"9vpc.main": "cannot be read", "estate_vpc.größe": "ASCII letters", "estate_vpc main": "cannot be read", "${var.module}estate_vpc.x": "a template belongs in the configuration",
		"data.estate_vpc.main": "data addresses are not managed", "module.x.ephemeral.aws_x.main": "ephemeral addresses are not managed",
		"module": "ends too early", "module[0].x.y": "without an attribute", "module.x": "ends in a module", "resource.estate_vpc.main": `leave out the leading "resource."`,
		"estate_vpc.main.id": "without an attribute", "estate_vpc.main:a": "how a tag spells an index", "estate_vpc[0].main": "not a resource type",
		"estate_vpc.main[0][1]": "one at most", "estate_vpc.main[]": "an index is a number or a key", "estate_vpc.main[a]": "an index is a number or a key",
		"estate_vpc.main[-1]": "an index is a number or a key", "estate_vpc.main[01]": "leading zero", "estate_vpc.x[9223372036854775808]": "too large a number",
		`estate_vpc.main["a]`: "an index is a number or a key", `estate_vpc.main[""]`: "key is empty", `estate_vpc.main["a\\b"]`: "a tag cannot store",
		`estate_vpc.main["${x}"]`: `contains '$'`, `module.m["a]b"].estate_vpc.main`: `contains ']'`, "estate_vpc.main[\"a\u200db\"]": "is not printable",
		`estate_vpc.main["` + strings.Repeat("(", 150) + `"]`: "is 1066 characters long",
	} {
		if a, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, %v; want an error with %q", text, a, err, want)
		}
	}
}

func TestWithKey(t *testing.T) {
	base := mustParse(t, `module.m["a"].estate_eip.x`)
	for _, c := range []struct {
		key, want string
		slotted   bool
	}{
		{"0", "[0]", true},
		{"12", "[12]", true},
		{"4294967295", "[4294967295]", true},
		{"111122223333", "[111122223333]", false}, // an account ID: above MaxSlot, so not a count index
		{"9223372036854775807", "[9223372036854775807]", false},
		{"9223372036854775808", `["9223372036854775808"]`, false},
		{"00", `["00"]`, false},
		{"-1", `["-1"]`, false},
		{"+1", `["+1"]`, false},
		{"٣", `["٣"]`, false},
		{"a.b", `["a.b"]`, false},
	} {
		a, err := base.WithKey(c.key)
		if err != nil || a.String() != base.String()+c.want || a.Slotted() != c.slotted {
			t.Errorf("WithKey(%q) = %s, %v", c.key, a, err)
		}
		if SameAddress(a, base) || !SameAddress(a.Block(), base) {
			t.Errorf("the block of %s is %s", a, a.Block())
		}
	}
	if mustParse(t, "module.m[3].estate_eip.x").Slotted() {
		t.Error("a module's index gives a slot")
	}
	for key, want := range map[string]string{"": "key is empty", "a$": `contains '$'`, ks(1100): "characters long once it is escaped"} {
		if _, err := base.WithKey(key); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("WithKey(%.20q): %v, want %q", key, err, want)
		}
	}
	for _, text := range []string{"estate_eip.x[1]", `estate_eip.x["a"]`} {
		if _, err := mustParse(t, text).WithKey("b"); err == nil || !strings.Contains(err.Error(), "already ends in the index") {
			t.Errorf("%s takes a second key: %v", text, err)
		}
	}
}

func TestSameAddress(t *testing.T) {
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{"estate_vpc.x", "estate_vpc.x", true},
		{"estate_vpc.x", "aws_vpc.x", true},
		{"module.m.estate_vpc.x[1]", "module.m.aws_vpc.x[1]", true},
		{"estate_vpc.x", "estate_vpc.y", false},
		{"estate_vpc.x", "aws_subnet.x", false},
		{"estate_.x", "aws_.x", false},
		{"estate_vpc.x", "estate_vpc.x[0]", false},
		{"estate_vpc.x[2]", `estate_vpc.x["2"]`, false},
		{"module.estate_vpc.a.b", "module.aws_vpc.a.b", false},
	} {
		if got := SameAddress(mustParse(t, c.a), mustParse(t, c.b)); got != c.same {
			t.Errorf("SameAddress(%s, %s) = %v", c.a, c.b, got)
		}
	}
}

func TestTargets(t *testing.T) {
	for _, c := range []struct {
		target, address string
		covers          bool
	}{
		{"aws_instance.web", "aws_instance.web[3]", true},
		{"aws_instance.web", "estate_instance.web", true},
		{"aws_instance.web[3]", "aws_instance.web[3]", true},
		{"aws_instance.web[3]", "aws_instance.web[4]", false},
		{"aws_instance.web[3]", "aws_instance.web", false},
		{`aws_instance.web["3"]`, "aws_instance.web[3]", true},
		{`aws_instance.web["a"]`, `aws_instance.web["a"]`, true},
		{"aws_instance.web", "module.foo.aws_instance.web", false},
		{"module.foo", `module.foo[0].module.bar["a"].aws_x.y`, true},
		{"module.foo", "module.foo.aws_x.y", true},
		{"module.foo", "module.food.aws_x.y", false},
		{"module.foo", "aws_x.y", false},
		{"module.foo[1]", "module.foo[0].aws_x.y", false},
		{"module.foo[0]", "module.foo[0].aws_x.y", true},
		{"module.foo.module.bar", "module.foo[0].module.bar[1].aws_x.y", true},
		{"module.foo.module.bar", "module.foo.aws_x.y", false},
		{"module.foo.aws_x.y", "module.foo[0].aws_x.y[1]", true},
		{"module.foo.aws_x.y", "module.foo.module.bar.aws_x.y", false},
		{"module.foo.aws_x.y", "module.foo.aws_x.z", false},
		{"module.foo.aws_x.y", "module.foo.aws_z.y", false},
	} {
		target, err := ParseTarget(c.target)
		if err != nil {
			t.Errorf("ParseTarget(%q): %v", c.target, err)
		} else if got := target.Covers(mustParse(t, c.address)); got != c.covers {
			t.Errorf("%s covers %s: %v", c.target, c.address, got)
		}
	}
	for _, text := range []string{"", "module", "module.", "module.x.", "module.x[a]", "data.aws_x.y", "module.a.ephemeral.b.c", "aws_x", `aws_instance.web[""]`} {
		if _, err := ParseTarget(text); err == nil {
			t.Errorf("ParseTarget(%q) is accepted", text)
		}
	}
}
