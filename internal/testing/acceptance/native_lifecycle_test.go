package acceptance

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestNativeCountedListShifts(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `
variable "numbers" {
  type    = list(number)
  default = [1, 2]
}
resource "estate_vpc" "v" { cidr_block = "10.0.0.0/16" }
resource "estate_subnet" "s" {
  count      = length(var.numbers)
  vpc_id     = estate_vpc.v.id
  cidr_block = "10.0.${var.numbers[count.index]}.0/24"
}
resource "estate_cloudwatch_log_group" "g" {
  count = length(var.numbers)
  name  = "g${var.numbers[count.index]}"
}
`)
		s.run("apply")
		s.refuses("apply", "-var=numbers=[1,2,2]")
		s.said("Resource has another owner")
		s.edit("[1, 2]", "[9, 1, 2]")
		s.run("apply")
		mustAgree(t, w, "shop")
		s.planIsEmpty()

		time.Sleep(time.Second) // so that the creation time tells the log group that is configured from the one that is tagged
		s.run("apply", "-replace=estate_cloudwatch_log_group.g[0]")
		s.edit("[9, 1, 2]", "[1, 2]")
		s.loseState()
		runInShell(t, w, "terraform-provider-estate recover -state-out "+rebuiltFile).MustSay(t, "The next plan has 4 to replace")
		s.run("state", "push", rebuiltFile)
		s.run("plan")
	})
}

func TestNativeListShiftsAfterALostState(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `
locals { names = ["a", "b"] }
resource "estate_cloudwatch_log_group" "g" {
  count = length(local.names)
  name  = local.names[count.index]
}
`)
		s.run("apply")
		arn := w.MustState(t)["estate_cloudwatch_log_group.g[1]"].Text("arn")
		s.loseState()
		s.edit(`"a", `, "")
		s.refuses("apply")
		const address = "estate_cloudwatch_log_group.g:0"
		s.said("Resource has another owner", "tofu-address = "+address)
		_, err := w.AWS.Logs.TagResource(t.Context(), &cloudwatchlogs.TagResourceInput{
			ResourceArn: &arn, Tags: map[string]string{TagAddress: address},
		})
		must(t, err)
		s.run("apply")
		s.wroteOnlyTags()
		s.planIsEmpty()
	})
}

func TestNativeTriggeredReplacement(t *testing.T) {
	const triggered = `
resource "terraform_data" "rotation" { input = 1 }
resource %q "r" {
  %s
  lifecycle {
    create_before_destroy = true
    replace_triggered_by  = [terraform_data.rotation]
  }
}
`
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, fmt.Sprintf(triggered, "estate_cloudwatch_log_group", `name = "fixed"`))
		s.run("apply")
		s.edit("input = 1", "input = 2")
		s.refuses("apply")
		s.said("Name in use", "replace_triggered_by")

		s.edit(`name = "fixed"`, `name_prefix = "generated-"`)
		s.run("apply")
		old := s.id("estate_cloudwatch_log_group.r")
		s.edit("input = 2", "input = 3")
		s.plan()
		s.ApplyPlan(t.Context()).Must(t)
		s.require(s.hasTagged("estate_cloudwatch_log_group.r")["estate_cloudwatch_log_group.r"] != old, "%s was not replaced", old)
	})
}

func TestNativeGroupRulesAreResources(t *testing.T) {
	tier.Needs(t, tier.CI)
	const inline = `
resource "%s_security_group" "web" {
  name = "web"
  ingress {
    protocol    = "tcp"
    from_port   = 443
    to_port     = 443
    cidr_blocks = ["10.0.0.0/8"]
  }
}
`
	eachCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, bare, "", fmt.Sprintf(inline, "aws"))
		s := &scenario{Workspace: w, t: t}
		s.run("apply")
		s.write("native/main.tf", ProviderBlock("shop")+fmt.Sprintf(inline, "estate"))
		s.write("main.tf", `module "native" { source = "./native" }`+movedBlock("aws_security_group.web", "module.native.estate_security_group.web"))
		s.run("init")
		s.refuses("apply")
		s.said("Inline rules are not supported", "estate_vpc_security_group_ingress_rule")

		s.write("native/main.tf", ProviderBlock("shop")+`
resource "estate_security_group" "web" { name = "web" }
resource "estate_vpc_security_group_ingress_rule" "https" {
  security_group_id = estate_security_group.web.id
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "10.0.0.0/8"
  adopt_unmarked    = true
}
`)
		s.run("apply")
		s.warned("Inline rules are no longer managed", "adopt_unmarked")
		s.wroteOnlyTags()
		s.hasTagged("module.native.estate_security_group.web", "module.native.estate_vpc_security_group_ingress_rule.https")
	})
}

// The CLI destroys a table, and with it the associations, before it updates those.
func TestNativeRouteTableIsReplacedUnderItsAssociation(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		must(t, w.CopyFile(filepath.Join(examplesDir, "resources", "estate_route_table_association", "resource.tf"), "example.tf"))
		s := openNative(t, w, "")
		s.run("apply")
		s.run("apply", "-replace=estate_route_table.example")
		s.planIsEmpty()
	})
}

func TestNativeRuleConverges(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `
resource "estate_vpc" "v" { cidr_block = "10.0.0.0/16" }
resource "estate_security_group" "g" {
  name   = "g"
  vpc_id = estate_vpc.v.id
}
resource "estate_vpc_security_group_ingress_rule" "r" {
  security_group_id            = estate_security_group.g.id
  referenced_security_group_id = "${estate_security_group.g.owner_id}/${estate_security_group.g.id}"
  ip_protocol                  = "-1"
  description                  = "soon removed"
}
`)
		s.run("apply")
		s.edit(`"soon removed"`, "null")
		s.run("apply")
		s.planIsEmpty()
	})
}
