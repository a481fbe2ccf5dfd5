package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// codeWithDrift takes the value of a secret, the members of a group and the display name of a topic.
const codeWithDrift = `
resource "aws_ssm_parameter" "key" {
  name  = "/shop/key"
  type  = "SecureString"
  value = %q
}
resource "aws_iam_group" "admins" { name = "admins" }
resource "aws_iam_user" "ann" { name = "ann" }
resource "aws_iam_user" "bob" { name = "bob" }
resource "aws_iam_group_membership" "admins" {
  name  = "admins"
  group = aws_iam_group.admins.name
  users = [%s]
}
resource "aws_sns_topic" "news" {
  name         = "news"
  display_name = %q
}
`

func TestImportWriteSucceedsOnlyIfAnApplyIsHarmless(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		const secret, ann, both = "the-real-key", "aws_iam_user.ann.name", "aws_iam_user.ann.name, aws_iam_user.bob.name"
		const overwrites, removes = "OVERWRITES aws_ssm_parameter.key.value", "REMOVES members from aws_iam_group_membership.admins.users"
		startAWS(t, w, bare, AWSBlock(), fmt.Sprintf(codeWithDrift, secret, both, "News"))
		w.Apply(t.Context()).Must(t)
		importWrite := func(options string) Result {
			return runInShell(t, w, "terraform-provider-estate import -write -auto-approve "+options)
		}

		backup := filepath.Join(t.TempDir(), "backup.json")
		must(t, os.WriteFile(backup, []byte(workspaceFile(t, w, "terraform.tfstate")), 0o600))
		must(t, w.ForgetState())
		importWrite("-state "+backup).Must(t).MustSay(t, "Added 6 instances").MustSay(t, "No changes.")

		must(t, w.ForgetState())
		code := fmt.Sprintf(codeWithDrift, "CHANGEME", ann, "Other")
		must(t, w.Write("main.tf", code))
		r := importWrite("").MustFail(t, overwrites).MustSay(t, removes)
		if text := r.Stdout + r.Stderr; r.Exit != 1 || strings.Contains(text, secret) || strings.Index(text, "HARMFUL") > strings.Index(text, "Added 6") {
			t.Fatalf("the harm must be listed before the push, without the secret\n%s", r.explain())
		}

		must(t, os.RemoveAll(filepath.Join(w.Dir, ".terraform", "estate"))) // as in a new clone
		d := startDialogue(t, w)
		d.choose("Accept this change? The apply "+overwrites, "Yes, accept it")
		d.choose("Accept this change? The apply "+removes, "Yes, accept it")
		d.end(0)

		prevented := strings.Replace(fmt.Sprintf(codeWithDrift, "CHANGEME", both, "Other"), "\n}", "\n  lifecycle { ignore_changes = [value] }\n}", 1)
		must(t, w.Write("main.tf", prevented))
		importWrite("").Must(t).MustSay(t, `display_name: configured "Other", live "News"`)
		w.Plan(t.Context()).MustOnly(t, "update", "aws_sns_topic.news")
	})
}
