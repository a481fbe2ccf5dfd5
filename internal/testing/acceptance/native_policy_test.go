package acceptance

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
)

func TestNativePolicyTextStaysInTheState(t *testing.T) {
	const trust = `  { "Statement": { "Effect": "Allow", "Action": "sts:AssumeRole", "Principal": { "Service": "ec2.amazonaws.com" } },
    "Version": "2012-10-17" }
`
	withCLI(t, func(t *testing.T, w *Workspace) {
		start(t, w, "policy", `resource "estate_iam_role" "a" {
  tofu_address       = "estate_iam_role.a"
  assume_role_policy = <<EOF
`+trust+`EOF
}
resource "estate_iam_role_policy" "a" {
  role   = estate_iam_role.a.name
  policy = jsonencode({ Version = "2012-10-17", Statement = { Effect = "Allow", Action = "s3:GetObject", Resource = "*" } })
}`)
		w.Apply(t.Context()).Must(t)
		for _, c := range w.MustCall(t, 0, "policy writes", 2, faultproxy.Action("iam:CreateRole", "iam:Put*", "iam:Update*")) {
			if sent := c.Params.Get("AssumeRolePolicyDocument") + c.Params.Get("PolicyDocument"); !strings.HasPrefix(sent, `{"Version":`) {
				t.Errorf("%s sent %s", c.Name(), sent)
			}
		}
		w.Apply(t.Context(), "-refresh-only").Must(t)
		if got := w.MustState(t)["estate_iam_role.a"].Text("assume_role_policy"); got != trust {
			t.Errorf("the state has %q", got)
		}
		w.Plan(t.Context()).MustBeEmpty(t)
	})
}
