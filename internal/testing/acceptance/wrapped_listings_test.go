package acceptance

import (
	"maps"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestWrappedListings plans after a lost state while AWS's lists show what is gone, break off, or come late. No plan makes a second object.
func TestWrappedListings(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, `
resource "aws_customer_gateway" "a" {
  tofu_address = "aws_customer_gateway.a"
  bgp_asn      = 65000
  ip_address   = "192.0.2.1"
  type         = "ipsec.1"
}

resource "aws_acm_certificate" "a" {
  tofu_address      = "aws_acm_certificate.a"
  domain_name       = "a.example.com"
  validation_method = "DNS"
}

resource "aws_kms_key" "a" {
  tofu_address = "aws_kms_key.a"
}
`, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		w.Apply(ctx).Must(t)
		w.Apply(ctx, "-replace=aws_customer_gateway.a", "-replace=aws_kms_key.a").Must(t) // AWS lists the old ones for a while
		living := ids(t, w)
		must(t, w.ForgetState())
		ec2, others := faultproxy.Action("ec2:DescribeTags"), faultproxy.Action("tagging:GetResources")
		further := func(c faultproxy.Call) bool { return c.Params.Get("NextToken")+c.Params.Get("PaginationToken") != "" }
		for _, c := range []struct {
			name, says string
			list       faultproxy.Match
			fault      faultproxy.Fault
		}{
			{name: "EC2 breaks off", says: recoveryStopped, list: ec2, fault: faultproxy.Paginate(1)},
			{name: "the others break off", says: recoveryStopped, list: others, fault: faultproxy.Paginate(1)},
			{name: "a late list", says: "lags by minutes", list: others, fault: faultproxy.Edit(func([]byte) []byte { return []byte(`{"ResourceTagMappingList": []}`) })},
		} {
			w.Proxy.ClearRules()
			w.Proxy.On(faultproxy.And(c.list, further), faultproxy.Deny())
			w.Proxy.On(c.list, c.fault)
			p := w.Plan(ctx)
			p.Result.MustSay(t, c.says)
			if p.Err == nil {
				t.Errorf("%s: the plan succeeded", c.name)
			}
		}
		w.Proxy.ClearRules()
		w.Apply(ctx).Must(t)
		if now := ids(t, w); !maps.Equal(now, living) {
			t.Errorf("the state held %v and holds %v", living, now)
		}
	})
}
