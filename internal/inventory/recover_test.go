package inventory

import (
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func evaluate(t *testing.T, source string) *configuration.Evaluation {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "main.tf"), []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	var tool tfcli.Tool
	tree, diags := configuration.Load(dir, tool)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return configuration.Evaluate(tree, configuration.Options{})
}

func TestRecoverDefaultResources(t *testing.T) {
	e := evaluate(t, `
resource "aws_default_vpc" "a" {}
resource "aws_vpc_dhcp_options_association" "a" { vpc_id = aws_default_vpc.a.id }
resource "aws_default_route_table" "a" { default_route_table_id = aws_default_vpc.a.default_route_table_id }
resource "aws_route" "a" {
  route_table_id         = aws_default_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
}
resource "aws_cloudfront_function" "theirs" { name = "f" }
`)
	live := Listing{Tags: tagsByARN{
		canned.ARN("ec2", "vpc/vpc-1"):         canned.OwnershipTags("shop u@here aws_default_vpc.a"),
		canned.ARN("ec2", "route-table/rtb-1"): canned.OwnershipTags("shop v@here aws_default_route_table.a"),
		"arn:aws:cloudfront::1:function/f":     canned.OwnershipTags("shop w@there aws_cloudfront_function.theirs"),
	}}
	for beforeV6, vpc := range map[bool]string{true: "vpc-1", false: ""} {
		s, _ := canned.New(t, canned.Answers{
			"DescribeRouteTables": {"<routeTableSet><item><vpcId>vpc-1</vpcId></item></routeTableSet>"},
		})
		r, got := Recovery{Owner: ownership.Owner{Estate: "shop", Location: location.Location{ID: "here"}}, Session: s, BeforeV6: beforeV6}, values{}
		for _, i := range r.Find(t.Context(), e, &tfstate.State{}, live) {
			got[i.Address] = i.ID
		}
		want := values{
			"aws_default_vpc.a": vpc, "aws_vpc_dhcp_options_association.a": "vpc-1",
			"aws_default_route_table.a": "vpc-1", "aws_route.a": "rtb-1_0.0.0.0/0", "aws_cloudfront_function.theirs": "",
		}
		if !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
