package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const ignoringRole = `
variable "v" { default = "live" }

resource "estate_iam_role" "a" {
  tofu_address = "estate_iam_role.a"
  name         = "ignoring"
  path         = "/${var.v}/"
  description  = var.v
  tags         = { Stage = var.v }
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
  lifecycle { ignore_changes = [path, description, tags["Stage"]] }
}

resource "estate_iam_role_policy" "a" {
  role = estate_iam_role.a.id
  name = "inline"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Sid = var.v, Effect = "Allow", Action = "s3:GetObject", Resource = "*" }]
  })
  lifecycle { ignore_changes = [policy] }
}
`

// TestNativeRecoveryInAPipeline recovers with a saved plan and a new data directory, then destroys from the old state.
func TestNativeRecoveryInAPipeline(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		start(t, w, "pipeline", ignoringRole)
		w.Apply(ctx).Must(t)
		old, err := w.StateText()
		must(t, err)

		must(t, w.ForgetState())
		w.Plan(ctx, "-var=v=configured").Must(t)
		must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform")))
		w.Init(ctx).Must(t)
		w.ApplyPlan(ctx).Must(t)
		w.Plan(ctx, "-var=v=configured").MustBeEmpty(t)
		mark := w.Proxy.Mark()

		// Without ignore_changes, the first values still give an empty plan.
		must(t, w.Write("main.tf", strings.ReplaceAll(ignoringRole, "lifecycle", "# lifecycle")))
		w.Plan(ctx).MustBeEmpty(t)

		must(t, w.SetStateText(old))
		w.Destroy(ctx, "-refresh=false").Must(t)
		w.MustNotWrite(t, mark)
	})
}
