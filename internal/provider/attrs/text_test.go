package attrs_test

import (
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

func TestMeaning(t *testing.T) {
	policy := func(s string) basetypes.StringValuableWithSemanticEquals { return attrs.Policy{}.FromAWS(s) }
	cidr := func(s string) basetypes.StringValuableWithSemanticEquals { return attrs.CIDR{}.FromAWS(s) }
	domain := func(s string) basetypes.StringValuableWithSemanticEquals { return attrs.DNSName{}.FromAWS(s) }
	const one = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":["s3:Get","s3:Put"],"Resource":"*"}]}`
	tests := []struct {
		name string
		a, b basetypes.StringValuableWithSemanticEquals
		want bool
	}{
		{"a policy in another order", policy(one), policy(`{"Statement":{"Resource":["*"],"Action":["s3:Put","s3:Get"],"Effect":"Allow"}, "Version":"2012-10-17"}`), true},
		{"another policy", policy(one), policy(strings.Replace(one, "Allow", "Deny", 1)), false},
		{"no policy", policy(one), policy("x"), false},
		{"null and a policy", attrs.Policy{}, policy(one), false},
		{"null and null", attrs.Policy{}, policy(""), true},
		{"IPv6 in another spelling", cidr("2600:0DB8::/56"), cidr("2600:db8:0::/56"), true},
		{"the same IPv4 range", cidr("10.0.0.0/16"), cidr("10.0.0.0/16"), true},
		{"another size", cidr("10.0.0.0/16"), cidr("10.0.0.0/17"), false},
		{"a domain in another spelling", domain(`\052.Example.com.`), attrs.DNSName{StringValue: types.StringValue("*.EXAMPLE.com.")}, true},
		{"another domain", domain("example.com"), domain("example.org"), false},
		{"a CIDR and a policy", cidr("10.0.0.0/16"), policy("10.0.0.0/16"), false},
	}
	for _, tt := range tests {
		got, diags := tt.a.StringSemanticEquals(t.Context(), tt.b)
		back, _ := tt.b.StringSemanticEquals(t.Context(), tt.a)
		if got != tt.want || back != tt.want || diags.HasError() {
			t.Errorf("%s: got %t and %t, want %t (%v)", tt.name, got, back, tt.want, diags)
		}
	}
}

func TestCanonicalName(t *testing.T) {
	for name, want := range map[string]string{
		"www.Example.COM.":      "www.example.com",
		"www":                   "www",
		".":                     ".",
		"":                      "",
		"*.example.com":         "*.example.com",
		`\052.example.com.`:     "*.example.com",
		"*":                     "*",
		"a.*.example.com":       `a.\052.example.com`,
		"*a.example.com":        `\052a.example.com`,
		`\101.example.com`:      "a.example.com",
		"a@b.example.com":       `a\100b.example.com`,
		`a\100b.example.com`:    `a\100b.example.com`,
		`a\056b.example.com`:    `a\056b.example.com`,
		`a\b.example.com`:       `a\134b.example.com`,
		`a\134b.example.com`:    `a\134b.example.com`,
		`a\999.example.com`:     `a\134999.example.com`,
		"_dmarc.example.com":    "_dmarc.example.com",
		"\u00e4.example.com":    `\303\244.example.com`,
		`\303\244.example.com.`: `\303\244.example.com`,
		`\777.example.com`:      `\134777.example.com`,
	} {
		if got := attrs.CanonicalName(name); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}
