package acceptance

import (
	"fmt"
	"maps"
	"testing"
)

const generatedPolicies = `
variable "actions" {
  type    = list(string)
  default = ["s3:GetObject", "s3:PutObject"]
}

resource "estate_iam_role" "a" {
  tofu_address = "estate_iam_role.a"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "estate_iam_role_policy" "a" {
  count = length(var.actions)
  role  = estate_iam_role.a.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = var.actions[count.index], Resource = "*" }]
  })
}
`

// TestNativeGeneratedPolicyNames adds an inline policy while the state is intact, and changes it while the state is lost.
func TestNativeGeneratedPolicyNames(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		third := func(action string) string {
			return fmt.Sprintf(`-var=actions=["s3:GetObject","s3:PutObject",%q]`, action)
		}
		start(t, w, "generated", generatedPolicies)
		w.Apply(ctx).Must(t)
		w.Apply(ctx, third("s3:ListBucket")).Must(t)
		before, mark := ids(t, w), w.Proxy.Mark()

		must(t, w.ForgetState())
		w.Apply(ctx, third("s3:GetBucketAcl")).
			MustFail(t, "Recovery stopped", before["estate_iam_role_policy.a[2]"], w.CLI.Command()+" import")
		w.MustNotWrite(t, mark)
		w.Apply(ctx, third("s3:ListBucket")).Must(t)
		if after := ids(t, w); !maps.Equal(after, before) {
			t.Errorf("recovered %v, want %v", after, before)
		}
	})
}
