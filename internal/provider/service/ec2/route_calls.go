package ec2

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// This file has what estate_route and the route blocks of estate_route_table share.

// routeTarget is where a route sends traffic. Exactly one field is set.
type routeTarget struct {
	CarrierGatewayID            types.String `tfsdk:"carrier_gateway_id"`
	CoreNetworkArn              types.String `tfsdk:"core_network_arn"`
	EgressOnlyInternetGatewayID types.String `tfsdk:"egress_only_gateway_id"`
	GatewayID                   types.String `tfsdk:"gateway_id"`
	LocalGatewayID              types.String `tfsdk:"local_gateway_id"`
	NatGatewayID                types.String `tfsdk:"nat_gateway_id"`
	NetworkInterfaceID          types.String `tfsdk:"network_interface_id"`
	TransitGatewayID            types.String `tfsdk:"transit_gateway_id"`
	VpcEndpointID               types.String `tfsdk:"vpc_endpoint_id"`
	VpcPeeringConnectionID      types.String `tfsdk:"vpc_peering_connection_id"`
}

// targetDocs describes the attributes of routeTarget.
var targetDocs = map[string]string{
	"carrier_gateway_id":        "ID of the carrier gateway, in a Wavelength Zone.",
	"core_network_arn":          "ARN of the Cloud WAN core network.",
	"egress_only_gateway_id":    "ID of the egress-only internet gateway.",
	"gateway_id":                "ID of the internet gateway or virtual private gateway, or `local` for a route that the VPC has by itself.",
	"local_gateway_id":          "ID of the local gateway of an Outpost.",
	"nat_gateway_id":            "ID of the NAT gateway.",
	"network_interface_id":      "ID of the network interface.",
	"transit_gateway_id":        "ID of the transit gateway.",
	"vpc_endpoint_id":           "ID of the Gateway Load Balancer endpoint.",
	"vpc_peering_connection_id": "ID of the VPC peering connection.",
}

// localTarget is the gateway of the routes within a VPC. EC2 creates them with each table, and they cannot be deleted.
const localTarget = "local"

// targetOf reads the target of a route. EC2 returns an endpoint as a gateway.
func targetOf(r ec2types.Route) (t routeTarget) {
	attrs.FromAWS(&t, r)
	if strings.HasPrefix(t.GatewayID.ValueString(), "vpce-") {
		t.VpcEndpointID, t.GatewayID = t.GatewayID, types.StringNull()
	}
	return t
}

// ids returns the targets that are set.
func (t routeTarget) ids() []string {
	return nonEmpty(t.CarrierGatewayID, t.CoreNetworkArn, t.EgressOnlyInternetGatewayID, t.GatewayID, t.LocalGatewayID, t.NatGatewayID,
		t.NetworkInterfaceID, t.TransitGatewayID, t.VpcEndpointID, t.VpcPeeringConnectionID)
}

func nonEmpty(values ...types.String) (out []string) {
	for _, v := range values {
		if v.ValueString() != "" {
			out = append(out, v.ValueString())
		}
	}
	return out
}

// checkGateway rejects a gateway_id that belongs in another argument. EC2 accepts some of those, and then returns them in
// the other one, so that every plan would show a change.
func checkGateway(id string) error {
	prefix, _, _ := strings.Cut(id, "-")
	argument := map[string]string{
		"cagw": "carrier_gateway_id", "eigw": "egress_only_gateway_id", "lgw": "local_gateway_id", "nat": "nat_gateway_id",
		"eni": "network_interface_id", "tgw": "transit_gateway_id", "vpce": "vpc_endpoint_id", "pcx": "vpc_peering_connection_id",
	}[prefix]
	if argument != "" {
		return fmt.Errorf("%s belongs in the argument %s, not in gateway_id", id, argument)
	}
	return nil
}

// destination is what a route matches. Exactly one field is set.
type destination struct{ ipv4, ipv6, prefixList string }

// newDestination writes an IPv6 range as EC2 returns it, so that destinations can be compared.
func newDestination(ipv4, ipv6, prefixList string) destination {
	if p, err := netip.ParsePrefix(ipv6); err == nil {
		ipv6 = p.String()
	}
	return destination{ipv4, ipv6, prefixList}
}

func destinationOf(r ec2types.Route) destination {
	return newDestination(aws.ToString(r.DestinationCidrBlock), aws.ToString(r.DestinationIpv6CidrBlock), aws.ToString(r.DestinationPrefixListId))
}

func (d destination) String() string { return d.ipv4 + d.ipv6 + d.prefixList }

// pointers returns the fields for a request.
func (d destination) pointers() (ipv4, ipv6, prefixList *string) {
	return attrs.Ptr(types.StringValue(d.ipv4)), attrs.Ptr(types.StringValue(d.ipv6)), attrs.Ptr(types.StringValue(d.prefixList))
}

// isStatic reports whether a route is one that a configuration can manage. Others are propagated by a gateway, or belong to
// a gateway endpoint or to VPC Lattice.
func isStatic(r ec2types.Route) bool {
	gateway := aws.ToString(r.GatewayId)
	return slices.Contains([]ec2types.RouteOrigin{"", ec2types.RouteOriginCreateRoute, ec2types.RouteOriginCreateRouteTable}, r.Origin) &&
		gateway != "VpcLattice" && (r.DestinationPrefixListId == nil || !strings.HasPrefix(gateway, "vpce-"))
}

// isDeclarable reports whether a listing shows a route. It omits the local routes, and those that AWS services have added.
func isDeclarable(table ec2types.RouteTable, r ec2types.Route) bool {
	ofOtherAccount := r.InstanceOwnerId != nil && aws.ToString(r.InstanceOwnerId) != aws.ToString(table.OwnerId)
	return isStatic(r) && aws.ToString(r.GatewayId) != localTarget && !ofOtherAccount && len(targetOf(r).ids()) > 0
}

func routeExists(err error) bool { return awsclient.HasCode(err, "RouteAlreadyExists") }

// busyRoute reports the errors with which EC2 rejects a change of a route while its target is not ready yet.
func busyRoute(err error) bool { return awsclient.HasCode(err, "InvalidParameterException") }

func addRoute(ctx context.Context, s *awsclient.Session, table string, d destination, t routeTarget) error {
	if t.GatewayID.ValueString() == localTarget {
		return fmt.Errorf("%s has no local route to %s, and only EC2 can create one", table, d)
	}
	in := &ec2.CreateRouteInput{RouteTableId: &table}
	in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId = d.pointers()
	attrs.ToAWS(in, t)
	_, err := awsclient.EC2(s).CreateRoute(ctx, in)
	return err
}

// redirectRoute changes the target in one call, so that the route is never missing.
func redirectRoute(ctx context.Context, s *awsclient.Session, table string, d destination, t routeTarget) error {
	in := &ec2.ReplaceRouteInput{RouteTableId: &table}
	in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId = d.pointers()
	if t.GatewayID.ValueString() == localTarget {
		in.LocalTarget = aws.Bool(true)
	} else {
		attrs.ToAWS(in, t)
	}
	_, err := awsclient.EC2(s).ReplaceRoute(ctx, in)
	return err
}

// removeRoute deletes a route. A local route cannot be deleted: it gets its own target back, and the result is
// engine.ErrRemains.
func removeRoute(ctx context.Context, s *awsclient.Session, table string, d destination, was routeTarget) error {
	if was.GatewayID.ValueString() == localTarget {
		return engine.ErrRemains
	}
	in := &ec2.DeleteRouteInput{RouteTableId: &table}
	in.DestinationCidrBlock, in.DestinationIpv6CidrBlock, in.DestinationPrefixListId = d.pointers()
	_, err := awsclient.EC2(s).DeleteRoute(ctx, in)
	if !service.HasMessage(err, "InvalidParameterValue", "cannot remove local route") {
		return absent(err)
	}
	if err := redirectRoute(ctx, s, table, d, routeTarget{GatewayID: types.StringValue(localTarget)}); err != nil {
		return err
	}
	return engine.ErrRemains
}
