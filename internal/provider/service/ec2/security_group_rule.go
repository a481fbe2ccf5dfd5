package ec2

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

type groupRule struct {
	ARN                 types.String         `tfsdk:"arn"`
	CidrIpv4            attrs.CIDR           `tfsdk:"cidr_ipv4"`
	CidrIpv6            attrs.CIDR           `tfsdk:"cidr_ipv6"`
	Description         types.String         `tfsdk:"description"`
	FromPort            types.Int64          `tfsdk:"from_port"`
	GroupID             types.String         `tfsdk:"security_group_id"`
	IPProtocol          attrs.Protocol       `tfsdk:"ip_protocol"`
	PrefixListID        types.String         `tfsdk:"prefix_list_id"`
	ReferencedGroupID   attrs.GroupReference `tfsdk:"referenced_security_group_id"`
	SecurityGroupRuleID types.String         `tfsdk:"security_group_rule_id"`
	ToPort              types.Int64          `tfsdk:"to_port"`
}

// direction is which traffic the rules of one resource type allow.
type direction struct {
	egress bool
	// name is in the name of the type. traffic and peer are for its documentation.
	name, traffic, peer string
}

var (
	// IngressRule allows inbound traffic in a security group.
	IngressRule = direction{false, "ingress", "inbound", "source"}.resourceType()
	// EgressRule allows outbound traffic in a security group.
	EgressRule = direction{true, "egress", "outbound", "destination"}.resourceType()
)

// peerAttributes name the other end of the traffic. A rule has exactly one.
var peerAttributes = []string{"cidr_ipv4", "cidr_ipv6", "prefix_list_id", "referenced_security_group_id"}

func (d direction) resourceType() engine.Type {
	description := attrs.OptionalString("Description of the rule, up to 255 characters.", attrs.Length(0, 255))
	description.CustomType = attrs.BlankType{}
	return reader[ec2types.SecurityGroupRule, groupRule]{d.describe, liveGroupRule, nil}.resourceType(engine.ResourceType[groupRule]{
		Name:    "vpc_security_group_" + d.name + "_rule",
		Service: "VPC",
		Doc: fmt.Sprintf("A rule of a security group that allows %s traffic.\n\nA rule has exactly one %s: an IPv4 range, an IPv6 "+
			"range, a prefix list or a security group. A change to another kind of %[2]s replaces the rule. A group cannot have two "+
			"rules with the same protocol, ports and %[2]s, so `adopt_unmarked` finds an existing rule by those.", d.traffic, d.peer),
		Attrs: map[string]schema.Attribute{
			"arn": attrs.ComputedString("ARN of the rule."),
			"cidr_ipv4": attrs.OptionalCIDR("IPv4 range of the "+d.peer+".",
				attrs.IPRange("IPv4", 0, 32), attrs.ExactlyOneOf(peerAttributes[1:]...)),
			"cidr_ipv6":   attrs.OptionalCIDR("IPv6 range of the "+d.peer+".", attrs.IPRange("IPv6", 0, 128)),
			"description": description,
			"from_port":   attrs.OptionalPort("First port for TCP and UDP, or the ICMP type. `-1` means all ICMP types."),
			"ip_protocol": attrs.RequiredProtocol("IP protocol: `tcp`, `udp`, `icmp`, `icmpv6` or a protocol number. `-1` means all " +
				"protocols. Only the four named ones have ports."),
			"prefix_list_id": attrs.OptionalString("ID of the prefix list of the "+d.peer+".", attrs.NotEmpty()),
			"referenced_security_group_id": attrs.OptionalGroupReference("ID of the security group of the " + d.peer + ". Write " +
				"`ACCOUNT/ID` for a group of another account."),
			"security_group_id":      attrs.RequiredString("ID of the security group that has the rule.", attrs.NotEmpty()),
			"security_group_rule_id": attrs.ComputedString("ID of the rule; the same as `id`."),
			"to_port":                attrs.OptionalPort("Last port for TCP and UDP, or the ICMP code. `-1` means all ICMP codes."),
		},
		Validate: checkPorts,
		Create:   d.create,
		Updates: []engine.Update[groupRule]{{
			Attrs: append([]string{"description", "from_port", "ip_protocol", "to_port"}, peerAttributes...), Apply: modifyGroupRule,
		}},
		FixedPresence:    peerAttributes,
		Delete:           d.revoke,
		FindConflict:     d.findEqual,
		Exclusive:        true,
		IsAlreadyExists:  ruleExists,
		IsParentNotFound: func(err error) bool { return awsclient.HasCode(err, "InvalidGroup.NotFound") },
	})
}

func ruleExists(err error) bool { return awsclient.HasCode(err, "InvalidPermission.Duplicate") }

// hasPorts reports whether the rules of a protocol have ports. EC2 ignores the ports of any other rule, and allows all.
func hasPorts(protocol attrs.Protocol) bool {
	return awstypes.ProtocolHasPorts(protocol.ValueString())
}

// ports returns the ports as EC2 stores them.
func (r *groupRule) ports() (from, to int32) {
	stored := func(port types.Int64) int32 {
		if port.IsNull() {
			return attrs.AnyPort
		}
		return int32(port.ValueInt64()) //nolint:gosec // G115: the schema limits ports to 65535.
	}
	return stored(r.FromPort), stored(r.ToPort)
}

// checkPorts rejects a rule that would allow more than its ports suggest, and one that lacks the ports that EC2 requires.
func checkPorts(config *groupRule, unknown []string) error {
	if slices.ContainsFunc([]string{"ip_protocol", "from_port", "to_port"}, func(name string) bool { return slices.Contains(unknown, name) }) {
		return nil
	}
	protocol := awstypes.CanonicalProtocol(config.IPProtocol.ValueString())
	switch from, to := config.ports(); {
	case !hasPorts(config.IPProtocol) && (from != attrs.AnyPort || to != attrs.AnyPort):
		return fmt.Errorf("a rule with ip_protocol = %s applies to all ports; remove from_port and to_port", config.IPProtocol)
	case (protocol == "tcp" || protocol == "udp") && (from == attrs.AnyPort || to == attrs.AnyPort):
		return fmt.Errorf("a rule with ip_protocol = %s needs from_port and to_port; for all ports, set them to 0 and 65535", config.IPProtocol)
	case (protocol == "tcp" || protocol == "udp") && from > to:
		return fmt.Errorf("from_port is %d, which is above to_port, %d; swap them", from, to)
	}
	return nil
}

// describe yields the rules of this direction. EC2 cannot filter by direction, so both types share the listing of an estate.
func (d direction) describe(
	ctx context.Context, s *awsclient.Session, ids []string, by ...ec2types.Filter,
) iter.Seq2[ec2types.SecurityGroupRule, error] {
	return func(yield func(ec2types.SecurityGroupRule, error) bool) {
		for r, err := range sharedListing(ctx, s, awslist.SecurityGroupRules, ids, by) {
			if (err != nil || aws.ToBool(r.IsEgress) == d.egress) && !yield(r, err) {
				return
			}
		}
	}
}

func liveGroupRule(s *awsclient.Session, r ec2types.SecurityGroupRule) engine.Live[groupRule] {
	l := engine.Live[groupRule]{
		Key: engine.Key{aws.ToString(r.SecurityGroupRuleId)}, Owner: aws.ToString(r.GroupOwnerId), Tags: awsclient.TagMap(r.Tags),
	}
	attrs.FromAWS(&l.Model, r)
	l.Model.ARN = arnOf(s, cmp.Or(l.Owner, s.Account), "security-group-rule", r.SecurityGroupRuleId)
	if !hasPorts(l.Model.IPProtocol) {
		l.Model.FromPort, l.Model.ToPort = types.Int64Null(), types.Int64Null()
	}
	if peer := r.ReferencedGroupInfo; peer != nil {
		reference := aws.ToString(peer.GroupId)
		if account := aws.ToString(peer.UserId); account != "" && account != cmp.Or(l.Owner, s.Account) {
			reference = account + "/" + reference
		}
		l.Model.ReferencedGroupID = attrs.GroupReference{}.FromAWS(reference)
	}
	return l
}

// allowsSame reports whether two rules of one direction are duplicates to EC2.
func (r *groupRule) allowsSame(ctx context.Context, other *groupRule) bool {
	from, to := r.ports()
	otherFrom, otherTo := other.ports()
	sameProtocol, _ := r.IPProtocol.StringSemanticEquals(ctx, other.IPProtocol)
	sameIPv6, _ := r.CidrIpv6.StringSemanticEquals(ctx, other.CidrIpv6)
	sameGroup, _ := r.ReferencedGroupID.StringSemanticEquals(ctx, other.ReferencedGroupID)
	return sameProtocol && from == otherFrom && to == otherTo && sameIPv6 && r.CidrIpv4.Equal(other.CidrIpv4) &&
		r.PrefixListID.Equal(other.PrefixListID) && sameGroup
}

func (d direction) findEqual(ctx context.Context, s *awsclient.Session, plan *groupRule) (engine.Key, error) {
	found, err := rulesInBatch(ctx, s, plan.GroupID.ValueString())
	for _, r := range found {
		if l := liveGroupRule(s, r); aws.ToBool(r.IsEgress) == d.egress && plan.allowsSame(ctx, &l.Model) {
			return unlessRevokedSoon(ctx, s, l)
		}
	}
	return nil, err
}

// unlessRevokedSoon returns the key of a rule, or nil for an untagged one in a group whose create was interrupted. That is AWS's
// default egress rule, which the adoption of the group revokes before any rule is created.
func unlessRevokedSoon(ctx context.Context, s *awsclient.Session, l engine.Live[groupRule]) (engine.Key, error) {
	if len(l.Tags) > 0 {
		return l.Key, nil
	}
	group, err := groupReader.get(ctx, s, engine.Key{l.Model.GroupID.ValueString()})
	if err != nil || group.Tags[markers.PendingKey] != "" {
		return nil, err
	}
	return l.Key, nil
}

// permission converts a rule for the calls that create one.
func (r *groupRule) permission() ec2types.IpPermission {
	p := ec2types.IpPermission{IpProtocol: aws.String(awstypes.CanonicalProtocol(r.IPProtocol.ValueString()))}
	if hasPorts(r.IPProtocol) {
		from, to := r.ports()
		p.FromPort, p.ToPort = &from, &to
	}
	switch description := attrs.Ptr(r.Description); {
	case !r.CidrIpv4.IsNull():
		p.IpRanges = []ec2types.IpRange{{CidrIp: attrs.Ptr(r.CidrIpv4), Description: description}}
	case !r.CidrIpv6.IsNull():
		p.Ipv6Ranges = []ec2types.Ipv6Range{{CidrIpv6: attrs.Ptr(r.CidrIpv6), Description: description}}
	case !r.PrefixListID.IsNull():
		p.PrefixListIds = []ec2types.PrefixListId{{PrefixListId: attrs.Ptr(r.PrefixListID), Description: description}}
	default:
		pair := ec2types.UserIdGroupPair{GroupId: attrs.Ptr(r.ReferencedGroupID), Description: description}
		if account, group, ok := strings.Cut(r.ReferencedGroupID.ValueString(), "/"); ok {
			pair.UserId, pair.GroupId = &account, &group
		}
		p.UserIdGroupPairs = []ec2types.UserIdGroupPair{pair}
	}
	return p
}

func (d direction) create(
	ctx context.Context, s *awsclient.Session, plan *groupRule, tags markers.Tags, _ engine.Token,
) (engine.Key, error) {
	group, permissions := attrs.Ptr(plan.GroupID), []ec2types.IpPermission{plan.permission()}
	specification := tagSpecification(ec2types.ResourceTypeSecurityGroupRule, tags)
	var created []ec2types.SecurityGroupRule
	if d.egress {
		out, err := awsclient.EC2(s).AuthorizeSecurityGroupEgress(ctx, &ec2.AuthorizeSecurityGroupEgressInput{
			GroupId: group, IpPermissions: permissions, TagSpecifications: specification,
		})
		if err != nil {
			return nil, err
		}
		created = out.SecurityGroupRules
	} else {
		out, err := awsclient.EC2(s).AuthorizeSecurityGroupIngress(ctx, &ec2.AuthorizeSecurityGroupIngressInput{
			GroupId: group, IpPermissions: permissions, TagSpecifications: specification,
		})
		if err != nil {
			return nil, err
		}
		created = out.SecurityGroupRules
	}
	if len(created) != 1 {
		return nil, errors.New("EC2 accepted the rule and did not return its ID; the next apply finds it by its ownership tags")
	}
	return engine.Key{aws.ToString(created[0].SecurityGroupRuleId)}, nil
}

// modifyGroupRule sends the whole rule, because EC2 resets what is omitted.
func modifyGroupRule(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *groupRule) error {
	rule := &ec2types.SecurityGroupRuleRequest{}
	attrs.ToAWS(rule, plan, append([]string{"description"}, peerAttributes...)...)
	if rule.Description == nil && !prior.Description.IsNull() {
		rule.Description = new("")
	}
	if group, isOwn := strings.CutPrefix(plan.ReferencedGroupID.ValueString(), s.Account+"/"); isOwn {
		rule.ReferencedGroupId = &group
	}
	from, to := plan.ports()
	rule.IpProtocol, rule.FromPort, rule.ToPort = plan.permission().IpProtocol, &from, &to
	_, err := awsclient.EC2(s).ModifySecurityGroupRules(ctx, &ec2.ModifySecurityGroupRulesInput{
		GroupId:            attrs.Ptr(plan.GroupID),
		SecurityGroupRules: []ec2types.SecurityGroupRuleUpdate{{SecurityGroupRuleId: &k[0], SecurityGroupRule: rule}},
	})
	if ruleExists(err) { // when a counted list shifts, the same apply changes the rule that has these values now
		return engine.RetryableError{Err: err, Within: 30 * time.Second}
	}
	return err // not absent: it may be the referenced group that does not exist
}

func (d direction) revoke(ctx context.Context, s *awsclient.Session, k engine.Key, prior *groupRule) (err error) {
	group := attrs.Ptr(prior.GroupID)
	if d.egress {
		_, err = awsclient.EC2(s).RevokeSecurityGroupEgress(ctx, &ec2.RevokeSecurityGroupEgressInput{GroupId: group, SecurityGroupRuleIds: k})
	} else {
		_, err = awsclient.EC2(s).RevokeSecurityGroupIngress(ctx, &ec2.RevokeSecurityGroupIngressInput{GroupId: group, SecurityGroupRuleIds: k})
	}
	return absent(err)
}
