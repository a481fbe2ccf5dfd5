package acceptance

import (
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// mustFitATerminal checks the width of all lines but commands, and that the counts come first.
func mustFitATerminal(t *testing.T, text, first string) {
	t.Helper()
	t.Log("\n" + text)
	if !strings.HasPrefix(text, first) {
		t.Errorf("the report does not start with %q", first)
	}
	for line := range strings.Lines(text) {
		if len(line) > 101 && !strings.Contains(line, "/") {
			t.Errorf("this line is too long: %s", line)
		}
	}
}

func TestRebuildWithUnreadableDataSources(t *testing.T) {
	tier.Needs(t, tier.CI)
	const unused = `
data "terraform_remote_state" "other" {
  backend = "local"
  config  = { path = "other.json" }
}

variable "proxy" {
  default = null
}

provider "tls" {
  proxy {
    url = var.proxy
  }
}

resource "tls_private_key" "main" {
  count     = var.proxy == null ? 0 : 1
  algorithm = "ED25519"
}

resource "aws_vpc" "main" {
  cidr_block = "10.21.0.0/16"
}
`
	const denied = `
data "aws_availability_zones" "all" {}

module "zones" {
  source = "./zones"
  names  = slice(data.aws_availability_zones.all.names, 0, 2)
}
`
	const module = `
variable "names" {}

resource "aws_iam_group" "each" {
  for_each = toset(var.names)
  name     = each.key
}

resource "aws_iam_group" "independent" {
  name = "independent"
}
`
	const other = `{"version": 4, "terraform_version": "1.0.0", "serial": 1, "lineage": "x", "outputs": {}, "resources": []}`
	withWrapped(t, unused, func(t *testing.T, w *Workspace) {
		must(t, w.Write("other.json", other))
		must(t, w.Write("zones/main.tf", module))
		must(t, w.Write("main.tf", unused+denied))
		w.Run(t.Context(), "get").Must(t)
		w.Apply(t.Context()).Must(t)
		lost := pullOutline(t, w)
		must(t, w.Remove("other.json"))
		drill := runInShell(t, w, "terraform-provider-estate drill").Must(t).MustSay(t, "Plans fail", "data.terraform_remote_state.other")
		mustFitATerminal(t, drill.Stdout, "Drill passed")
		must(t, w.ForgetState())

		denial := w.Proxy.On(faultproxy.Action("ec2:DescribeAvailabilityZones"), faultproxy.Deny())
		partial := runRebuild(t, w, "-var", "proxy=not a URL").MustFail(t, "module.zones.aws_iam_group.each",
			"It depends on provider.tls", "Allow the call that is denied to data.aws_availability_zones.all")
		mustFitATerminal(t, partial.Stdout, "Instances: 2 found, 0 need a decision, 0 absent, 2 not checked.")
		denial.Remove()

		mustHaveCauses(t, rebuildAndPush(t, w, 0), map[string]string{})
		must(t, w.Write("other.json", other))
		w.Apply(t.Context(), "-refresh-only").Must(t)
		mustBeRestored(t, w, lost)
	})
}

const robotKey = `
resource "aws_iam_user" "robot" {
  name = "robot"
}

resource "aws_iam_access_key" "robot" {
  user = aws_iam_user.robot.name
}

resource "aws_ssm_parameter" "ignored" {
  name  = "/robot/ignored"
  type  = "SecureString"
  value = aws_iam_access_key.robot.secret

  lifecycle {
    ignore_changes = [value]
  }
}
`

func TestRebuildFindsValuesInOtherResources(t *testing.T) {
	tier.Needs(t, tier.CI)
	const main = robotKey + `
resource "aws_ssm_parameter" "secret" {
  name  = "/robot/secret"
  type  = "SecureString"
  value = aws_iam_access_key.robot.secret
}

resource "aws_iam_access_key" "mail" {
  user = aws_iam_user.mail.name
}

resource "aws_iam_user" "mail" {
  name = "mail"
}

resource "aws_secretsmanager_secret" "mail" {
  name = "mail"
}

resource "aws_secretsmanager_secret_version" "mail" {
  secret_id = aws_secretsmanager_secret.mail.id
  secret_string = jsonencode({
    secret = aws_iam_access_key.mail.secret
    url    = "smtp://${aws_iam_access_key.mail.id}:${aws_iam_access_key.mail.ses_smtp_password_v4}@mail.example"
  })
}

resource "aws_route53_delegation_set" "main" {}

resource "aws_route53_zone" "main" {
  name              = "shop.example"
  delegation_set_id = aws_route53_delegation_set.main.id
}
`
	withWrapped(t, main, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		outline, lost := pullOutline(t, w), w.MustState(t)
		must(t, w.ForgetState())
		report := rebuildAndPush(t, w, 0)
		mustBeRestored(t, w, outline)
		if got := report["aws_route53_delegation_set.main"].Method; got != match.ByReference {
			t.Errorf("the delegation set was found by %q", got)
		}
		rebuilt := w.MustState(t)
		for _, address := range []string{"aws_iam_access_key.robot", "aws_iam_access_key.mail"} {
			for _, name := range []string{"secret", "ses_smtp_password_v4"} {
				if rebuilt[address].Text(name) != lost[address].Text(name) {
					t.Errorf("%s has another %s", address, name)
				}
			}
		}
	})
}

// The report must agree with the real plan, and its command must repair that.
func TestRebuildReportsTheNextPlan(t *testing.T) {
	tier.Needs(t, tier.CI)
	const main = robotKey + `
resource "random_id" "suffix" {
  byte_length = 4
}

resource "aws_secretsmanager_secret" "hashed" {
  name        = "hashed"
  description = md5(random_id.suffix.hex)
}
`
	withWrapped(t, main, func(t *testing.T, w *Workspace) {
		w.Apply(t.Context()).Must(t)
		drill := runInShell(t, w, "terraform-provider-estate drill").MustFail(t, "If that update does no harm", "2 partial")
		mustFitATerminal(t, drill.Stdout, "Drill failed")
		must(t, w.ForgetState())
		const failure, argument = "Invalid combination of arguments", "aws_secretsmanager_secret.hashed.description"
		r := runRebuild(t, w).MustSay(t, "The next plan fails", failure, "1 more instance follows from this: aws_ssm_parameter.ignored",
			"updates "+argument+" in place", "to ignore_changes: "+argument)
		mustFitATerminal(t, r.Stdout, "Instances:")
		if strings.Count(strings.Join(strings.Fields(r.Stdout), " "), "to ignore_changes") != 1 {
			t.Error("ignore_changes is advised for a plan that fails")
		}
		w.Run(t.Context(), "state", "push", rebuiltFile).Must(t)
		w.Plan(t.Context()).MustFail(t, failure)
		runInShell(t, w, regexp.MustCompile(`\S+ apply -replace=.*`).FindString(r.Stdout)+" -auto-approve").Must(t)
		w.Plan(t.Context()).MustBeEmpty(t)
	})
}
