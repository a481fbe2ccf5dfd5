package ec2

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestGroupNames(t *testing.T) {
	for name, fits := range map[string]bool{
		"web": true, "s": true, "sg": true, "sgx": true, "s-g": true, "default": true, "sg-": false, "sg-web": false,
	} {
		if groupName.MatchString(name) != fits {
			t.Errorf("%q: should fit: %t", name, fits)
		}
	}
}

// rule is one of an answer; more is what else stands in it.
func rule(id, group, egress, more string) string {
	return "<item><securityGroupRuleId>" + id + "</securityGroupRuleId><groupId>" + group + "</groupId><isEgress>" + egress +
		"</isEgress>" + more + "</item>"
}

func ruleSet(items ...string) string {
	return "<securityGroupRuleSet>" + strings.Join(items, "") + "</securityGroupRuleSet>"
}

const (
	toEveryIPv4 = "<ipProtocol>-1</ipProtocol><cidrIpv4>0.0.0.0/0</cidrIpv4>"
	toEveryIPv6 = "<ipProtocol>-1</ipProtocol><cidrIpv6>::/0</cidrIpv6>"
)

// The emulator takes a range of IPv6 in a VPC without it for no range at all, and its rules show at once.
func TestRevokeDefaultEgress(t *testing.T) {
	const (
		read       = "DescribeSecurityGroupRules Filter.1.Name=group-id Filter.1.Value.1=sg-1"
		revokeIPv4 = "RevokeSecurityGroupEgress GroupId=sg-1 IpPermissions.1.IpProtocol=-1 IpPermissions.1.IpRanges.1.CidrIp=0.0.0.0/0"
		revokeIPv6 = "RevokeSecurityGroupEgress GroupId=sg-1 IpPermissions.1.IpProtocol=-1 IpPermissions.1.Ipv6Ranges.1.CidrIpv6=::/0"
		none       = "!InvalidPermission.NotFound The specified rule does not exist in this security group."
		tagged     = "<tagSet><item><key>a</key><value>b</value></item></tagSet>"
		described  = "<description>all out</description>"
	)
	for name, tt := range map[string]struct {
		rules  string
		revoke []string
		calls  []string
		fails  bool
	}{
		"rules that do not show yet": {ruleSet(), []string{"", none}, []string{read, revokeIPv4, revokeIPv6}, false},
		"a region that takes no IPv6 there": {
			ruleSet(rule("sgr-4", "sg-1", "true", toEveryIPv4)), []string{"", "!InvalidParameterValue The parameter remote-ipv6-range is not recognized"},
			[]string{read, revokeIPv4, revokeIPv6}, false,
		},
		"a rule with a description is somebody's": {
			ruleSet(rule("sgr-4", "sg-1", "true", toEveryIPv4+described)), []string{none}, []string{read, revokeIPv6}, false,
		},
		"so is one with tags": {ruleSet(rule("sgr-6", "sg-1", "true", toEveryIPv6+tagged)), []string{none}, []string{read, revokeIPv4}, false},
		"rules that say something else": {
			ruleSet(rule("sgr-1", "sg-1", "false", toEveryIPv4+tagged), rule("sgr-2", "sg-1", "true", strings.Replace(toEveryIPv4, ">-1<", ">tcp<", 1)+tagged)),
			[]string{"", ""}, []string{read, revokeIPv4, revokeIPv6}, false,
		},
		"the reading is denied": {"!UnauthorizedOperation no", nil, []string{read}, true},
		"another parameter":     {ruleSet(), []string{"!InvalidParameterValue no"}, []string{read, revokeIPv4}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"DescribeSecurityGroupRules": {tt.rules}, "RevokeSecurityGroupEgress": tt.revoke})
			if err := revokeDefaultEgress(t.Context(), s, engine.Key{"sg-1"}, &securityGroup{}); (err != nil) != tt.fails {
				t.Errorf("got %v, want an error: %t", err, tt.fails)
			}
			server.Want(tt.calls...)
		})
	}
}

// With revoke_rules_on_delete a group takes its rules with it and those that refer to it, and no others, where these alone keep it.
func TestDeleteSecurityGroupWithItsRules(t *testing.T) {
	groups := func(ids ...string) string {
		return "<securityGroupInfo><item><groupId>" + strings.Join(ids, "</groupId></item><item><groupId>") + "</groupId></item></securityGroupInfo>"
	}
	referTo := func(id string) string {
		return "<referencedGroupInfo><groupId>" + id + "</groupId></referencedGroupInfo>"
	}
	const (
		of      = "DescribeSecurityGroupRules Filter.1.Name=group-id Filter.1.Value.1="
		remove  = "DeleteSecurityGroup GroupId=sg-1"
		use     = "DescribeNetworkInterfaces Filter.1.Name=group-id Filter.1.Value.1=sg-1"
		refused = "!DependencyViolation resource sg-1 has a dependent object"
	)
	prior := &securityGroup{RevokeRules: types.BoolValue(true)}
	s, server := canned.New(t, canned.Answers{
		"DescribeSecurityGroups": {groups("sg-1", "sg-2"), groups("sg-2", "sg-3")},
		"DescribeSecurityGroupRules": {
			ruleSet(rule("sgr-1", "sg-1", "true", toEveryIPv4), rule("sgr-2", "sg-1", "false", referTo("sg-1")), rule("sgr-3", "sg-1", "true", referTo("sg-9"))),
			ruleSet(rule("sgr-4", "sg-2", "false", referTo("sg-1")), rule("sgr-5", "sg-2", "false", referTo("sg-3")), rule("sgr-6", "sg-2", "true", toEveryIPv4)),
			ruleSet(rule("sgr-7", "sg-3", "true", referTo("sg-1"))),
		},
		"RevokeSecurityGroupEgress":  {"", ""},
		"RevokeSecurityGroupIngress": {"", "!InvalidGroup.NotFound The security group 'sg-2' does not exist"},
		"DeleteSecurityGroup":        {refused, ""},
		"DescribeNetworkInterfaces":  {""},
	})
	if err := deleteSecurityGroup(t.Context(), s, engine.Key{"sg-1"}, prior); err != nil {
		t.Fatal(err)
	}
	server.Want(remove, use, "DescribeSecurityGroups Filter.1.Name=ip-permission.group-id Filter.1.Value.1=sg-1",
		"DescribeSecurityGroups Filter.1.Name=egress.ip-permission.group-id Filter.1.Value.1=sg-1",
		of+"sg-1", "RevokeSecurityGroupEgress GroupId=sg-1 SecurityGroupRuleId.1=sgr-1 SecurityGroupRuleId.2=sgr-3",
		"RevokeSecurityGroupIngress GroupId=sg-1 SecurityGroupRuleId.1=sgr-2",
		of+"sg-2", "RevokeSecurityGroupIngress GroupId=sg-2 SecurityGroupRuleId.1=sgr-4",
		of+"sg-3", "RevokeSecurityGroupEgress GroupId=sg-3 SecurityGroupRuleId.1=sgr-7", remove)

	const denied = "!UnauthorizedOperation no"
	for name, tt := range map[string]struct {
		remove, use, revoke string
		passes              bool
	}{
		"a rule went meanwhile":          {refused, "", "!InvalidSecurityGroupRuleId.NotFound no", true},
		"a rule may not go":              {refused, "", denied, false},
		"the group may not go":           {denied, "", "", false},
		"something has it":               {refused, "<networkInterfaceSet><item/></networkInterfaceSet>", "", true},
		"whether it is in use is denied": {refused, denied, "", false},
	} {
		answers := canned.Answers{"DeleteSecurityGroup": {tt.remove}, "DescribeNetworkInterfaces": {tt.use}}
		if tt.revoke != "" {
			answers["DescribeSecurityGroups"], answers["RevokeSecurityGroupIngress"] = []string{"", ""}, []string{tt.revoke}
			answers["DescribeSecurityGroupRules"] = []string{ruleSet(rule("sgr-1", "sg-1", "false", ""))}
		}
		s, _ := canned.New(t, answers)
		if err := deleteSecurityGroup(t.Context(), s, engine.Key{"sg-1"}, prior); err == nil || errors.Is(err, engine.ErrNotFound) || busySecurityGroup(err) != tt.passes {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
