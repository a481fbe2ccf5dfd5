package ec2

import (
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// What EC2 makes with a VPC is read for 200 of them a call.
func TestFillVPCs(t *testing.T) {
	item := func(kind, id, more string) string {
		return fmt.Sprintf("<item><%s>%s</%[1]s><vpcId>vpc-%s</vpcId>%s</item>", kind, id, more)
	}
	answers := func(set, kind, more string) []string {
		return []string{
			"<" + set + ">" + item(kind, "0", more) + item(kind, "x", more) + "</" + set + ">", "<" + set + ">" + item(kind, "200", more) + "</" + set + ">",
		}
	}
	s, server := canned.New(t, canned.Answers{
		"DescribeRouteTables":    answers("routeTableSet", "routeTableId", "<associationSet><item><main>true</main></item></associationSet>"),
		"DescribeSecurityGroups": answers("securityGroupInfo", "groupId", "<groupName>default</groupName>"),
		"DescribeNetworkAcls":    answers("networkAclSet", "networkAclId", "<default>true</default>"),
	})
	live := make([]*engine.Live[vpc], 201)
	for i := range live {
		live[i] = &engine.Live[vpc]{Key: engine.Key{fmt.Sprintf("vpc-%d", i)}}
	}
	if err := fillVPCs(t.Context(), s, live); err != nil {
		t.Fatal(err)
	}
	for i, want := range map[int]types.String{0: str("0"), 1: types.StringNull(), 200: str("200")} {
		if m := live[i].Model; m.MainRoutes != want || m.DefaultRoutes != want || m.DefaultGroup != want || m.DefaultACL != want {
			t.Errorf("vpc-%d: got %+v", i, m)
		}
	}
	calls := server.Calls()
	if len(calls) != 6 || strings.Contains(strings.Join(calls, ""), "Filter.1.Value.200=") ||
		calls[5] != "DescribeNetworkAcls Filter.1.Name=vpc-id Filter.1.Value.1=vpc-199 Filter.1.Value.2=vpc-200 Filter.2.Name=default Filter.2.Value.1=true" {
		t.Errorf("%d calls: %q", len(calls), calls)
	}
}

// Host names need DNS support.
func TestVPCUpdatesKeepEC2sOrder(t *testing.T) {
	modify := func(what string) string { return "ModifyVpcAttribute " + what + " VpcId=vpc-1" }
	on, off := types.BoolValue(true), types.BoolValue(false)
	for name, tt := range map[string]struct {
		plan vpc
		want []string
	}{
		"both on": {
			vpc{EnableDNSSupport: on, EnableDNSHostnames: on},
			[]string{modify("EnableDnsSupport.Value=true"), modify("EnableDnsHostnames.Value=true")},
		},
		"both off": {
			vpc{EnableDNSSupport: off, EnableDNSHostnames: off},
			[]string{modify("EnableDnsHostnames.Value=false"), modify("EnableDnsSupport.Value=false")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"ModifyVpcAttribute": {"", ""}})
			for _, u := range vpcUpdates[:3] {
				if err := u.Apply(t.Context(), s, engine.Key{"vpc-1"}, nil, &tt.plan); err != nil {
					t.Fatal(err)
				}
			}
			server.Want(tt.want...)
		})
	}
}
