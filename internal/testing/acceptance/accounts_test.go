package acceptance

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func runCommand(t *testing.T, w *Workspace, args ...string) Result {
	t.Helper()
	return withProgram(w, w.program(own)).Run(t.Context(), args...)
}

// threeAccounts has a role from a variable, one from a data source, and a provider block in a child module.
const threeAccounts = `
variable "accounts" { type = list(string) }

provider "aws" {
  region = "eu-west-1"
  assume_role { role_arn = "arn:aws:iam::${var.accounts[0]}:role/deploy" }
}

data "terraform_remote_state" "organization" {
  backend = "local"
  config  = { path = "organization.json" }
}

provider "aws" {
  alias  = "dns"
  region = "us-east-1"
  assume_role { role_arn = data.terraform_remote_state.organization.outputs.dns_role }
}

resource "aws_vpc" "main" { cidr_block = "10.23.0.0/16" }
resource "aws_cloudwatch_log_group" "jobs" { name = "jobs" }

resource "aws_route53_zone" "site" {
  provider = aws.dns
  name     = "site.example"
}

module "alerts" {
  source  = "./alerts"
  account = var.accounts[2]
}
`

const alertsModule = `
variable "account" {}

data "terraform_remote_state" "organization" {
  backend = "local"
  config  = { path = "organization.json" }
}

provider "aws" {
  alias  = "west"
  region = data.terraform_remote_state.organization.outputs.alerts_region
  assume_role { role_arn = "arn:aws:iam::${var.account}:role/deploy" }
}

resource "aws_cloudwatch_log_group" "this" {
  provider = aws.west
  name     = "alerts"
}
`

func TestThreeAccountsThroughRoles(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		accounts := []*Sandbox{openSandbox(t), openSandbox(t), openSandbox(t)}
		accounts[2].AWS.Regions = []string{"us-west-2"}
		mustHaveTagged := func(want ...int) {
			t.Helper()
			for i, account := range accounts {
				if got := account.AWS.MustEstate(t, "shop"); len(got) != want[i] {
					t.Errorf("account %d has %v, want %d resources", i, got, want[i])
				}
			}
		}
		w.Env = append(w.Env, fmt.Sprintf(`TF_VAR_accounts=["%s","%s","%s"]`, accounts[0].Account, accounts[1].Account, accounts[2].Account),
			"PATH="+filepath.Dir(w.CLI.Path))
		must(t, errors.Join(w.Write("main.tf", threeAccounts), w.Write("alerts/main.tf", alertsModule),
			w.Write("organization.json", fmt.Sprintf(`{"version": 4, "terraform_version": "1.0.0", "outputs": {
  "dns_role": {"type": "string", "value": "arn:aws:iam::%s:role/deploy"},
  "alerts_region": {"type": "string", "value": "us-west-2"}}}`, accounts[1].Account))))
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		before := ids(t, w)

		runSetup(t, w, "-estate=shop", "-write").Must(t).MustSay(t, "on 4 resources", "Drill passed", "module.alerts.aws.west")
		mustHaveTagged(2, 1, 1)
		w.Plan(ctx).MustBeEmpty(t)
		runCommand(t, w, "drill").Must(t)
		runCommand(t, w, "audit").Must(t).MustSay(t, "held: 4")
		runCommand(t, w, "audit", "-estate=shop").Must(t).MustSay(t, "held: 4")
		runCommand(t, w, "mark").Must(t).MustSay(t, "4 up to date")
		runCommand(t, w, "list").Must(t).MustSay(t, "aws_route53_zone.site", "module.alerts.aws_cloudwatch_log_group.this")

		must(t, w.ForgetState())
		runCommand(t, w, "recover").Must(t).MustSay(t, before["aws_vpc.main"], before["aws_route53_zone.site"], "4 found by their tags")
		runCommand(t, w, "recover", "-estate=bank").MustFail(t, "account "+accounts[2].Account+" (us-west-2)")
		runCommand(t, w, "recover", "-state-out", rebuiltFile).Must(t)
		w.Run(ctx, "state", "push", rebuiltFile).Must(t)
		w.Plan(ctx).MustBeEmpty(t)
		mustHaveIDs(t, w, before)

		runSetup(t, w, "-undo", "-write").Must(t).MustSay(t, "from 4 resources")
		mustHaveTagged(0, 0, 0)
	})
}

func TestProfileInTheProviderBlock(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		must(t, errors.Join(w.Write("main.tf", `provider "aws" { profile = "team" }`+"\n"+setupVPC),
			w.Write("profiles", "[profile team]\naws_access_key_id = test\naws_secret_access_key = test\n")))
		w.Env = append(w.Env, "AWS_CONFIG_FILE="+filepath.Join(w.Dir, "profiles"), "AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY=")
		w.Init(ctx).Must(t)
		w.Apply(ctx).Must(t)
		runSetup(t, w, "-estate=shop", "-write").Must(t).MustSay(t, "Drill passed")
		w.AWS.MustHold(t, "shop", "estate_vpc", 1)
	})
}

func TestRolesOfProviderInstances(t *testing.T) {
	tier.Needs(t, tier.All)
	withAbleCLI(t, func(cli CLI) bool { return cli.Command() == "tofu" }, func(t *testing.T, w *Workspace) {
		ctx, w := t.Context(), newMachine(t, w)
		one, two := openSandbox(t), openSandbox(t)
		must(t, w.Write("main.tf", fmt.Sprintf(`
provider "aws" {}
resource "aws_ssm_parameter" "role" {
  name           = "role"
  type           = "String"
  insecure_value = "deploy"
}
provider "aws" {
  alias    = "in"
  for_each = { one = %q, two = %q }
  assume_role { role_arn = "arn:aws:iam::${each.value}:role/${aws_ssm_parameter.role.id}" }
}
resource "aws_vpc" "main" {
  for_each   = toset(["one", "two"])
  provider   = aws.in[each.key]
  cidr_block = "10.0.0.0/16"
}
`, one.Account, two.Account)))
		w.Init(ctx).Must(t)
		w.Apply(ctx, "-target=aws_ssm_parameter.role").Must(t)
		w.Apply(ctx).Must(t)
		runSetup(t, w, "-estate=shop", "-write").Must(t).MustSay(t, "Drill passed")
		one.AWS.MustHold(t, "shop", "estate_vpc", 1)
		two.AWS.MustHold(t, "shop", "estate_vpc", 1)
	})
}
