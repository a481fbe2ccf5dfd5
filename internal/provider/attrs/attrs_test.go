package attrs_test

import (
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

func TestPrefixOf(t *testing.T) {
	tests := []struct{ name, want string }{
		{"app-abcdefghijklmnopqrstuvwx27", "app-"},
		{"terraform-20261130120000000000000001", "terraform-"},
		{"app-abcdefghijklmnopqrstuvwxy", ""},
		{"app-ABCDEFGHIJKLMNOPQRSTUVWXYZ", ""},
		{"abcdefghijklmnopqrstuvwxyz", ""},
		{"app", ""},
	}
	for _, tt := range tests {
		if got := attrs.PrefixOf(tt.name); got.ValueString() != tt.want || got.IsNull() != (tt.want == "") {
			t.Errorf("%s: got %s, want %q", tt.name, got, tt.want)
		}
	}
}

type state string

// response has the shape of an SDK struct.
type response struct {
	CidrBlock *string
	Ipv4Pool  *string
	Size      *int32
	State     state
	Enabled   *bool
	Place     *struct{ Zone *string }
	Weight    *int64
	Other     *string
}

type model struct {
	CidrBlock attrs.CIDR   `tfsdk:"cidr_block"`
	IPv4Pool  types.String `tfsdk:"pool"`
	Size      types.Int64  `tfsdk:"size"`
	State     types.String `tfsdk:"state"`
	Enabled   types.Bool   `tfsdk:"enabled"`
	Place     []struct {
		Zone types.String `tfsdk:"zone"`
	} `tfsdk:"place"`
	Weight []struct {
		Weight types.Int64 `tfsdk:"weight"`
	} `tfsdk:"weighted"`
	Own types.String `tfsdk:"own"`
}

// Values round-trip from a response to a request, and a request has only the values that are set.
func TestModelsAndAWS(t *testing.T) {
	full := response{
		CidrBlock: aws.String("10.0.0.0/16"), Ipv4Pool: aws.String("p"), Size: aws.Int32(7), State: "ready", Enabled: aws.Bool(true),
		Place: &struct{ Zone *string }{aws.String("z")}, Weight: aws.Int64(0),
	}
	for name, want := range map[string]response{"full": full, "empty": {Enabled: aws.Bool(false)}} {
		m := model{Own: types.StringValue("kept")}
		attrs.FromAWS(&m, &want)
		if want.Ipv4Pool == nil {
			m.IPv4Pool = types.StringUnknown() // whose own pointer points to "", which would reach AWS
		}
		var got response
		attrs.ToAWS(&got, &m)
		if diff := cmp.Diff(want, got); diff != "" || m.Own.ValueString() != "kept" {
			t.Errorf("%s: %+v, want - got +\n%s", name, m, diff)
		}
	}
	var m model
	attrs.FromAWS(&m, full)
	var modify struct{ Size, Enabled *struct{ Value *bool } }
	if attrs.ToAWS(&modify, &m, "enabled"); modify.Size != nil || !*modify.Enabled.Value {
		t.Errorf("one setting: got %+v", modify)
	}
}
