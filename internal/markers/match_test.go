package markers

import (
	"strings"
	"testing"
)

// TestMatchesPrefix covers aws_T and estate_T as one type, which the reference does not know.
func TestMatchesPrefix(t *testing.T) {
	for _, c := range []struct {
		observed, address string
		want              Match
	}{
		{"estate_vpc.x", "estate_vpc.x", Current},
		{"aws_vpc.x", "estate_vpc.x", OtherPrefix},
		{"estate_vpc.x", "aws_vpc.x", OtherPrefix},
		{"module.m:a.aws_vpc.x:1", `module.m["a"].estate_vpc.x[1]`, OtherPrefix},
		{"aws_subnet.x:10.0.0.0/16", `estate_subnet.x["10.0.0.0/16"]`, OtherPrefix},
		{"aws_subnet.x:a@db", `estate_subnet.x["a@db"]`, NoMatch}, // the current escaping of ["a.b"]
		{"aws_subnet.x:a@db", `estate_subnet.x["a.b"]`, OtherPrefix},
		{"aws_subnet.x", "estate_vpc.x", NoMatch},
		{"google_vpc.x", "estate_vpc.x", NoMatch},
		{"module.aws_vpc.a.b", "module.estate_vpc.a.b", NoMatch}, // only the type's segment
		{`estate_vpc.x["a"]`, `estate_vpc.x["a"]`, Current},      // a bare address
		{"estate_vpc.x:a.b", `estate_vpc.x["a.b"]`, Older},
		{"estate_vpc.x:a(b", `estate_vpc.x["a(b"]`, Older},
		{"module.a:x.module.b.t.n", `module.a["x.module.b"].t.n`, NoMatch}, // the current escaping of another address
		{"estate_vpc.x", "", NoMatch},
		{"", "", NoMatch},
		{"aws_vpc.größe", "estate_vpc.größe", NoMatch}, // not a valid address
	} {
		if got := Matches(c.observed, c.address); got != c.want {
			t.Errorf("Matches(%q, %q) = %d, want %d", c.observed, c.address, got, c.want)
		}
	}
}

// TestMatchesWhole checks that an address does not match one that it is a prefix or a suffix of.
func TestMatchesWhole(t *testing.T) {
	const address = `module.m["a"].estate_vpc.x["b"]`
	value := Escape(address)
	for _, other := range []string{
		"module.n." + value, value + "c", value + ":c", value[:len(value)-1], value[len("module.m:a."):], "x" + value,
		strings.TrimSuffix(value, ":b"), value + "." + value, strings.ToUpper(value),
	} {
		if got := Matches(other, address); got != NoMatch {
			t.Errorf("%q matches %s: %d", other, address, got)
		}
		if got := Matches(value, other); got != NoMatch {
			t.Errorf("%q matches %q: %d", value, other, got)
		}
	}
	if got := Matches(value, address); got != Current {
		t.Errorf("its own value does not match: %d", got)
	}
}

// TestDecodeLayers checks the order of the two decoding passes, which makes no difference for a canonical value.
func TestDecodeLayers(t *testing.T) {
	for value, want := range map[string]string{
		"a.b:+000040d": `a.b["@d"]`, "a.b:+0000@d": `a.b["+0000."]`, "a.b:+@@+": `a.b["+@+"]`, "a.b:@@d": `a.b["@d"]`,
		"a.b:+00D800": "a.b[\"\uFFFD\"]", "a.b:+00003２": `a.b["+00003２"]`,
	} {
		if got, ok := Unescape(value); !ok || got != want {
			t.Errorf("Unescape(%q) = %s, want %s", value, got, want)
		}
	}
}
