package ec2

import (
	"context"
	"fmt"
	"iter"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type securityGroup struct {
	SecurityGroupArn types.String `tfsdk:"arn"`
	Description      types.String `tfsdk:"description"`
	GroupName        types.String `tfsdk:"name"`
	NamePrefix       types.String `tfsdk:"name_prefix"`
	OwnerID          types.String `tfsdk:"owner_id"`
	RevokeRules      types.Bool   `tfsdk:"revoke_rules_on_delete"`
	VpcID            types.String `tfsdk:"vpc_id"`
}

// groupNameLength is the longest name of a security group.
const groupNameLength = 255

// groupName leaves out the names that begin like the ids of security groups.
var groupName = regexp.MustCompile(`^([^s]|s$|s[^g]|sg$|sg[^-])`)

const groupNameRule = "must not begin with sg-, as the ids of security groups do"

// SecurityGroup is a set of rules for the traffic of network interfaces.
var SecurityGroup = groupReader.resourceType(engine.ResourceType[securityGroup]{
	Name:    "security_group",
	Service: "VPC",
	Doc: `A security group: rules for the traffic of network interfaces.

Declare each of its rules as an ` + "`estate_vpc_security_group_ingress_rule` or `estate_vpc_security_group_egress_rule`" + `.
As in hashicorp/aws, a new group starts without any: AWS's default egress rules are revoked. The rules of a group that is
adopted, imported or moved stay as they are.

A destroy waits for interfaces that AWS services delete themselves, and fails if an instance or another group uses
the group. To replace a group that is in use, set ` + "`create_before_destroy`" + `, with a generated name.`,
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the security group."),
		"description": attrs.DefaultString("Managed by Terraform",
			"Description of the security group, up to 255 characters. Default `Managed by Terraform`.", attrs.Length(1, 255)),
		"name": attrs.OptionalComputedString(
			"Name of the security group, which no other one of the VPC has, up to 255 characters. Generated when unset.",
			attrs.Length(1, groupNameLength), attrs.Matches(groupName, groupNameRule), attrs.Conflicts("name_prefix")),
		"name_prefix": attrs.OptionalComputedString("Start of the generated name, up to 229 characters. Default `terraform-`.",
			attrs.Length(1, groupNameLength-attrs.SuffixLength), attrs.Matches(groupName, groupNameRule)),
		"owner_id": attrs.ComputedString("Account that owns the security group."),
		"revoke_rules_on_delete": attrs.DefaultBool(false,
			"Whether a destroy first revokes all rules of the group, and all rules of other groups that refer to it. "+
				"Default `false`."),
		"vpc_id": attrs.OptionalComputedString("ID of the VPC. The region's default VPC when unset.", attrs.NotEmpty()),
	},
	Separate:         map[string]engine.Separate{"ingress": inlineRules("ingress"), "egress": inlineRules("egress")},
	ConfigOnly:       []string{"revoke_rules_on_delete"},
	GeneratedName:    &engine.Part{Attr: "name", Prefix: "name_prefix"},
	Timeouts:         engine.Timeouts{Create: 10 * time.Minute, Delete: 15 * time.Minute},
	Create:           createSecurityGroup,
	Updates:          []engine.Update[securityGroup]{{Attrs: []string{"revoke_rules_on_delete"}}},
	Delete:           deleteSecurityGroup,
	FindConflict:     findGroupByName,
	Finish:           revokeDefaultEgress,
	Exclusive:        true,
	IsAlreadyExists:  groupNameTaken,
	IsRetryable:      busySecurityGroup,
	IsParentNotFound: vpcNotVisibleYet,
})

// inlineRules describes the ingress or egress blocks of hashicorp/aws.
func inlineRules(direction string) engine.Separate {
	texts := types.ListType{ElemType: types.StringType}
	return engine.Separate{Type: "vpc_security_group_" + direction + "_rule", Arguments: map[string]attr.Type{
		"cidr_blocks": texts, "description": types.StringType, "from_port": types.Int64Type, "ipv6_cidr_blocks": texts,
		"prefix_list_ids": texts, "protocol": types.StringType, "security_groups": types.SetType{ElemType: types.StringType},
		"self": types.BoolType, "to_port": types.Int64Type,
	}, Example: []string{
		"security_group_id = estate_security_group.NAME.id", `ip_protocol       = "tcp"`, "from_port         = 443", "to_port           = 443",
		`cidr_ipv4         = "10.0.0.0/8"`,
	}}
}

var groupReader = reader[ec2types.SecurityGroup, securityGroup]{awslist.SecurityGroups, liveSecurityGroup, nil}

func liveSecurityGroup(_ *awsclient.Session, g ec2types.SecurityGroup) engine.Live[securityGroup] {
	l := engine.Live[securityGroup]{
		Key: engine.Key{aws.ToString(g.GroupId)}, Owner: aws.ToString(g.OwnerId), Tags: awsclient.TagMap(g.Tags),
		CreatedByAWS: isDefault(g),
		Model:        securityGroup{NamePrefix: attrs.PrefixOf(aws.ToString(g.GroupName))},
	}
	attrs.FromAWS(&l.Model, g)
	return l
}

// isDefault reports whether this is the group that AWS creates with a VPC. No other group can have its name.
func isDefault(g ec2types.SecurityGroup) bool { return aws.ToString(g.GroupName) == "default" }

func groupNameTaken(err error) bool { return awsclient.HasCode(err, "InvalidGroup.Duplicate") }

// takenNames has the group names that a create has found in use. Names are unique without regard to case, but filters
// match the case, so these are searched among all groups of the VPC.
type takenNames struct{ sync.Map }

// findGroupByName finds the group that has the name in the VPC. A name may contain EC2's wildcard characters.
func findGroupByName(ctx context.Context, s *awsclient.Session, plan *securityGroup) (engine.Key, error) {
	name, vpc := plan.GroupName.ValueString(), plan.VpcID.ValueString()
	if name == "" {
		return nil, nil
	}
	if vpc == "" {
		found, err := awsclient.All(awslist.VPCs(ctx, s, nil, awsclient.EC2Filter("is-default", "true")))
		if err != nil || len(found) == 0 {
			return nil, err
		}
		vpc = aws.ToString(found[0].VpcId)
	}
	by := []ec2types.Filter{awsclient.EC2Filter("vpc-id", vpc)}
	if _, taken := awsclient.Kept[takenNames](s).Load(name); !taken {
		by = append(by, awsclient.EC2Filter("group-name", name))
	}
	for g, err := range awslist.SecurityGroups(ctx, s, nil, by...) {
		if err != nil {
			return nil, err
		}
		if strings.EqualFold(aws.ToString(g.GroupName), name) {
			return engine.Key{aws.ToString(g.GroupId)}, nil
		}
	}
	return nil, nil
}

func createSecurityGroup(
	ctx context.Context, s *awsclient.Session, plan *securityGroup, tags markers.Tags, _ engine.Token,
) (engine.Key, error) {
	in := &ec2.CreateSecurityGroupInput{TagSpecifications: tagSpecification(ec2types.ResourceTypeSecurityGroup, tags)}
	attrs.ToAWS(in, plan)
	out, err := awsclient.EC2(s).CreateSecurityGroup(ctx, in)
	if groupNameTaken(err) {
		awsclient.Kept[takenNames](s).Store(plan.GroupName.ValueString(), true)
	}
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.GroupId)}, nil
}

// deleteSecurityGroup honors revoke_rules_on_delete only if no interface uses the group. Otherwise the interface would
// lose its traffic, and the group would still not be deleted.
func deleteSecurityGroup(ctx context.Context, s *awsclient.Session, k engine.Key, prior *securityGroup) error {
	in := &ec2.DeleteSecurityGroupInput{GroupId: &k[0]}
	_, err := awsclient.EC2(s).DeleteSecurityGroup(ctx, in)
	if prior.RevokeRules.ValueBool() && busySecurityGroup(err) {
		using, failure := awsclient.All(networkInterfaces(ctx, s, awsclient.EC2Filter("group-id", k.String())))
		if failure == nil && len(using) == 0 {
			if failure = revokeAllRules(ctx, s, k.String()); failure == nil {
				_, err = awsclient.EC2(s).DeleteSecurityGroup(ctx, in)
			}
		}
		if failure != nil {
			return failure
		}
	}
	return obstructed(absent(err), func(ctx context.Context) []engine.Obstacle { return usingGroup(ctx, s, k.String()) })
}

// busySecurityGroup reports whether interfaces or rules still use the group, or a rule disappeared during the revocation,
// so that the rules must be listed again.
func busySecurityGroup(err error) bool {
	return busyDependency(err) || awsclient.HasCode(err, "InvalidGroup.InUse") || noSuchRule(err)
}

// anyProtocol is how EC2 writes "all protocols and ports".
const anyProtocol = "-1"

// revokeDefaultEgress revokes the rules that allow a new group all outbound traffic. It may run again after a user has
// added such a rule on purpose, so one with tags or a description is kept. The rules of a new group may not be visible
// yet, so each is revoked whether it is listed or not. The IPv6 rule is skipped only if the IPv4 rule is listed without
// it, and the VPC has no IPv6 block.
func revokeDefaultEgress(ctx context.Context, s *awsclient.Session, k engine.Key, plan *securityGroup) error {
	found, err := rulesInBatch(ctx, s, k.String())
	if err != nil {
		return fmt.Errorf("reading the rules of the new group: %w", absent(err))
	}
	shown, theirs := map[string]bool{}, map[string]bool{}
	for _, r := range found {
		if to := aws.ToString(r.CidrIpv4) + aws.ToString(r.CidrIpv6); aws.ToBool(r.IsEgress) && aws.ToString(r.IpProtocol) == anyProtocol {
			shown[to], theirs[to] = true, theirs[to] || len(r.Tags) > 0 || aws.ToString(r.Description) != ""
		}
	}
	defaults := []string{"0.0.0.0/0", "::/0"}
	if shown[defaults[0]] && !shown[defaults[1]] && lacksIPv6(ctx, s, plan.VpcID.ValueString()) {
		defaults = defaults[:1]
	}
	for _, everywhere := range defaults {
		if theirs[everywhere] {
			continue
		}
		rule := ec2types.IpPermission{IpProtocol: aws.String(anyProtocol), IpRanges: []ec2types.IpRange{{CidrIp: &everywhere}}}
		if everywhere == "::/0" {
			rule.IpRanges, rule.Ipv6Ranges = nil, []ec2types.Ipv6Range{{CidrIpv6: &everywhere}}
		}
		_, err := awsclient.EC2(s).RevokeSecurityGroupEgress(ctx, &ec2.RevokeSecurityGroupEgressInput{
			GroupId: &k[0], IpPermissions: []ec2types.IpPermission{rule},
		})
		// A VPC without IPv6 has no such rule, and some regions reject the range.
		if err != nil && !noSuchRule(err) && !service.HasMessage(err, "InvalidParameterValue", "remote-ipv6-range") {
			return fmt.Errorf("revoking the rule that AWS gave the new group: %w", absent(err))
		}
	}
	return nil
}

// lacksIPv6 reports whether a VPC had no IPv6 block when the session first asked. It is false if that is not known.
func lacksIPv6(ctx context.Context, s *awsclient.Session, id string) bool {
	if id == "" {
		return false
	}
	type results struct{ sync.Map }
	kept, _ := awsclient.Kept[results](s).LoadOrStore(id, sync.OnceValue(func() bool {
		found, err := awsclient.All(awslist.VPCs(ctx, s, []string{id}))
		return err == nil && len(found) == 1 && len(found[0].Ipv6CidrBlockAssociationSet) == 0
	}))
	ask, ok := kept.(func() bool)
	return ok && ask()
}

func noSuchRule(err error) bool {
	return awsclient.HasCode(err, "InvalidPermission.NotFound", "InvalidSecurityGroupRuleId.NotFound")
}

func rules(ctx context.Context, s *awsclient.Session, groups ...string) iter.Seq2[ec2types.SecurityGroupRule, error] {
	return awslist.SecurityGroupRules(ctx, s, nil, awsclient.EC2Filter("group-id", groups...))
}

// revokeAllRules revokes all rules of the group, and those of other groups that refer to it.
func revokeAllRules(ctx context.Context, s *awsclient.Session, id string) error {
	all := []string{id}
	err := awsclient.Each(referring(ctx, s, id), func(g ec2types.SecurityGroup) { all = append(all, aws.ToString(g.GroupId)) })
	if err != nil {
		return err
	}
	for _, group := range all {
		ids := map[bool][]string{} // rule IDs, by whether they are egress rules
		err := awsclient.Each(rules(ctx, s, group), func(r ec2types.SecurityGroupRule) {
			if group == id || r.ReferencedGroupInfo != nil && aws.ToString(r.ReferencedGroupInfo.GroupId) == id {
				ids[aws.ToBool(r.IsEgress)] = append(ids[aws.ToBool(r.IsEgress)], aws.ToString(r.SecurityGroupRuleId))
			}
		})
		if err == nil && ids[true] != nil {
			_, err = awsclient.EC2(s).RevokeSecurityGroupEgress(ctx, &ec2.RevokeSecurityGroupEgressInput{
				GroupId: &group, SecurityGroupRuleIds: ids[true],
			})
		}
		if err == nil && ids[false] != nil {
			_, err = awsclient.EC2(s).RevokeSecurityGroupIngress(ctx, &ec2.RevokeSecurityGroupIngressInput{
				GroupId: &group, SecurityGroupRuleIds: ids[false],
			})
		}
		if err != nil && !awsclient.HasCode(err, "InvalidGroup.NotFound", "InvalidSecurityGroupID.NotFound") { // one that is gone has no rules
			return fmt.Errorf("revoking rules of %s: %w", group, err)
		}
	}
	return nil
}

// referring yields the other groups that have a rule which refers to a group, each once.
func referring(ctx context.Context, s *awsclient.Session, id string) iter.Seq2[ec2types.SecurityGroup, error] {
	return func(yield func(ec2types.SecurityGroup, error) bool) {
		seen := map[string]bool{id: true}
		for _, name := range []string{"ip-permission.group-id", "egress.ip-permission.group-id"} {
			for g, err := range awslist.SecurityGroups(ctx, s, nil, awsclient.EC2Filter(name, id)) {
				if err == nil && seen[aws.ToString(g.GroupId)] {
					continue
				}
				seen[aws.ToString(g.GroupId)] = true
				if !yield(g, err) {
					return
				}
			}
		}
	}
}
