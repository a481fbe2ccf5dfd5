package ec2

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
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
)

type natGateway struct {
	AllocationID       types.String      `tfsdk:"allocation_id"`
	AssociationID      types.String      `tfsdk:"association_id"`
	AutoMode           types.String      `tfsdk:"regional_nat_gateway_auto_mode"`
	AutoProvisionZones types.String      `tfsdk:"auto_provision_zones"`
	AutoScalingIps     types.String      `tfsdk:"auto_scaling_ips"`
	AvailabilityMode   types.String      `tfsdk:"availability_mode"`
	ConnectivityType   types.String      `tfsdk:"connectivity_type"`
	NetworkInterfaceID types.String      `tfsdk:"network_interface_id"`
	PrivateIP          types.String      `tfsdk:"private_ip"`
	PublicIP           types.String      `tfsdk:"public_ip"`
	Regional           []regionalAddress `tfsdk:"regional_nat_gateway_address"`
	RouteTableID       types.String      `tfsdk:"route_table_id"`
	SecondaryCount     types.Int64       `tfsdk:"secondary_private_ip_address_count"`
	SecondaryEIPs      []string          `tfsdk:"secondary_allocation_ids"`
	SecondaryIPs       []string          `tfsdk:"secondary_private_ip_addresses"`
	SubnetID           types.String      `tfsdk:"subnet_id"`
	VpcID              types.String      `tfsdk:"vpc_id"`
	Zones              []zoneAddresses   `tfsdk:"availability_zone_address"`
}

// zoneAddresses are the Elastic IP addresses of a regional gateway in one zone.
type zoneAddresses struct {
	AllocationIDs []string     `tfsdk:"allocation_ids"`
	Name          types.String `tfsdk:"availability_zone"`
	ID            types.String `tfsdk:"availability_zone_id"`
}

type regionalAddress struct {
	AllocationID       types.String `tfsdk:"allocation_id"`
	AssociationID      types.String `tfsdk:"association_id"`
	AvailabilityZone   types.String `tfsdk:"availability_zone"`
	AvailabilityZoneID types.String `tfsdk:"availability_zone_id"`
	NetworkInterfaceID types.String `tfsdk:"network_interface_id"`
	PublicIP           types.String `tfsdk:"public_ip"`
	Status             types.String `tfsdk:"status"`
}

// NATGateway lets private subnets open connections to the internet or to other networks.
var NATGateway = natReader.resourceType(engine.ResourceType[natGateway]{
	Name:    "nat_gateway",
	Service: "VPC",
	Doc: `A NAT gateway: lets private subnets open connections to the internet or to other networks. AWS charges for it by the hour.

A public gateway needs an internet gateway on its VPC, so add ` + "`depends_on`" + ` for that. A gateway that has failed counts as
deleted, because AWS deletes it by itself. A destroy waits until the gateway has released its addresses.`,
	Attrs: map[string]schema.Attribute{
		"allocation_id":        attrs.OptionalString("ID of the Elastic IP address of a public, zonal gateway.", attrs.NotEmpty()),
		"association_id":       attrs.ComputedString("ID of the association of that address with the gateway."),
		"auto_provision_zones": attrs.ComputedString("Whether AWS extends a regional gateway to further zones: `enabled` or `disabled`."),
		"auto_scaling_ips":     attrs.ComputedString("Whether AWS adds addresses to a regional gateway: `enabled` or `disabled`."),
		"availability_mode": attrs.OptionalComputedString("`zonal` for a gateway in one subnet, or `regional` for one that serves "+
			"all zones of a VPC. AWS defaults to `zonal`.", attrs.OneOf(ec2types.AvailabilityMode("").Values()...)),
		"connectivity_type": attrs.DefaultString("public", "`public` to reach the internet, or `private` to reach only other "+
			"networks. Default `public`.", attrs.OneOf(ec2types.ConnectivityType("").Values()...)),
		"network_interface_id": attrs.ComputedString("ID of the network interface of a zonal gateway."),
		"private_ip":           attrs.OptionalComputedString("Private IPv4 address of a zonal gateway. AWS picks one when unset.", attrs.NotEmpty()),
		"public_ip":            attrs.ComputedString("Elastic IP address of a public, zonal gateway."),
		"regional_nat_gateway_address": schema.SetAttribute{
			Computed: true, MarkdownDescription: "Addresses of a regional gateway.",
			ElementType: types.ObjectType{AttrTypes: map[string]attr.Type{
				"allocation_id": types.StringType, "association_id": types.StringType, "availability_zone": types.StringType,
				"availability_zone_id": types.StringType, "network_interface_id": types.StringType, "public_ip": types.StringType,
				"status": types.StringType,
			}},
		},
		"regional_nat_gateway_auto_mode": attrs.ComputedString("The same as `auto_provision_zones`."),
		"route_table_id":                 attrs.ComputedString("ID of the route table that AWS has created for a regional gateway."),
		"secondary_allocation_ids": attrs.OptionalComputedStrings(
			"IDs of further Elastic IP addresses of a public, zonal gateway. When unset, existing ones are shown and left alone."),
		"secondary_private_ip_address_count": attrs.OptionalComputedInt64("Number of further private addresses that AWS picks for a "+
			"private gateway. Changing this forces a new resource.", attrs.Between(0, 31), attrs.Conflicts("secondary_private_ip_addresses")),
		"secondary_private_ip_addresses": attrs.OptionalComputedStrings(
			"Further private IPv4 addresses of a zonal gateway. When unset, existing ones are shown and left alone."),
		"subnet_id": attrs.OptionalString("ID of the subnet of a zonal gateway.", attrs.NotEmpty(), attrs.AtLeastOneOf("vpc_id")),
		"vpc_id":    attrs.OptionalComputedString("ID of the VPC. Set it only for a regional gateway.", attrs.NotEmpty()),
	},
	Blocks: map[string]schema.Block{"availability_zone_address": schema.SetNestedBlock{
		MarkdownDescription: "Addresses of a regional gateway in one zone. Without this block, AWS picks the zones and addresses. " +
			"Adding the first block, or removing the last one, forces a new resource.",
		NestedObject: schema.NestedBlockObject{Attributes: map[string]schema.Attribute{
			"allocation_ids":       schema.SetAttribute{Optional: true, ElementType: types.StringType, MarkdownDescription: "IDs of Elastic IP addresses."},
			"availability_zone":    attrs.OptionalComputedString("Name of the zone. Set this or `availability_zone_id`.", attrs.NotEmpty()),
			"availability_zone_id": attrs.OptionalComputedString("ID of the zone.", attrs.NotEmpty()),
		}},
	}},
	ListOmits: []string{"secondary_private_ip_address_count"},
	Timeouts:  engine.Timeouts{Create: 10 * time.Minute, Update: 10 * time.Minute, Delete: 30 * time.Minute},
	Validate:  checkNATGateway,
	Create:    createNATGateway,
	Updates: []engine.Update[natGateway]{
		{
			Attrs:      []string{"secondary_allocation_ids", "secondary_private_ip_addresses"},
			Recomputes: []string{"secondary_private_ip_address_count", "secondary_private_ip_addresses"}, Apply: setSecondaryAddresses,
		},
		{Attrs: []string{"availability_zone_address"}, Recomputes: []string{"regional_nat_gateway_address"}, Apply: setZoneAddresses},
	},
	FixedPresence:    []string{"availability_zone_address"},
	Delete:           deleteNATGateway,
	Propagating:      natGatewayDeleting,
	IsParentNotFound: notVisibleYet,
})

var natReader = reader[ec2types.NatGateway, natGateway]{awslist.NATGateways, liveNATGateway, nil}

func (g *natGateway) isPrivate() bool {
	return g.ConnectivityType.ValueString() == string(ec2types.ConnectivityTypePrivate)
}

func (g *natGateway) isRegional() bool {
	return g.AvailabilityMode.ValueString() == string(ec2types.AvailabilityModeRegional)
}

// checkNATGateway rejects arguments that belong to another kind of gateway.
func checkNATGateway(config *natGateway, unknown []string) error {
	hasEIP := !config.AllocationID.IsNull() || slices.Contains(unknown, "allocation_id")
	switch {
	case slices.Contains(unknown, "connectivity_type") || slices.Contains(unknown, "availability_mode"):
	case config.isPrivate() && (!config.AllocationID.IsNull() || len(config.SecondaryEIPs) > 0):
		return errors.New("a private gateway has no Elastic IP address; remove allocation_id and secondary_allocation_ids")
	case !config.isPrivate() && !config.SecondaryCount.IsNull():
		return errors.New("secondary_private_ip_address_count is for a private gateway; a public one takes secondary_allocation_ids")
	case !config.isPrivate() && !config.isRegional() && !hasEIP:
		return errors.New(`a public gateway needs allocation_id; for a gateway without an Elastic IP address, set connectivity_type = "private"`)
	case !config.isRegional() && len(config.Zones) > 0:
		return errors.New(`availability_zone_address needs availability_mode = "regional"`)
	}
	return nil
}

func liveNATGateway(_ *awsclient.Session, g ec2types.NatGateway) engine.Live[natGateway] {
	l := engine.Live[natGateway]{Key: engine.Key{aws.ToString(g.NatGatewayId)}, Tags: awsclient.TagMap(g.Tags), Created: aws.ToTime(g.CreateTime)}
	g.AvailabilityMode = cmp.Or(g.AvailabilityMode, ec2types.AvailabilityModeZonal)
	g.ConnectivityType = cmp.Or(g.ConnectivityType, ec2types.ConnectivityTypePublic)
	attrs.FromAWS(&l.Model, g)
	l.Model.AutoMode, l.Model.SecondaryEIPs, l.Model.SecondaryIPs = l.Model.AutoProvisionZones, []string{}, []string{}
	l.Model.Regional, l.Model.Zones = []regionalAddress{}, []zoneAddresses{}
	for _, a := range g.NatGatewayAddresses {
		if strings.HasSuffix(string(a.Status), "ing") { // such as assigning and disassociating
			l.State, l.Reason = engine.Pending, fmt.Sprintf("the address %s is %s", cmp.Or(aws.ToString(a.PublicIp), aws.ToString(a.PrivateIp)), a.Status)
		}
		l.Model.addAddress(a, aws.ToBool(a.IsPrimary) || len(g.NatGatewayAddresses) == 1)
	}
	l.Model.SecondaryCount = types.Int64Value(int64(len(l.Model.SecondaryIPs)))
	switch g.State {
	case ec2types.NatGatewayStatePending:
		l.State, l.Reason = engine.Pending, "the gateway is pending"
	case ec2types.NatGatewayStateDeleting, ec2types.NatGatewayStateDeleted:
		l.State, l.Reason = engine.Gone, "the gateway is "+string(g.State)
	case ec2types.NatGatewayStateFailed:
		l.State, l.Reason = engine.Gone, fmt.Sprintf("the gateway has failed with %s: %s", aws.ToString(g.FailureCode), aws.ToString(g.FailureMessage))
	}
	return l
}

// addAddress puts an address of the gateway into the attributes of its kind.
func (g *natGateway) addAddress(a ec2types.NatGatewayAddress, primary bool) {
	switch {
	case g.isRegional():
		var shown regionalAddress
		attrs.FromAWS(&shown, a)
		g.Regional = append(g.Regional, shown)
		if g.AutoMode.ValueString() == string(ec2types.AutoProvisionZonesStateEnabled) || a.Status == ec2types.NatGatewayAddressStatusFailed {
			return
		}
		at := slices.IndexFunc(g.Zones, func(z zoneAddresses) bool { return z.ID.Equal(shown.AvailabilityZoneID) })
		if at < 0 {
			at, g.Zones = len(g.Zones), append(g.Zones, zoneAddresses{Name: shown.AvailabilityZone, ID: shown.AvailabilityZoneID})
		}
		g.Zones[at].AllocationIDs = append(g.Zones[at].AllocationIDs, aws.ToString(a.AllocationId))
	case primary:
		attrs.FromAWS(g, a)
	case a.Status != ec2types.NatGatewayAddressStatusFailed:
		g.SecondaryEIPs = append(g.SecondaryEIPs, nonEmpty(attrs.String(a.AllocationId))...)
		g.SecondaryIPs = append(g.SecondaryIPs, nonEmpty(attrs.String(a.PrivateIp))...)
	}
}

func createNATGateway(ctx context.Context, s *awsclient.Session, plan *natGateway, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &ec2.CreateNatGatewayInput{
		TagSpecifications: tagSpecification(ec2types.ResourceTypeNatgateway, tags), PrivateIpAddress: attrs.Ptr(plan.PrivateIP),
		SecondaryAllocationIds: slices.Concat(plan.SecondaryEIPs), SecondaryPrivateIpAddresses: slices.Concat(plan.SecondaryIPs), // nil if empty
	}
	attrs.ToAWS(in, plan, "allocation_id", "availability_mode", "connectivity_type", "subnet_id")
	if plan.isRegional() {
		in.VpcId = attrs.Ptr(plan.VpcID)
	}
	if n := plan.SecondaryCount.ValueInt64(); n > 0 {
		in.SecondaryPrivateIpAddressCount = aws.Int32(int32(n)) //nolint:gosec // G115: the schema limits it.
	}
	for _, z := range plan.Zones {
		address := ec2types.AvailabilityZoneAddress{AllocationIds: z.AllocationIDs}
		address.AvailabilityZone, address.AvailabilityZoneId = z.place()
		in.AvailabilityZoneAddresses = append(in.AvailabilityZoneAddresses, address)
	}
	out, err := awsclient.EC2(s).CreateNatGateway(ctx, in)
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.NatGateway.NatGatewayId)}, nil
}

// deletedGateways has the IDs of the NAT gateways that the session has deleted.
type deletedGateways struct{ sync.Map }

func deleteNATGateway(ctx context.Context, s *awsclient.Session, k engine.Key, _ *natGateway) error {
	_, err := awsclient.EC2(s).DeleteNatGateway(ctx, &ec2.DeleteNatGatewayInput{NatGatewayId: &k[0]})
	if err == nil {
		awsclient.Kept[deletedGateways](s).Store(k[0], true)
	}
	return absent(err)
}

// natGatewayDeleting makes a destroy wait for the end of the deletion. Until then, the gateway holds its Elastic IP
// addresses and its subnet.
func natGatewayDeleting(ctx context.Context, s *awsclient.Session, k engine.Key) (string, error) {
	if _, deleted := awsclient.Kept[deletedGateways](s).Load(k[0]); !deleted {
		return "", nil
	}
	g, found, err := awsclient.First(awslist.NATGateways(ctx, s, k))
	if errors.Is(absent(err), engine.ErrNotFound) {
		return "", nil
	}
	if found && g.State != ec2types.NatGatewayStateDeleted && g.State != ec2types.NatGatewayStateFailed {
		return "the gateway is " + string(g.State), nil
	}
	return "", err
}
