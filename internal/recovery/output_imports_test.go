package recovery

import (
	"context"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestRecoverDefaultResources(t *testing.T) {
	p := newProject(t, `
resource "aws_default_vpc" "a" {}
resource "aws_vpc_dhcp_options_association" "a" { vpc_id = aws_default_vpc.a.id }
resource "aws_default_route_table" "a" { default_route_table_id = aws_default_vpc.a.default_route_table_id }
resource "aws_route" "a" {
  route_table_id         = aws_default_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
}
resource "aws_cloudfront_function" "theirs" { name = "f" }
`)
	live := inventory.Listing{Tags: map[string]map[string]string{
		canned.ARN("ec2", "vpc/vpc-1"):         canned.OwnershipTags("shop u@" + here + " aws_default_vpc.a"),
		canned.ARN("ec2", "route-table/rtb-1"): canned.OwnershipTags("shop v@" + here + " aws_default_route_table.a"),
		"arn:aws:cloudfront::1:function/f":     canned.OwnershipTags("shop w@there aws_cloudfront_function.theirs"),
	}}
	for _, beforeV6 := range []bool{true, false} {
		s, _ := canned.New(t, canned.Answers{
			"DescribeRouteTables": {"<routeTableSet><item><routeTableId>rtb-1</routeTableId><vpcId>vpc-1</vpcId></item></routeTableSet>"},
		})
		list := func(context.Context, []string) ([]inventory.Listed, error) {
			return []inventory.Listed{{Area: inventory.Area{Session: s}, Listing: live}}, nil
		}
		want := []string{"aws_vpc_dhcp_options_association.a", "vpc-1", "aws_default_route_table.a", "vpc-1", "aws_route.a", "rtb-1_0.0.0.0/0"}
		if beforeV6 {
			want = append(want, "aws_default_vpc.a", "vpc-1")
		}
		p.findImportsWith(ImportOptions{List: list, BeforeV6: beforeV6}).has(want...).explains("aws_cloudfront_function.theirs", "add -anywhere")
	}
}

func TestImportIDFollowsProviderVersion(t *testing.T) {
	p := newProject(t, `resource "aws_appflow_flow" "a" { name = "orders" }`)
	flow := canned.ARN("appflow", "flow/orders")
	live := inventory.Listing{Tags: map[string]map[string]string{flow: canned.OwnershipTags("shop u@" + here + " aws_appflow_flow.a")}}
	s, _ := canned.New(t, canned.Answers{})
	list := func(context.Context, []string) ([]inventory.Listed, error) {
		return []inventory.Listed{{Area: inventory.Area{Session: s}, Listing: live}}, nil
	}
	p.findImportsWith(ImportOptions{List: list}).has("aws_appflow_flow.a", "orders")
	p.findImportsWith(ImportOptions{List: list, BeforeV6: true}).has("aws_appflow_flow.a", flow)
}

func TestTypeWithoutAnImportGetsNoImportBlock(t *testing.T) {
	p := newProject(t, `
resource "aws_ebs_snapshot" "a" { volume_id = "vol-1" }
resource "aws_ebs_snapshot_copy" "a" { source_snapshot_id = aws_ebs_snapshot.a.id }
`)
	live := inventory.Listing{Tags: map[string]map[string]string{
		canned.ARN("ec2", "snapshot/snap-1"): canned.OwnershipTags("shop u@" + here + " aws_ebs_snapshot.a"),
		canned.ARN("ec2", "snapshot/snap-2"): canned.OwnershipTags("shop v@" + here + " aws_ebs_snapshot_copy.a"),
	}}
	s, _ := canned.New(t, canned.Answers{})
	list := func(context.Context, []string) ([]inventory.Listed, error) {
		return []inventory.Listed{{Area: inventory.Area{Session: s}, Listing: live}}, nil
	}
	p.findImportsWith(ImportOptions{List: list}).has("aws_ebs_snapshot.a", "snap-1").
		explains("aws_ebs_snapshot_copy.a", "it is snap-2, but its type cannot be imported; use -state-out")
}

func TestChildOfASharedParentIsNamedWithItsID(t *testing.T) {
	t.Parallel()
	p := newProject(t, policy)
	p.add("aws_iam_role", tagged("bank", "aws_iam_role.app", here), "name=app")
	p.findImports().has().explains("aws_iam_role_policy.app", "add an import block with the ID "+p.addPolicy())
}
