package ec2

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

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
)

type subnet struct {
	SubnetArn                               types.String `tfsdk:"arn"`
	AssignIpv6AddressOnCreation             types.Bool   `tfsdk:"assign_ipv6_address_on_creation"`
	AvailabilityZone                        types.String `tfsdk:"availability_zone"`
	AvailabilityZoneID                      types.String `tfsdk:"availability_zone_id"`
	CidrBlock                               attrs.CIDR   `tfsdk:"cidr_block"`
	CustomerOwnedIpv4Pool                   types.String `tfsdk:"customer_owned_ipv4_pool"`
	EnableDNS64                             types.Bool   `tfsdk:"enable_dns64"`
	EnableLniAtDeviceIndex                  types.Int64  `tfsdk:"enable_lni_at_device_index"`
	EnableResourceNameDNSARecordOnLaunch    types.Bool   `tfsdk:"enable_resource_name_dns_a_record_on_launch"`
	EnableResourceNameDNSAAAARecordOnLaunch types.Bool   `tfsdk:"enable_resource_name_dns_aaaa_record_on_launch"`
	Ipv4IpamPoolID                          types.String `tfsdk:"ipv4_ipam_pool_id"`
	Ipv4NetmaskLength                       types.Int64  `tfsdk:"ipv4_netmask_length"`
	Ipv6CidrBlock                           attrs.CIDR   `tfsdk:"ipv6_cidr_block"`
	AssociationID                           types.String `tfsdk:"ipv6_cidr_block_association_id"`
	Ipv6IpamPoolID                          types.String `tfsdk:"ipv6_ipam_pool_id"`
	Ipv6Native                              types.Bool   `tfsdk:"ipv6_native"`
	Ipv6NetmaskLength                       types.Int64  `tfsdk:"ipv6_netmask_length"`
	MapCustomerOwnedIPOnLaunch              types.Bool   `tfsdk:"map_customer_owned_ip_on_launch"`
	MapPublicIPOnLaunch                     types.Bool   `tfsdk:"map_public_ip_on_launch"`
	OutpostArn                              types.String `tfsdk:"outpost_arn"`
	OwnerID                                 types.String `tfsdk:"owner_id"`
	PrivateDNSHostnameTypeOnLaunch          types.String `tfsdk:"private_dns_hostname_type_on_launch"`
	VpcID                                   types.String `tfsdk:"vpc_id"`
}

// Subnet is a range of addresses of a VPC, in one Availability Zone.
var Subnet = subnetReader.resourceType(engine.ResourceType[subnet]{
	Name:    "subnet",
	Service: "VPC",
	Doc: `A subnet: a range of a VPC's addresses, in one Availability Zone.

A refresh lists all subnets of the estate and needs no further call. EC2 does not return which IPAM pool a range came
from, so ` + "`ipv4_ipam_pool_id`, `ipv4_netmask_length`, `ipv6_ipam_pool_id` and `ipv6_netmask_length`" + ` show the
configured values.

The IPv6 block changes in place, except in subnets that give new interfaces an IPv6 address: those are replaced. A
configuration that no longer names a block leaves the subnet the one that it has. A destroy waits for what AWS services,
Lambda above all, leave in the subnet for a while, and deletes none of it.`,
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the subnet."),
		"assign_ipv6_address_on_creation": attrs.DefaultBool(false,
			"Whether new network interfaces get an IPv6 address. The subnet needs an IPv6 block for it. Default `false`."),
		"availability_zone": attrs.OptionalComputedString("Name of the subnet's zone. AWS picks one when unset.",
			attrs.NotEmpty(), attrs.Conflicts("availability_zone_id")),
		"availability_zone_id": attrs.OptionalComputedString(
			"ID of the subnet's zone, which is the same in all accounts. AWS picks one when unset.",
			attrs.NotEmpty(), attrs.Conflicts("availability_zone")),
		"cidr_block": attrs.OptionalComputedCIDR(
			"IPv4 range of the subnet, from /16 to /28. Subnets with `ipv6_native` have none, and `ipv4_ipam_pool_id` may provide it.",
			attrs.IPRange("IPv4", 16, 28), attrs.Conflicts("ipv4_netmask_length"), attrs.AtLeastOneOf("ipv4_ipam_pool_id", "ipv6_native")),
		"customer_owned_ipv4_pool": attrs.OptionalComputedString(
			"ID of the customer-owned pool that new network interfaces get an address from, on an Outpost.", attrs.NotEmpty(),
			attrs.Requires("map_customer_owned_ip_on_launch", "outpost_arn")),
		"enable_dns64": attrs.DefaultBool(false,
			"Whether Amazon's DNS server synthesizes IPv6 addresses for IPv4-only names. Default `false`."),
		"enable_lni_at_device_index": attrs.OptionalInt64(
			"Position of the local network interfaces of instances, from 1 on, on an Outpost. There are none when unset.",
			attrs.Between(1, math.MaxInt32)),
		"enable_resource_name_dns_a_record_on_launch": attrs.DefaultBool(false,
			"Whether the names of new instances have an A record. Default `false`."),
		"enable_resource_name_dns_aaaa_record_on_launch": attrs.DefaultBool(false,
			"Whether the names of new instances have an AAAA record. Default `false`."),
		"ipv4_ipam_pool_id": attrs.OptionalString("ID of the IPAM pool that the IPv4 range comes from.",
			attrs.Conflicts("customer_owned_ipv4_pool")),
		"ipv4_netmask_length": attrs.OptionalInt64(
			"Size of the IPv4 range to take from the IPAM pool, 16 to 28. The pool's own default when unset.",
			attrs.Between(16, 28), attrs.Requires("ipv4_ipam_pool_id"),
			attrs.Conflicts("cidr_block", "customer_owned_ipv4_pool")),
		"ipv6_cidr_block": attrs.OptionalComputedCIDR(
			"IPv6 block of the subnet, from /44 to /64 in steps of 4. None when unset, or one that `ipv6_ipam_pool_id` provides.",
			attrs.IPRange("IPv6", 44, 64), attrs.Conflicts("ipv6_netmask_length")),
		"ipv6_cidr_block_association_id": attrs.ComputedString("ID of the association of the IPv6 block with the subnet."),
		"ipv6_ipam_pool_id":              attrs.OptionalString("ID of the IPAM pool that the IPv6 block comes from."),
		"ipv6_native": attrs.DefaultBool(false,
			"Whether the subnet is IPv6-only. Default `false`."),
		"ipv6_netmask_length": attrs.OptionalInt64(
			"Size of the IPv6 block to take from the IPAM pool, 44 to 64 in steps of 4. The pool's own default when unset.",
			attrs.OneOfInt64(44, 48, 52, 56, 60, 64), attrs.Requires("ipv6_ipam_pool_id"), attrs.Conflicts("ipv6_cidr_block")),
		"map_customer_owned_ip_on_launch": attrs.DefaultBool(false,
			"Whether new network interfaces get a customer-owned address, on an Outpost. Default `false`.",
			attrs.Requires("customer_owned_ipv4_pool", "outpost_arn")),
		"map_public_ip_on_launch": attrs.DefaultBool(false,
			"Whether new instances get a public IPv4 address, which AWS charges for. Default `false`."),
		"outpost_arn": attrs.DefaultString("", "ARN of the Outpost that the subnet is on. Default none.", attrs.IsARN()),
		"owner_id":    attrs.ComputedString("Account that owns the subnet."),
		"private_dns_hostname_type_on_launch": attrs.OptionalComputedString(
			"Hostname type of new instances: `ip-name` or `resource-name`. AWS defaults to `ip-name`, or to "+
				"`resource-name` with `ipv6_native`.",
			attrs.OneOf(ec2types.HostnameTypeIpName, ec2types.HostnameTypeResourceName)),
		"vpc_id": attrs.RequiredString("ID of the VPC.", attrs.NotEmpty()),
	},
	ListOmits:        []string{"availability_zone_id"},
	ListOmitsFalse:   []string{"map_customer_owned_ip_on_launch"},
	ConfigOnly:       []string{"ipv4_ipam_pool_id", "ipv4_netmask_length", "ipv6_ipam_pool_id", "ipv6_netmask_length"},
	Timeouts:         engine.Timeouts{Create: 10 * time.Minute, Delete: 20 * time.Minute},
	Create:           createSubnet,
	Updates:          subnetUpdates,
	Replaces:         replacesSubnet,
	Delete:           deleteSubnet,
	FindConflict:     findSubnetByRange,
	Exclusive:        true,
	IsAlreadyExists:  rangeTaken,
	IsRetryable:      busyDependency,
	IsParentNotFound: vpcNotVisibleYet,
})

var subnetReader = reader[ec2types.Subnet, subnet]{awslist.Subnets, liveSubnet, nil}

func liveSubnet(_ *awsclient.Session, n ec2types.Subnet) engine.Live[subnet] {
	l := engine.Live[subnet]{
		Key: engine.Key{aws.ToString(n.SubnetId)}, Owner: aws.ToString(n.OwnerId), Tags: awsclient.TagMap(n.Tags),
		CreatedByAWS: aws.ToBool(n.DefaultForAz),
	}
	attrs.FromAWS(&l.Model, n)
	if aws.ToInt32(n.EnableLniAtDeviceIndex) == 0 {
		l.Model.EnableLniAtDeviceIndex = types.Int64Null()
	}
	l.Model.OutpostArn = types.StringValue(aws.ToString(n.OutpostArn))
	names := cmp.Or(n.PrivateDnsNameOptionsOnLaunch, &ec2types.PrivateDnsNameOptionsOnLaunch{})
	l.Model.EnableResourceNameDNSARecordOnLaunch = types.BoolValue(aws.ToBool(names.EnableResourceNameDnsARecord))
	l.Model.EnableResourceNameDNSAAAARecordOnLaunch = types.BoolValue(aws.ToBool(names.EnableResourceNameDnsAAAARecord))
	l.Model.PrivateDNSHostnameTypeOnLaunch = attrs.String(&names.HostnameType)
	switch n.State {
	case ec2types.SubnetStatePending:
		l.State, l.Reason = engine.Pending, "the subnet is pending"
	case ec2types.SubnetStateFailed, ec2types.SubnetStateFailedInsufficientCapacity:
		l.State, l.Reason = engine.Failed, fmt.Sprintf("the subnet is %s", n.State)
	}
	for _, b := range n.Ipv6CidrBlockAssociationSet {
		state := cmp.Or(b.Ipv6CidrBlockState, &ec2types.SubnetCidrBlockState{}).State
		if observeBlock(&l, b.Ipv6CidrBlock, string(state)) && l.Model.AssociationID.IsNull() {
			attrs.FromAWS(&l.Model, b)
		}
	}
	return l
}

// findSubnetByRange finds the subnet that has the IPv4 range in the VPC. IPv6 blocks are not looked for: they may change.
func findSubnetByRange(ctx context.Context, s *awsclient.Session, plan *subnet) (engine.Key, error) {
	vpc, cidr := plan.VpcID.ValueString(), plan.CidrBlock.ValueString()
	if vpc == "" || cidr == "" {
		return nil, nil
	}
	found, err := awsclient.All(awslist.Subnets(ctx, s, nil, awsclient.EC2Filter("vpc-id", vpc), awsclient.EC2Filter("cidr-block", cidr)))
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return engine.Key{aws.ToString(found[0].SubnetId)}, nil
}

// rangeTaken reports whether a create failed because another subnet overlaps the range. If another run has created that
// subnet since the lookup, it is found by its range.
func rangeTaken(err error) bool { return awsclient.HasCode(err, "InvalidSubnet.Conflict") }

func createSubnet(ctx context.Context, s *awsclient.Session, plan *subnet, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &ec2.CreateSubnetInput{TagSpecifications: tagSpecification(ec2types.ResourceTypeSubnet, tags)}
	attrs.ToAWS(in, plan)
	out, err := awsclient.EC2(s).CreateSubnet(ctx, in)
	if rangeTaken(err) {
		return nil, obstructed(err, func(ctx context.Context) []engine.Obstacle {
			return overlapping(ctx, s, plan.VpcID.ValueString(), "", plan.CidrBlock.ValueString(), plan.Ipv6CidrBlock.ValueString())
		})
	}
	if err != nil {
		return nil, err
	}
	id := aws.ToString(out.Subnet.SubnetId)
	if in.Ipv6CidrBlock != nil || in.Ipv6IpamPoolId != nil {
		expect(s, id, "the IPv6 block", func(m *subnet) bool { return !m.AssociationID.IsNull() })
	}
	return engine.Key{id}, nil
}

// subnetUpdates follow the order that EC2 requires: settings that need an IPv6 block are switched off before the block is
// removed, and on after the new one is added.
var subnetUpdates = slices.Concat(switches(false), []engine.Update[subnet]{
	{Attrs: []string{"ipv6_cidr_block"}, Recomputes: []string{"ipv6_cidr_block_association_id"}, WaitReady: true, Apply: dropSubnetBlock},
	{Attrs: []string{"ipv6_cidr_block"}, Recomputes: []string{"ipv6_cidr_block_association_id"}, WaitReady: true, Apply: addSubnetBlock},
}, switches(true), []engine.Update[subnet]{
	setting(nil, "enable_resource_name_dns_a_record_on_launch"),
	setting(nil, "private_dns_hostname_type_on_launch"),
	setting(nil, "map_public_ip_on_launch"),
	setting(nil, "map_customer_owned_ip_on_launch", "customer_owned_ipv4_pool"),
	setting(nil, "enable_lni_at_device_index"),
})

// switches are the settings that need an IPv6 block, switched either on or off.
func switches(on bool) []engine.Update[subnet] {
	return []engine.Update[subnet]{
		setting(func(plan *subnet) bool { return plan.AssignIpv6AddressOnCreation.ValueBool() == on }, "assign_ipv6_address_on_creation"),
		setting(func(plan *subnet) bool { return plan.EnableDNS64.ValueBool() == on }, "enable_dns64"),
		setting(func(plan *subnet) bool { return plan.EnableResourceNameDNSAAAARecordOnLaunch.ValueBool() == on },
			"enable_resource_name_dns_aaaa_record_on_launch"),
	}
}

// setting returns the update of one attribute and those that belong with it: EC2 accepts one setting per call. If applies
// is set, the update is made only for the plans that it accepts.
func setting(applies func(plan *subnet) bool, attribute string, with ...string) engine.Update[subnet] {
	all := append([]string{attribute}, with...)
	return engine.Update[subnet]{Attrs: all, Recomputes: with, Apply: func(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *subnet) error {
		if applies != nil && !applies(plan) {
			return nil
		}
		in := &ec2.ModifySubnetAttributeInput{SubnetId: &k[0]}
		attrs.ToAWS(in, plan, all...)
		if !plan.MapCustomerOwnedIPOnLaunch.ValueBool() {
			in.CustomerOwnedIpv4Pool = nil
		}
		if attribute == "enable_lni_at_device_index" && in.EnableLniAtDeviceIndex == nil {
			in.DisableLniAtDeviceIndex = &ec2types.AttributeBooleanValue{Value: aws.Bool(true)}
		}
		_, err := awsclient.EC2(s).ModifySubnetAttribute(ctx, in)
		return absent(err)
	}}
}

// dropSubnetBlock starts to remove the current IPv6 block if the plan has another one.
func dropSubnetBlock(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *subnet) error {
	if prior.AssociationID.IsNull() || changedBlock(prior.Ipv6CidrBlock, plan.Ipv6CidrBlock) == nil {
		return nil
	}
	_, err := awsclient.EC2(s).DisassociateSubnetCidrBlock(ctx, &ec2.DisassociateSubnetCidrBlockInput{
		AssociationId: attrs.Ptr(prior.AssociationID),
	})
	if err != nil && !awsclient.HasCode(err, "InvalidSubnetCidrBlockAssociationID.NotFound") {
		return err
	}
	expect(s, k.String(), "the removal of the IPv6 block", func(m *subnet) bool { return !m.AssociationID.Equal(prior.AssociationID) })
	return nil
}

// addSubnetBlock starts to give the subnet the IPv6 block that the plan names.
func addSubnetBlock(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *subnet) error {
	block := changedBlock(prior.Ipv6CidrBlock, plan.Ipv6CidrBlock)
	if block == nil {
		return nil
	}
	_, err := awsclient.EC2(s).AssociateSubnetCidrBlock(ctx, &ec2.AssociateSubnetCidrBlockInput{
		Ipv6CidrBlock: block, Ipv6IpamPoolId: attrs.Ptr(plan.Ipv6IpamPoolID), SubnetId: &k[0],
	})
	if err == nil {
		expect(s, k.String(), "the IPv6 block", func(m *subnet) bool {
			return !m.AssociationID.IsNull() && !m.AssociationID.Equal(prior.AssociationID)
		})
	}
	if awsclient.HasCode(err, "InvalidSubnet.Conflict", "CidrLimitExceeded") {
		// A subnet can have one block, and its former one may still count after it is no longer listed. EC2's reference
		// names neither code for this call; they are what other calls return for a conflicting block.
		return engine.RetryableError{Err: obstructed(err, func(ctx context.Context) []engine.Obstacle {
			return overlapping(ctx, s, prior.VpcID.ValueString(), k.String(), *block)
		})}
	}
	return absent(err)
}

// replacesSubnet changes the IPv6 block in place only if interfaces do not get addresses from it automatically, like
// hashicorp/aws: EC2 does not remove a block that is in use.
func replacesSubnet(prior, plan *subnet) []string {
	if !prior.AssignIpv6AddressOnCreation.ValueBool() || changedBlock(prior.Ipv6CidrBlock, plan.Ipv6CidrBlock) == nil {
		return nil
	}
	return []string{"ipv6_cidr_block"}
}

func deleteSubnet(ctx context.Context, s *awsclient.Session, k engine.Key, _ *subnet) error {
	_, err := awsclient.EC2(s).DeleteSubnet(ctx, &ec2.DeleteSubnetInput{SubnetId: &k[0]})
	return obstructed(absent(err), func(ctx context.Context) []engine.Obstacle {
		return interfaces(ctx, s, awsclient.EC2Filter("subnet-id", k.String()))
	})
}
