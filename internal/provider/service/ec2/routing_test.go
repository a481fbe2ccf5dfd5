package ec2

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// These tests cover what the emulator lacks: propagated and local routes, failed gateways, and the errors of EC2.

func tableWith(parts string) string {
	return "<routeTableSet><item><routeTableId>rtb-1</routeTableId><ownerId>" + canned.Account + "</ownerId>" + parts + "</item></routeTableSet>"
}

func TestRouteBlocksShowOnlyStaticRoutes(t *testing.T) {
	route := func(destination, rest string) string {
		return "<item><destinationCidrBlock>" + destination + "</destinationCidrBlock>" + rest + "</item>"
	}
	s, _ := canned.New(t, canned.Answers{"DescribeRouteTables": {tableWith("<routeSet>" +
		route("10.0.0.0/16", "<gatewayId>local</gatewayId><origin>CreateRouteTable</origin>") +
		route("10.1.0.0/16", "<gatewayId>vgw-1</gatewayId><origin>EnableVgwRoutePropagation</origin>") +
		route("10.2.0.0/16", "<gatewayId>vpce-1</gatewayId><origin>CreateRoute</origin>") +
		"<item><destinationPrefixListId>pl-1</destinationPrefixListId><gatewayId>vpce-2</gatewayId></item></routeSet>")}})
	l, err := tableReader.get(t.Context(), s, engine.Key{"rtb-1"})
	if routes := l.Model.Routes; err != nil || len(routes) != 1 || routes[0].VpcEndpointID.ValueString() != "vpce-1" || !routes[0].GatewayID.IsNull() {
		t.Errorf("got %v, %v", routes, err)
	}
}

func TestRouteBlocksChangeBeforeAnyIsRemoved(t *testing.T) {
	to := func(destination, gateway string) inlineRoute {
		return inlineRoute{routeTarget: routeTarget{GatewayID: types.StringValue(gateway)}, IPv4: attrs.CIDR{}.FromAWS(destination)}
	}
	s, server := canned.New(t, canned.Answers{"CreateRoute": {"!RouteAlreadyExists"}, "ReplaceRoute": {"", ""}, "DeleteRoute": {""}})
	prior := &routeTable{Routes: []inlineRoute{to("10.1.0.0/16", "igw-1"), to("10.2.0.0/16", "igw-1"), to("10.3.0.0/16", "igw-1")}}
	plan := &routeTable{Routes: []inlineRoute{to("10.2.0.0/16", "igw-1"), to("10.3.0.0/16", "vgw-1"), to("10.4.0.0/16", "igw-1")}}
	if err := setInlineRoutes(t.Context(), s, engine.Key{"rtb-1"}, prior, plan); err != nil {
		t.Fatal(err)
	}
	server.Want(
		"ReplaceRoute DestinationCidrBlock=10.3.0.0/16 GatewayId=vgw-1 RouteTableId=rtb-1",
		"CreateRoute DestinationCidrBlock=10.4.0.0/16 GatewayId=igw-1 RouteTableId=rtb-1",
		"ReplaceRoute DestinationCidrBlock=10.4.0.0/16 GatewayId=igw-1 RouteTableId=rtb-1",
		"DeleteRoute DestinationCidrBlock=10.1.0.0/16 RouteTableId=rtb-1",
	)
}

func TestRedirectedLocalRouteGetsItsTargetBack(t *testing.T) {
	s, server := canned.New(t, canned.Answers{
		"DeleteRoute": {"!InvalidParameterValue cannot remove local route 10.0.0.0/16 in route table rtb-1"}, "ReplaceRoute": {""},
	})
	err := removeRoute(t.Context(), s, "rtb-1", destination{ipv4: "10.0.0.0/16"}, routeTarget{NetworkInterfaceID: types.StringValue("eni-1")})
	if calls := server.Calls(); !errors.Is(err, engine.ErrRemains) || !strings.Contains(calls[1], "LocalTarget=true") {
		t.Errorf("got %v after %q", err, calls)
	}
}

func TestDeniedDeleteOfATableEndsNoAssociation(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"DeleteRouteTable": {"!403 UnauthorizedOperation"}})
	if err := deleteRouteTable(t.Context(), s, engine.Key{"rtb-1"}, nil); err == nil {
		t.Error("the delete has succeeded")
	}
	server.Want("DeleteRouteTable RouteTableId=rtb-1")
}

func TestAssociationWithAnotherTableIsNotEnded(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{"DescribeRouteTables": {tableWith(
		"<associationSet><item><routeTableAssociationId>rtbassoc-1</routeTableAssociationId><subnetId>subnet-1</subnetId></item></associationSet>")}})
	err := deleteAssociation(t.Context(), s, engine.Key{"subnet-1", ""}, &tableAssociation{RouteTableID: types.StringValue("rtb-0")})
	if !errors.Is(err, engine.ErrRemains) {
		t.Errorf("got %v", err)
	}
}

func gatewayIn(state string) string {
	return "<natGatewaySet><item><natGatewayId>nat-1</natGatewayId><state>" + state + "</state></item></natGatewaySet>"
}

func TestNATGatewayStates(t *testing.T) {
	for state, want := range map[string]engine.State{
		"pending": engine.Pending, "available": engine.Ready, "failed": engine.Gone, "deleting": engine.Gone, "deleted": engine.Gone,
	} {
		s, _ := canned.New(t, canned.Answers{"DescribeNatGateways": {gatewayIn(state)}})
		if l, err := natReader.get(t.Context(), s, engine.Key{"nat-1"}); err != nil || l.State != want {
			t.Errorf("%s is read as %v, %v", state, l.State, err)
		}
	}
}

func TestDestroyWaitsUntilTheNATGatewayIsDeleted(t *testing.T) {
	s, _ := canned.New(t, canned.Answers{"DeleteNatGateway": {""}, "DescribeNatGateways": {gatewayIn("deleting"), gatewayIn("deleted")}})
	key := engine.Key{"nat-1"}
	deleteErr := deleteNATGateway(t.Context(), s, key, nil)
	first, firstErr := natGatewayDeleting(t.Context(), s, key)
	second, secondErr := natGatewayDeleting(t.Context(), s, key)
	if err := errors.Join(deleteErr, firstErr, secondErr); err != nil || first == "" || second != "" {
		t.Errorf("it waits for %q, and then for %q: %v", first, second, err)
	}
}

func TestSecondaryAddressesAreAddedFirst(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"AssignPrivateNatGatewayAddress": {""}, "UnassignPrivateNatGatewayAddress": {""}})
	private := types.StringValue("private")
	prior, plan := &natGateway{ConnectivityType: private, SecondaryIPs: []string{"10.0.0.5"}}, &natGateway{SecondaryIPs: []string{"10.0.0.6"}}
	if err := setSecondaryAddresses(t.Context(), s, engine.Key{"nat-1"}, prior, plan); err != nil {
		t.Fatal(err)
	}
	server.Want("AssignPrivateNatGatewayAddress NatGatewayId=nat-1 PrivateIpAddress.1=10.0.0.6",
		"UnassignPrivateNatGatewayAddress NatGatewayId=nat-1 PrivateIpAddress.1=10.0.0.5")
}
