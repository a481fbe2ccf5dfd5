package attrs_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

func TestStringValidators(t *testing.T) {
	type color string
	name := attrs.Matches(regexp.MustCompile(`^[a-z]+$`), "must be small letters")
	policy, cidr, domain := attrs.RequiredPolicy("").Validators[0], attrs.OptionalComputedCIDR("").Validators[0], attrs.RequiredDNSName("").Validators[0]
	tests := []struct {
		validator validator.String
		value     types.String
		says      string
	}{
		{attrs.OneOf(color("red"), color("blue")), types.StringValue("red"), ""},
		{attrs.OneOf(color("red"), color("blue")), types.StringValue("green"), `"red" "blue"`},
		{attrs.Length(1, 3), types.StringValue("äöü"), ""},
		{attrs.Length(1, 3), types.StringValue("abcd"), "between 1 and 3"},
		{attrs.NotEmpty(), types.StringValue(""), "null leaves it out"},
		{attrs.NotEmpty(), types.StringValue("a"), ""},
		{attrs.NotEmpty(), types.StringNull(), ""},
		{name, types.StringValue("abc"), ""},
		{name, types.StringValue("ABC"), "must be small letters"},
		{attrs.IsARN(), types.StringValue(""), ""},
		{attrs.IsARN(), types.StringValue("arn:aws:iam::aws:policy/X"), ""},
		{attrs.IsARN(), types.StringValue("ReadOnlyAccess"), `a: "ReadOnlyAccess" is not an ARN.`},
		{attrs.IPRange("IPv4", 16, 28), types.StringValue("10.0.0.0/16"), ""},
		{attrs.IPRange("IPv4", 16, 28), types.StringValue("10.0.0.0/15"), "is not an IPv4 range between /16 and /28"},
		{attrs.IPRange("IPv4", 16, 28), types.StringValue("2600::/20"), "is not an IPv4 range"},
		{attrs.IPRange("IPv4", 16, 28), types.StringValue("what"), ""}, // the CIDR type reports it
		{attrs.IPRange("IPv4", 16, 28), types.StringUnknown(), ""},
		{attrs.IPRange("IPv6", 44, 56), types.StringValue("2600::/56"), ""},
		{attrs.IPRange("IPv6", 44, 56), types.StringValue("2600::/57"), "is not an IPv6 range between /44 and /56"},
		{policy, types.StringValue(`{"Version":"2012-10-17"}`), ""},
		{policy, types.StringValue("  {}\n"), ""},
		{policy, types.StringValue(`{"a":1,}`), "jsonencode"},
		{policy, types.StringValue(`{} {}`), "one JSON object"},
		{policy, types.StringValue(`null`), "one JSON object"},
		{policy, types.StringValue(`[]`), "one JSON object"},
		{policy, types.StringValue(""), "one JSON object"},
		{policy, types.StringNull(), ""},
		{policy, types.StringUnknown(), ""},
		{cidr, types.StringValue("10.0.0.0/16"), ""},
		{cidr, types.StringValue("2600:db8::/56"), ""},
		{cidr, types.StringValue("10.0.0.1/16"), "10.0.0.0/16 is the range"},
		{cidr, types.StringValue("10.0.0.0"), "is not a CIDR block"},
		{domain, types.StringValue("www.example.com."), ""},
		{domain, types.StringValue("."), ""},
		{domain, types.StringValue(""), ""},
		{domain, types.StringValue("a..b"), "nothing between two dots"},
		{domain, types.StringValue(".a"), "nothing between two dots"},
		{domain, types.StringValue(strings.Repeat("a.", 513)), "longer than 1024"},
	}
	for _, tt := range tests {
		var resp validator.StringResponse
		tt.validator.ValidateString(t.Context(), validator.StringRequest{Path: path.Root("a"), ConfigValue: tt.value}, &resp)
		if tt.says == "" && resp.Diagnostics.HasError() {
			t.Errorf("%s: %v", tt.value, resp.Diagnostics)
		}
		if tt.says != "" && (len(resp.Diagnostics) != 1 || !strings.Contains(resp.Diagnostics[0].Detail(), tt.says)) {
			t.Errorf("%s: got %v, want a word on %q", tt.value, resp.Diagnostics, tt.says)
		}
	}
}
