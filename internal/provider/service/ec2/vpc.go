package ec2

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type vpc struct {
	ARN                              types.String `tfsdk:"arn"`
	AmazonProvidedIpv6CidrBlock      types.Bool   `tfsdk:"assign_generated_ipv6_cidr_block"`
	CidrBlock                        attrs.CIDR   `tfsdk:"cidr_block"`
	DefaultACL                       types.String `tfsdk:"default_network_acl_id"`
	DefaultRoutes                    types.String `tfsdk:"default_route_table_id"`
	DefaultGroup                     types.String `tfsdk:"default_security_group_id"`
	DhcpOptionsID                    types.String `tfsdk:"dhcp_options_id"`
	EnableDNSHostnames               types.Bool   `tfsdk:"enable_dns_hostnames"`
	EnableDNSSupport                 types.Bool   `tfsdk:"enable_dns_support"`
	EnableNetworkAddressUsageMetrics types.Bool   `tfsdk:"enable_network_address_usage_metrics"`
	InstanceTenancy                  types.String `tfsdk:"instance_tenancy"`
	Ipv4IpamPoolID                   types.String `tfsdk:"ipv4_ipam_pool_id"`
	Ipv4NetmaskLength                types.Int64  `tfsdk:"ipv4_netmask_length"`
	AssociationID                    types.String `tfsdk:"ipv6_association_id"`
	Ipv6CidrBlock                    attrs.CIDR   `tfsdk:"ipv6_cidr_block"`
	Ipv6CidrBlockNetworkBorderGroup  types.String `tfsdk:"ipv6_cidr_block_network_border_group"`
	Ipv6IpamPoolID                   types.String `tfsdk:"ipv6_ipam_pool_id"`
	Ipv6NetmaskLength                types.Int64  `tfsdk:"ipv6_netmask_length"`
	MainRoutes                       types.String `tfsdk:"main_route_table_id"`
	OwnerID                          types.String `tfsdk:"owner_id"`
}

// ipv6Attrs decide together which IPv6 block a VPC has.
var ipv6Attrs = []string{
	"assign_generated_ipv6_cidr_block", "ipv6_cidr_block", "ipv6_cidr_block_network_border_group", "ipv6_ipam_pool_id",
	"ipv6_netmask_length",
}

// ipv6Recomputes are what a change of the block may alter.
var ipv6Recomputes = []string{"ipv6_association_id", "ipv6_cidr_block", "ipv6_cidr_block_network_border_group"}

// VPC is a virtual private cloud.
var VPC = vpcReader.resourceType(engine.ResourceType[vpc]{
	Name:    "vpc",
	Service: "VPC",
	Doc: `A virtual private cloud: an isolated network with address ranges of its own.

A refresh lists all VPCs of the estate and reads their route tables, security groups and network ACLs in batches of
about 200 VPCs; the three ` + "`enable_`" + ` settings cost one ` + "`ec2:DescribeVpcAttribute`" + ` call each for every VPC, because EC2 has no batch
for them.

EC2 does not return which IPAM pool a range came from, so ` + "`ipv4_ipam_pool_id`, `ipv4_netmask_length`, `ipv6_ipam_pool_id`" + `
and ` + "`ipv6_netmask_length`" + ` show the configured values. IPAM frees the range of a deleted VPC up to half an hour
later; the destroy does not wait for that. Where a VPC has several IPv6 blocks, the attributes show the first that
EC2 lists.`,
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the VPC."),
		"assign_generated_ipv6_cidr_block": attrs.DefaultBool(false,
			"Whether the VPC gets a /56 of Amazon's IPv6 addresses. Default `false`.", attrs.Conflicts("ipv6_ipam_pool_id")),
		"cidr_block": attrs.OptionalComputedCIDR(
			"IPv4 range of the VPC, from /16 to /28. It may be left out where `ipv4_ipam_pool_id` provides one.",
			attrs.IPRange("IPv4", 16, 28), attrs.Conflicts("ipv4_netmask_length"), attrs.AtLeastOneOf("ipv4_ipam_pool_id")),
		"default_network_acl_id":    attrs.ComputedString("ID of the network ACL that AWS created with the VPC."),
		"default_route_table_id":    attrs.ComputedString("ID of the VPC's main route table."),
		"default_security_group_id": attrs.ComputedString("ID of the security group that AWS created with the VPC."),
		"dhcp_options_id":           attrs.ComputedString("ID of the set of DHCP options, `default` for AWS's own."),
		"enable_dns_hostnames": attrs.OptionalComputedBool(
			"Whether instances get DNS names. AWS defaults to `false` for a new VPC."),
		"enable_dns_support": attrs.DefaultBool(true, "Whether Amazon's DNS server is enabled in the VPC. Default `true`."),
		"enable_network_address_usage_metrics": attrs.OptionalComputedBool(
			"Whether CloudWatch counts the addresses in use. AWS defaults to `false` for a new VPC."),
		"instance_tenancy": attrs.DefaultString("default",
			"Tenancy of instances: `default`, or `dedicated` for hardware of their own, which AWS charges for. "+
				"Default `default`. Only the change from `dedicated` to `default` keeps the VPC.",
			attrs.OneOf(ec2types.TenancyDefault, ec2types.TenancyDedicated)),
		"ipv4_ipam_pool_id": attrs.OptionalString("ID of the IPAM pool that the IPv4 range comes from."),
		"ipv4_netmask_length": attrs.OptionalInt64(
			"Size of the IPv4 range to take from the IPAM pool, 16 to 28. The pool's own default when unset.",
			attrs.Between(16, 28), attrs.Requires("ipv4_ipam_pool_id"), attrs.Conflicts("cidr_block")),
		"ipv6_association_id": attrs.ComputedString("ID of the association of the IPv6 block with the VPC."),
		"ipv6_cidr_block": attrs.OptionalComputedCIDR("IPv6 block of the VPC, from `ipv6_ipam_pool_id`. AWS picks one when unset.",
			attrs.IPRange("IPv6", 44, 60), attrs.Requires("ipv6_ipam_pool_id"),
			attrs.Conflicts("ipv6_netmask_length", "assign_generated_ipv6_cidr_block")),
		"ipv6_cidr_block_network_border_group": attrs.OptionalComputedString(
			"Network border group that Amazon's IPv6 block is advertised from. The region's own when unset.",
			attrs.NotEmpty(), attrs.Requires("assign_generated_ipv6_cidr_block")),
		"ipv6_ipam_pool_id": attrs.OptionalString("ID of the IPAM pool that the IPv6 block comes from.",
			attrs.Conflicts("assign_generated_ipv6_cidr_block")),
		"ipv6_netmask_length": attrs.OptionalInt64(
			"Size of the IPv6 block to take from the IPAM pool, 44 to 60 in steps of 4. The pool's own default when unset.",
			attrs.OneOfInt64(44, 48, 52, 56, 60), attrs.Requires("ipv6_ipam_pool_id"), attrs.Conflicts("ipv6_cidr_block")),
		"main_route_table_id": attrs.ComputedString("ID of the VPC's main route table."),
		"owner_id":            attrs.ComputedString("Account that owns the VPC."),
	},
	ListOmits:   []string{"ipv6_cidr_block"},
	ConfigOnly:  []string{"ipv4_ipam_pool_id", "ipv4_netmask_length", "ipv6_ipam_pool_id", "ipv6_netmask_length"},
	SimilarBy:   []string{"cidr_block"},
	Fill:        fillVPC,
	Create:      createVPC,
	Updates:     vpcUpdates,
	Replaces:    replacesVPC,
	Delete:      deleteVPC,
	IsRetryable: busyVPC,
})

var vpcUpdates = []engine.Update[vpc]{
	// Host names need DNS support: they are switched off before it, and on after it.
	setVPC("enable_dns_hostnames", func(plan *vpc) bool { return !plan.EnableDNSHostnames.ValueBool() }),
	setVPC("enable_dns_support", nil),
	setVPC("enable_dns_hostnames", func(plan *vpc) bool { return plan.EnableDNSHostnames.ValueBool() }),
	setVPC("enable_network_address_usage_metrics", nil),
	{Attrs: []string{"instance_tenancy"}, Apply: setVPCTenancy},
	// The new block must wait until the old one is gone.
	{Attrs: ipv6Attrs, Recomputes: ipv6Recomputes, WaitReady: true, Apply: dropVPCBlock},
	{Attrs: ipv6Attrs, Recomputes: ipv6Recomputes, WaitReady: true, Apply: addVPCBlock},
}

var vpcReader = reader[ec2types.Vpc, vpc]{awslist.VPCs, liveVPC, fillVPCs}

// liveVPC maps what DescribeVpcs shows; fillVPCs and fillVPC add the rest.
func liveVPC(s *awsclient.Session, v ec2types.Vpc) engine.Live[vpc] {
	l := engine.Live[vpc]{
		Key: engine.Key{aws.ToString(v.VpcId)}, Owner: aws.ToString(v.OwnerId), Tags: awsclient.TagMap(v.Tags), Partial: true,
		CreatedByAWS: aws.ToBool(v.IsDefault),
		Model:        vpc{ARN: arnOf(s, aws.ToString(v.OwnerId), "vpc", v.VpcId), AmazonProvidedIpv6CidrBlock: types.BoolValue(false)},
	}
	attrs.FromAWS(&l.Model, v)
	if v.State == ec2types.VpcStatePending {
		l.State, l.Reason = engine.Pending, "the VPC is pending"
	}
	for _, b := range v.Ipv6CidrBlockAssociationSet {
		state := cmp.Or(b.Ipv6CidrBlockState, &ec2types.VpcCidrBlockState{}).State
		if observeBlock(&l, b.Ipv6CidrBlock, string(state)) && l.Model.AssociationID.IsNull() {
			attrs.FromAWS(&l.Model, b)
			l.Model.AmazonProvidedIpv6CidrBlock = types.BoolValue(aws.ToString(b.Ipv6Pool) == "Amazon")
			l.Model.Ipv6CidrBlockNetworkBorderGroup = attrs.String(b.NetworkBorderGroup)
		}
	}
	return l
}

// fillVPCs adds the main route table and the default security group and network ACL.
func fillVPCs(ctx context.Context, s *awsclient.Session, live []*engine.Live[vpc]) error {
	if len(live) == 0 {
		return nil
	}
	byID, ids := make(map[string]*vpc, len(live)), awsclient.EC2Filter("vpc-id")
	for _, l := range live {
		byID[l.Key.String()], ids.Values = &l.Model, append(ids.Values, l.Key.String())
	}
	mainTables := awsclient.EC2Filtered(func(by ...ec2types.Filter) iter.Seq2[ec2types.RouteTable, error] {
		return awslist.RouteTables(ctx, s, nil, by...)
	}, ids, awsclient.EC2Filter("association.main", "true"))
	defaultGroups := awsclient.EC2Filtered(func(by ...ec2types.Filter) iter.Seq2[ec2types.SecurityGroup, error] {
		return awslist.SecurityGroups(ctx, s, nil, by...)
	}, ids, awsclient.EC2Filter("group-name", "default"))
	defaultACLs := awsclient.EC2Filtered(func(by ...ec2types.Filter) iter.Seq2[ec2types.NetworkAcl, error] {
		return acls(ctx, s, by...)
	}, ids, awsclient.EC2Filter("default", "true"))
	return errors.Join(
		awsclient.Each(mainTables, func(t ec2types.RouteTable) {
			if m := byID[aws.ToString(t.VpcId)]; m != nil {
				m.MainRoutes, m.DefaultRoutes = attrs.String(t.RouteTableId), attrs.String(t.RouteTableId)
			}
		}),
		awsclient.Each(defaultGroups, func(g ec2types.SecurityGroup) {
			if m := byID[aws.ToString(g.VpcId)]; m != nil {
				m.DefaultGroup = attrs.String(g.GroupId)
			}
		}),
		awsclient.Each(defaultACLs, func(a ec2types.NetworkAcl) {
			if m := byID[aws.ToString(a.VpcId)]; m != nil {
				m.DefaultACL = attrs.String(a.NetworkAclId)
			}
		}))
}

func acls(ctx context.Context, s *awsclient.Session, by ...ec2types.Filter) iter.Seq2[ec2types.NetworkAcl, error] {
	p := ec2.NewDescribeNetworkAclsPaginator(awsclient.EC2(s), &ec2.DescribeNetworkAclsInput{Filters: by})
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeNetworkAclsOutput) []ec2types.NetworkAcl { return o.NetworkAcls })
}

// fillVPC reads the settings that take a call each.
func fillVPC(ctx context.Context, s *awsclient.Session, l *engine.Live[vpc]) error {
	if l.Model.MainRoutes.IsNull() { // it was not listed
		if err := fillVPCs(ctx, s, []*engine.Live[vpc]{l}); err != nil {
			return err
		}
	}
	for name, to := range map[ec2types.VpcAttributeName]*types.Bool{
		ec2types.VpcAttributeNameEnableDnsHostnames:               &l.Model.EnableDNSHostnames,
		ec2types.VpcAttributeNameEnableDnsSupport:                 &l.Model.EnableDNSSupport,
		ec2types.VpcAttributeNameEnableNetworkAddressUsageMetrics: &l.Model.EnableNetworkAddressUsageMetrics,
	} {
		out, err := awsclient.EC2(s).DescribeVpcAttribute(ctx, &ec2.DescribeVpcAttributeInput{
			VpcId: aws.String(l.Key.String()), Attribute: name,
		})
		if err != nil {
			return absent(err)
		}
		v := cmp.Or(out.EnableDnsHostnames, out.EnableDnsSupport, out.EnableNetworkAddressUsageMetrics)
		*to = types.BoolValue(v != nil && aws.ToBool(v.Value))
	}
	return nil
}

func createVPC(ctx context.Context, s *awsclient.Session, plan *vpc, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &ec2.CreateVpcInput{TagSpecifications: tagSpecification(ec2types.ResourceTypeVpc, tags)}
	attrs.ToAWS(in, plan)
	out, err := awsclient.EC2(s).CreateVpc(ctx, in)
	if err != nil {
		return nil, err
	}
	id := aws.ToString(out.Vpc.VpcId)
	if aws.ToBool(in.AmazonProvidedIpv6CidrBlock) || in.Ipv6IpamPoolId != nil {
		expect(s, id, "the IPv6 block", func(m *vpc) bool { return !m.AssociationID.IsNull() })
	}
	return engine.Key{id}, nil
}

// setVPC returns the update of one attribute: EC2 accepts one setting per call. If applies is set, the update is made only
// for the plans that it accepts.
func setVPC(attribute string, applies func(plan *vpc) bool) engine.Update[vpc] {
	return engine.Update[vpc]{Attrs: []string{attribute}, Apply: func(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *vpc) error {
		if applies != nil && !applies(plan) {
			return nil
		}
		in := &ec2.ModifyVpcAttributeInput{VpcId: &k[0]}
		attrs.ToAWS(in, plan, attribute)
		_, err := awsclient.EC2(s).ModifyVpcAttribute(ctx, in)
		return absent(err)
	}}
}

// setVPCTenancy is only called for the change that EC2 makes in place; see replacesVPC.
func setVPCTenancy(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *vpc) error {
	_, err := awsclient.EC2(s).ModifyVpcTenancy(ctx, &ec2.ModifyVpcTenancyInput{
		VpcId: &k[0], InstanceTenancy: ec2types.VpcTenancy(plan.InstanceTenancy.ValueString()),
	})
	return absent(err)
}

// dropVPCBlock starts to remove the current IPv6 block, unless the plan keeps it.
func dropVPCBlock(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *vpc) error {
	if prior.AssociationID.IsNull() {
		return nil
	}
	if keeps, err := keepsBlock(ctx, s, k, prior, plan); keeps || err != nil {
		return err
	}
	_, err := awsclient.EC2(s).DisassociateVpcCidrBlock(ctx, &ec2.DisassociateVpcCidrBlockInput{
		AssociationId: attrs.Ptr(prior.AssociationID),
	})
	if err != nil && !awsclient.HasCode(err, "InvalidVpcCidrBlockAssociationID.NotFound") {
		return err
	}
	expect(s, k.String(), "the removal of the IPv6 block", func(m *vpc) bool { return !m.AssociationID.Equal(prior.AssociationID) })
	return nil
}

// addVPCBlock starts to give the VPC the IPv6 block that the plan asks for, if any.
func addVPCBlock(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *vpc) error {
	in := &ec2.AssociateVpcCidrBlockInput{VpcId: &k[0]}
	switch {
	case plan.AmazonProvidedIpv6CidrBlock.ValueBool():
		in.AmazonProvidedIpv6CidrBlock = aws.Bool(true)
		in.Ipv6CidrBlockNetworkBorderGroup = changedValue(prior.Ipv6CidrBlockNetworkBorderGroup, plan.Ipv6CidrBlockNetworkBorderGroup)
	case plan.Ipv6IpamPoolID.ValueString() != "":
		if keeps, err := keepsBlock(ctx, s, k, prior, plan); keeps || err != nil {
			return err
		}
		attrs.ToAWS(in, plan, "ipv6_ipam_pool_id", "ipv6_netmask_length")
		in.Ipv6CidrBlock = changedBlock(prior.Ipv6CidrBlock, plan.Ipv6CidrBlock)
	default:
		return nil
	}
	_, err := awsclient.EC2(s).AssociateVpcCidrBlock(ctx, in)
	if err == nil {
		expect(s, k.String(), "the IPv6 block", func(m *vpc) bool {
			return !m.AssociationID.IsNull() && !m.AssociationID.Equal(prior.AssociationID)
		})
	}
	return absent(err)
}

// keepsBlock reports whether the VPC has a block of the planned pool and the plan names no other one. EC2 does not return
// the pool with the VPC, so after an import the pool looks new. Removing the block for that would disconnect everything
// that uses it.
func keepsBlock(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *vpc) (bool, error) {
	if prior.AssociationID.IsNull() || prior.AmazonProvidedIpv6CidrBlock.ValueBool() || attrs.Ptr(plan.Ipv6IpamPoolID) == nil ||
		changedBlock(prior.Ipv6CidrBlock, plan.Ipv6CidrBlock) != nil {
		return false, nil
	}
	p := ec2.NewGetIpamPoolAllocationsPaginator(awsclient.EC2(s), &ec2.GetIpamPoolAllocationsInput{
		IpamPoolId: attrs.Ptr(plan.Ipv6IpamPoolID),
	})
	all, err := awsclient.All(awsclient.Pages(ctx, p, func(o *ec2.GetIpamPoolAllocationsOutput) []ec2types.IpamPoolAllocation {
		return o.IpamPoolAllocations
	}))
	return slices.ContainsFunc(all, func(a ec2types.IpamPoolAllocation) bool {
		return aws.ToString(a.ResourceId) == k.String() && aws.ToString(a.Cidr) == prior.Ipv6CidrBlock.ValueString()
	}), err
}

// replacesVPC lets only the change from dedicated to default tenancy happen in place, as EC2 does.
func replacesVPC(prior, plan *vpc) []string {
	from, to := prior.InstanceTenancy.ValueString(), plan.InstanceTenancy.ValueString()
	if from == to || from == string(ec2types.TenancyDedicated) && to == string(ec2types.TenancyDefault) {
		return nil
	}
	return []string{"instance_tenancy"}
}

func deleteVPC(ctx context.Context, s *awsclient.Session, k engine.Key, _ *vpc) error {
	_, err := awsclient.EC2(s).DeleteVpc(ctx, &ec2.DeleteVpcInput{VpcId: &k[0]})
	return obstructed(absent(err), func(ctx context.Context) []engine.Obstacle { return inVPC(ctx, s, k.String()) })
}

// busyVPC reports whether the VPC still contains resources, or IPAM does not monitor the account yet.
func busyVPC(err error) bool {
	return busyDependency(err) || service.HasMessage(err, "UnsupportedOperation", "is not monitored by IPAM")
}
