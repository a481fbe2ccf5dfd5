package acceptance

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// The state is older than the replacement of its VPC, as a backup may be.
func TestImportSearchesForGoneResources(t *testing.T) {
	const network = `
resource "TYPE_vpc" "main" {
  ADDRESS
  cidr_block = "10.1.0.0/16"
}
resource "TYPE_iam_role" "app" {
  ROLE
  name               = "app"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }] })
}
`
	trial := func(t *testing.T, w *Workspace, vpc string) {
		w.Apply(t.Context()).Must(t)
		old, err := w.StateText()
		must(t, err)
		w.Apply(t.Context(), "-replace="+vpc).Must(t)
		replacement := ids(t, w)[vpc]
		must(t, w.SetStateText(old))
		r := runInShell(t, w, "terraform-provider-estate import -write -auto-approve").Must(t).MustSay(t, "no longer exist", "Added 1 instance", "No changes.")
		if got := ids(t, w)[vpc]; got != replacement || strings.Contains(r.Stderr, "could not be read") {
			t.Errorf("the state has %s, want %s\n%s", got, replacement, r.explain())
		}
	}
	tier.Needs(t, tier.CI)
	t.Run("native", func(t *testing.T) {
		withCLI(t, func(t *testing.T, w *Workspace) {
			start(t, w, "shop", strings.NewReplacer("TYPE", "estate", "ADDRESS", `tofu_address = "estate_vpc.main"`, "ROLE", `tofu_address = "estate_iam_role.app"`).Replace(network))
			trial(t, w, "estate_vpc.main")
		})
	})
	t.Run("wrapped", func(t *testing.T) {
		withWrapped(t, strings.NewReplacer("TYPE", "aws", "ADDRESS", "", "ROLE", "").Replace(network), func(t *testing.T, w *Workspace) {
			trial(t, w, "aws_vpc.main")
		})
	})
}
