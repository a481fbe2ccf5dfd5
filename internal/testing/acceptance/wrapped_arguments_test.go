package acceptance

import (
	"fmt"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestWrappedArguments uses each argument that the wrapper adds to types of hashicorp/aws.
func TestWrappedArguments(t *testing.T) {
	tier.Needs(t, tier.CI)
	withWrapped(t, onlyVpc(""), func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		must(t, w.Write("second.tf", `resource "aws_vpc" "b" {
  tofu_address = "aws_vpc.a"
  cidr_block   = "10.2.0.0/16"
}`))
		w.Plan(ctx).MustFail(t, "Duplicate address")
		must(t, w.Remove("second.tf"))
		must(t, w.Write("provider.tf", AWSBlock(`estate = "shop"`, "ignore_tags {\n    key_prefixes = [\"tofu-\"]\n  }")))
		w.Plan(ctx).MustFail(t, "Ownership tags ignored")
		must(t, w.Write("provider.tf", AWSBlock(`estate = "shop"`)))
		w.Apply(ctx).Must(t)
		before := ids(t, w)["aws_vpc.a"]

		must(t, w.ForgetState())
		denied := w.Proxy.On(faultproxy.Action("ec2:CreateTags"), faultproxy.Deny())
		w.Apply(ctx).MustFail(t, "Adoption not finished", before)
		denied.Remove()
		if left := ids(t, w); len(left) > 0 { // it would be tainted, and destroyed by the next apply
			t.Errorf("an adoption that failed has left %v in the state", left)
		}
		must(t, w.Write("main.tf", onlyVpc(`on_existing = "error"`)))
		w.Plan(ctx).MustFail(t, "Resource already exists", before)
		w.Run(ctx, "import", "aws_vpc.a", "aws_vpc.a").Must(t)
		if id := ids(t, w)["aws_vpc.a"]; id != before {
			t.Errorf("an import by address brought %s, and not %s", id, before)
		}

		lives := func(marked int) {
			t.Helper()
			w.AWS.MustHold(t, "shop", "estate_vpc", marked)
			_, err := w.AWS.EC2.DescribeVpcs(ctx, &ec2.DescribeVpcsInput{VpcIds: []string{before}})
			must(t, err)
		}
		for _, c := range []struct {
			mode   string
			fails  string
			marked int
		}{{"refuse", "Destroy refused", 1}, {"keep", "", 1}, {"release", "", 0}} {
			must(t, w.Write("main.tf", onlyVpc(fmt.Sprintf("tofu_on_destroy = %q", c.mode))))
			w.Apply(ctx).Must(t)
			if r := w.Destroy(ctx); c.fails != "" {
				r.MustFail(t, c.fails)
			} else {
				r.Must(t)
			}
			lives(c.marked)
		}
	})
}
