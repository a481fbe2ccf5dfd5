package acceptance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/service/ec2"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

func TestNativeTwinsNeedStamp(t *testing.T) {
	withCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `resource "estate_eip" "a" {}`)
		s.run("apply")
		s.edit("{}", "{}\n"+`resource "estate_eip" "b" {}`)
		s.run("apply") // only b can be new
		before := s.hasTagged("estate_eip.a", "estate_eip.b")

		s.refuses("apply", "-replace=estate_eip.a", "-replace=estate_eip.b")
		s.loseState()
		s.refuses("apply")
		s.said("Missing tofu_address", "estate_eip.a", "estate_eip.b", "stamp -write")
		s.runOurs("stamp", "-write")
		s.run("apply")
		s.adopted(before)
	})
}

// An apply can tell the gateways apart by their VPC. It cannot if the VPCs come from another provider.
func TestNativeAddressesOfUnknownArguments(t *testing.T) {
	const gateways = `
resource "estate_vpc" "v" {
  for_each   = { a = 1, b = 2 }
  cidr_block = "10.${each.value}.0.0/16"
}
resource "terraform_data" "v" {
  for_each = estate_vpc.v
  input    = each.value.id
}
resource "estate_internet_gateway" "g" {
  for_each = estate_vpc.v
  vpc_id   = terraform_data.v[each.key].id
}
`
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, gateways)
		s.refuses("apply")
		s.said("Missing tofu_address", `estate_internet_gateway.g["b"]`)

		s.edit("terraform_data.v[each.key].id", "each.value.id")
		s.plan()
		s.ApplyPlan(t.Context()).Must(t)
		for _, key := range []string{"a", "b"} {
			s.hasAddressTag(fmt.Sprintf("estate_internet_gateway.g[%q]", key), "estate_internet_gateway.g:"+key)
		}
		s.edit("10.$", "11.$")
		s.run("apply", `-replace=estate_internet_gateway.g["a"]`, `-replace=estate_internet_gateway.g["b"]`)
		s.hasAddressTag(`estate_internet_gateway.g["b"]`, "estate_internet_gateway.g:b")
		s.recoverState()
	})
}

func TestNativeRenameUnderIgnoreChanges(t *testing.T) {
	tier.Needs(t, tier.CI)
	for name, block := range map[string]string{
		"all":              "tofu_address = \"estate_vpc.%[1]s\"\nlifecycle { ignore_changes = all }",
		"address":          "tofu_address = \"estate_vpc.%[1]s\"\nlifecycle { ignore_changes = [tofu_address] }",
		"all, not written": "# %[1]s\nlifecycle { ignore_changes = all }",
	} {
		t.Run(name, func(t *testing.T) {
			eachCLI(t, func(t *testing.T, w *Workspace) {
				vpc := "resource \"estate_vpc\" %[1]q {\ncidr_block = \"10.0.0.0/16\"\n" + block + "\n}\n"
				id, err := w.AWS.MakeVPC(t.Context(), nil)
				must(t, err)
				s := openNative(t, w, fmt.Sprintf(vpc, "old"))
				s.run("import", "estate_vpc.old", id)
				s.run("apply")
				s.hasTagged("estate_vpc.old")

				s.write("main.tf", fmt.Sprintf(vpc, "new")+movedBlock("estate_vpc.old", "estate_vpc.new"))
				s.run("apply")
				s.hasTagged("estate_vpc.new")
				s.write("main.tf", fmt.Sprintf(vpc, "new"))
				s.planIsEmpty()
				s.recoverState()
			})
		})
	}
}

func TestNativeGeneratedConfiguration(t *testing.T) {
	eachCLI(t, func(t *testing.T, w *Workspace) {
		taken := makeWhatExamplesTake(t.Context(), t, w.AWS)
		subnets, err := w.AWS.EC2.DescribeNetworkInterfaces(t.Context(), &ec2.DescribeNetworkInterfacesInput{NetworkInterfaceIds: []string{taken["network_interface_id"]}})
		must(t, err)
		must(t, w.AWS.MakeRole(t.Context(), "legacy", nil))
		var imports strings.Builder
		for typeName, id := range map[string]string{
			"subnet": *subnets.NetworkInterfaces[0].SubnetId, "vpc": *subnets.NetworkInterfaces[0].VpcId, "iam_role": "legacy",
		} {
			fmt.Fprintf(&imports, "import {\n  to = estate_%s.legacy\n  id = %q\n}\n", typeName, id)
		}
		s := openNative(t, w, imports.String())
		s.run("plan", "-generate-config-out=generated.tf")
		s.said("3 to import, 0 to add, 3 to change, 0 to destroy")
		s.run("apply")
		s.wroteOnlyTags()
		s.hasTagged("estate_iam_role.legacy", "estate_subnet.legacy", "estate_vpc.legacy")
		s.planIsEmpty()
	})
}

func TestNativeAddressesInTheTestCommand(t *testing.T) {
	tier.Needs(t, tier.CI)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `resource "estate_eip" "pool" { count = 2 }`)
		s.run("apply")
		before := s.hasPool("estate_eip.pool", 2)
		s.write("main.tftest.hcl", "run \"first\" {}\nrun \"second\" {}\n")
		s.run("test")
		s.called(2, "ec2:AllocateAddress", "ec2:ReleaseAddress")
		s.require(slices.Equal(s.hasPool("estate_eip.pool", 2), before), "the test has changed the deployed resources")
	})
}

func TestNativeAddressOfDynamicBlockInJSON(t *testing.T) {
	tier.Needs(t, tier.CI)
	withCLI(t, func(t *testing.T, w *Workspace) {
		s := openNative(t, w, `
resource "estate_vpc" "v" { cidr_block = "10.0.0.0/16" }
resource "estate_internet_gateway" "g" { vpc_id = estate_vpc.v.id }
`)
		s.write("table.tf.json", `{"resource": {"estate_route_table": {"t": {"vpc_id": "${estate_vpc.v.id}", "dynamic": {"route": {
			"for_each": "${[1]}", "content": {"cidr_block": "0.0.0.0/0", "gateway_id": "${estate_internet_gateway.g.id}"}}}}}}}`)
		s.run("apply")
		s.require(s.taggedIDs("shop")["estate_route_table.t"] == s.id("estate_route_table.t"), "the table lacks its address")
	})
}
