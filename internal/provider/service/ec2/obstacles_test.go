package ec2

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const (
	markedSet = "<tagSet><item><key>tofu-estate</key><value>dev</value></item></tagSet>"

	interfaceSet = "<networkInterfaceSet>" +
		"<item><networkInterfaceId>eni-1</networkInterfaceId><description>AWS Lambda VPC ENI-f</description><status>in-use</status></item>" +
		"<item><networkInterfaceId>eni-2</networkInterfaceId><description>ELB app/a</description><status>in-use</status><requesterManaged>true</requesterManaged></item>" +
		"<item><networkInterfaceId>eni-3</networkInterfaceId><interfaceType>interface</interfaceType><status>available</status>" + markedSet + "</item>" +
		"<item><networkInterfaceId>eni-4</networkInterfaceId><interfaceType>interface</interfaceType><status>in-use</status><attachment><instanceId>i-1</instanceId></attachment></item>" +
		"</networkInterfaceSet>"
	instanceSet = "<reservationSet><item><instancesSet>" +
		"<item><instanceId>i-1</instanceId><instanceState><name>running</name></instanceState>" + markedSet + "</item>" +
		"<item><instanceId>i-2</instanceId><instanceState><name>shutting-down</name></instanceState></item>" +
		"</instancesSet></item></reservationSet>"
	subnetSet = "<subnetSet>" +
		"<item><subnetId>subnet-1</subnetId><cidrBlock>10.0.0.0/20</cidrBlock>" + markedSet + "</item>" +
		"<item><subnetId>subnet-2</subnetId><cidrBlock>10.0.16.0/20</cidrBlock><ipv6CidrBlockAssociationSet><item><ipv6CidrBlock>2600:1::/64</ipv6CidrBlock></item></ipv6CidrBlockAssociationSet></item>" +
		"</subnetSet>"
)

// A refusal finds its cause when it is asked, and says what of it goes by itself.
func TestObstacles(t *testing.T) {
	const refused = "!DependencyViolation It has dependencies and cannot be deleted."
	dev := map[string]string{"tofu-estate": "dev"}
	none := map[string]string{}
	used := []engine.Obstacle{
		{Kind: "network interface", ID: "eni-1", Note: "AWS Lambda VPC ENI-f, in-use", Tags: none, Transient: true},
		{Kind: "network interface", ID: "eni-2", Note: "ELB app/a, in-use", Tags: none, Transient: true},
		{Kind: "network interface", ID: "eni-3", Note: "interface, available", Tags: dev},
		{Kind: "network interface", ID: "eni-4", Note: "interface, in-use", Tags: none, Transient: true},
		{Kind: "instance", ID: "i-1", Note: "running", Tags: dev},
		{Kind: "instance", ID: "i-2", Note: "shutting-down", Tags: none, Transient: true},
	}
	waited := slices.Clone(used)
	for i := range waited {
		waited[i].Transient = true
	}
	first := engine.Obstacle{Kind: "subnet", ID: "subnet-1", Note: "10.0.0.0/20", Tags: dev}
	groups := "<securityGroupInfo><item><groupId>sg-0</groupId><groupName>default</groupName></item>" +
		"<item><groupId>sg-2</groupId><groupName>web</groupName></item></securityGroupInfo>"
	tests := map[string]struct {
		call    func(*awsclient.Session) error
		answers canned.Answers
		want    []engine.Obstacle
	}{
		"a VPC": {
			func(s *awsclient.Session) error { return deleteVPC(t.Context(), s, engine.Key{"vpc-1"}, &vpc{}) },
			canned.Answers{
				"DeleteVpc": {refused}, "DescribeSubnets": {subnetSet}, "DescribeSecurityGroups": {groups}, "DescribeRouteTables": {"!UnauthorizedOperation no"},
				"DescribeInternetGateways": {"<internetGatewaySet><item><internetGatewayId>igw-1</internetGatewayId></item></internetGatewaySet>"},
				"DescribeNetworkAcls":      {"<networkAclSet><item><networkAclId>acl-0</networkAclId><default>true</default></item><item><networkAclId>acl-1</networkAclId></item></networkAclSet>"},
			},
			[]engine.Obstacle{
				first, {Kind: "subnet", ID: "subnet-2", Note: "10.0.16.0/20", Tags: none}, {Kind: "internet gateway", ID: "igw-1", Tags: none},
				{Kind: "security group", ID: "sg-2", Note: "web", Tags: none}, {Kind: "network ACL", ID: "acl-1", Tags: none},
			},
		},
		"a subnet": {
			func(s *awsclient.Session) error {
				return deleteSubnet(t.Context(), s, engine.Key{"subnet-1"}, &subnet{})
			},
			canned.Answers{"DeleteSubnet": {refused}, "DescribeNetworkInterfaces": {interfaceSet}, "DescribeInstances": {instanceSet}}, used,
		},
		"a security group": {
			func(s *awsclient.Session) error {
				return deleteSecurityGroup(t.Context(), s, engine.Key{"sg-0"}, &securityGroup{})
			},
			canned.Answers{"DeleteSecurityGroup": {refused}, "DescribeNetworkInterfaces": {""}, "DescribeSecurityGroups": {groups, ""}},
			[]engine.Obstacle{{Kind: "security group", ID: "sg-2", Note: "web", Tags: none}},
		},
		"a gateway": {
			func(s *awsclient.Session) error {
				return deleteInternetGateway(t.Context(), s, engine.Key{"igw-1"}, &internetGateway{VpcID: types.StringValue("vpc-1")})
			},
			canned.Answers{"DeleteInternetGateway": {refused}, "DetachInternetGateway": {refused}, "DescribeNetworkInterfaces": {interfaceSet}, "DescribeInstances": {instanceSet}}, waited,
		},
		"a range": {
			func(s *awsclient.Session) error {
				_, err := createSubnet(t.Context(), s, &subnet{VpcID: types.StringValue("vpc-1"), CidrBlock: ipRange("10.0.1.0/24")}, nil, "")
				return err
			},
			canned.Answers{"CreateSubnet": {"!InvalidSubnet.Conflict The CIDR '10.0.1.0/24' conflicts with another subnet"}, "DescribeSubnets": {subnetSet}},
			[]engine.Obstacle{first},
		},
		"an IPv6 block": {
			func(s *awsclient.Session) error {
				return addSubnetBlock(t.Context(), s, engine.Key{"subnet-1"}, &subnet{VpcID: types.StringValue("vpc-1")}, &subnet{Ipv6CidrBlock: ipRange("2600:1::/64")})
			},
			canned.Answers{"AssociateSubnetCidrBlock": {"!InvalidSubnet.Conflict no"}, "DescribeSubnets": {subnetSet}},
			[]engine.Obstacle{{Kind: "subnet", ID: "subnet-2", Note: "2600:1::/64", Tags: none}},
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, tt.answers)
			err := tt.call(s)
			var refusal engine.Obstructed
			if !errors.As(err, &refusal) || strings.Contains(strings.Join(server.Calls(), " "), "Describe") {
				t.Fatalf("got %v after %q", err, server.Calls())
			}
			if diff := cmp.Diff(tt.want, refusal.Obstacles(t.Context())); diff != "" {
				t.Errorf("want - got +\n%s", diff)
			}
		})
	}
}
