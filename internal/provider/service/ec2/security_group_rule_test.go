package ec2

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestPortsOfARule(t *testing.T) {
	port := types.Int64Value(443)
	for _, test := range []struct {
		protocol string
		port     types.Int64
		valid    bool
	}{
		{"tcp", port, true}, {"6", port, true}, {"icmp", types.Int64Null(), true}, {"-1", types.Int64Null(), true},
		{"-1", types.Int64Value(-1), true}, {"-1", port, false}, {"50", port, false}, {"udp", types.Int64Null(), false},
	} {
		r := &groupRule{IPProtocol: attrs.Protocol{}.FromAWS(test.protocol), FromPort: test.port, ToPort: test.port}
		if err := checkPorts(r, nil); (err == nil) != test.valid {
			t.Errorf("%s with the port %s: %v", test.protocol, test.port, err)
		}
	}
}

func TestPortRangeMustAscend(t *testing.T) {
	for protocol, valid := range map[string]bool{"tcp": false, "icmp": true} { // for ICMP they are a type and a code
		r := &groupRule{IPProtocol: attrs.Protocol{}.FromAWS(protocol), FromPort: types.Int64Value(8), ToPort: types.Int64Value(0)}
		if err := checkPorts(r, nil); (err == nil) != valid {
			t.Errorf("%s: %v", protocol, err)
		}
	}
}

func TestDefaultEgressOfAnUnfinishedGroupIsNoConflict(t *testing.T) {
	plan := &groupRule{GroupID: types.StringValue("sg-1"), IPProtocol: attrs.Protocol{}.FromAWS("-1"), CidrIpv4: attrs.CIDR{}.FromAWS("0.0.0.0/0")}
	for tags, conflicts := range map[string]bool{"": true, "<item><key>tofu-pending</key><value>create</value></item>": false} {
		s, _ := canned.New(t, canned.Answers{
			"DescribeSecurityGroupRules": {ruleSet(rule("sgr-1", "sg-1", "true", toEveryIPv4))},
			"DescribeSecurityGroups":     {"<securityGroupInfo><item><groupId>sg-1</groupId><tagSet>" + tags + "</tagSet></item></securityGroupInfo>"},
		})
		if key, err := (direction{egress: true}).findEqual(t.Context(), s, plan); err != nil || (key != nil) != conflicts {
			t.Errorf("with the tags %q: %v, %v", tags, key, err)
		}
	}
}
