package ec2

import (
	"errors"
	"slices"
	"testing"

	"github.com/aws/smithy-go"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// The acceptance tests show what the emulator knows. Here stands what it does not: IPAM, Outposts, states on the way, EC2's order.

// session is a Session without a server, for functions that only ask it who and where we are.
func session() *awsclient.Session {
	return &awsclient.Session{Account: canned.Account, Partition: "aws", Region: canned.Region}
}

func str(s string) types.String { return types.StringValue(s) }

func ipRange(s string) attrs.CIDR { return attrs.CIDR{}.FromAWS(s) }

// What EC2 did not say is not absence: above all a denial is not.
func TestAbsence(t *testing.T) {
	for answer, gone := range map[string]bool{
		"!InvalidVpcID.NotFound The vpc ID 'vpc-1' does not exist": true,
		"<vpcSet/>": true,
		"!UnauthorizedOperation You are not authorized to perform this operation.": false,
		"!InvalidVpcID.Malformed Invalid id":                                       false,
	} {
		s, server := canned.New(t, canned.Answers{"DescribeVpcs": {answer}})
		if _, err := vpcReader.get(t.Context(), s, engine.Key{"vpc-1"}); err == nil || errors.Is(err, engine.ErrNotFound) != gone {
			t.Errorf("%s: got %v, gone should be %t", answer, err, gone)
		}
		server.Want("DescribeVpcs VpcId.1=vpc-1")
	}
}

// A listing asks for the estates and the address; the filters of a data source go to EC2 as they stand.
func TestFilters(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"DescribeVpcs": {"<vpcSet/>", "<vpcSet/>"}})
	_, marked := awsclient.All(vpcReader.list(t.Context(), s, markers.Filter{Estates: []string{"prod", "old"}, Address: "estate_vpc.a:0"}))
	_, named := awsclient.All(vpcReader.search(t.Context(), s, []engine.Filter{{Name: "tag:Name", Values: []string{"a", "b"}}}))
	if err := errors.Join(marked, named); err != nil {
		t.Error(err)
	}
	server.Want("DescribeVpcs Filter.1.Name=tag:tofu-estate Filter.1.Value.1=prod Filter.1.Value.2=old"+
		" Filter.2.Name=tag:tofu-address Filter.2.Value.1=estate_vpc.a:0",
		"DescribeVpcs Filter.1.Name=tag:Name Filter.1.Value.1=a Filter.1.Value.2=b")
}

// Errors that pass are waited for; the same codes mean what lasts, too.
func TestBusy(t *testing.T) {
	api := func(code, message string) error { return &smithy.GenericAPIError{Code: code, Message: message} }
	for name, tt := range map[string]struct {
		busy func(error) bool
		err  error
		want bool
	}{
		"IPAM is late":                {busyVPC, api("UnsupportedOperation", "Account 1 is not monitored by IPAM ipam-1."), true},
		"not supported for good":      {busyVPC, api("UnsupportedOperation", "not here"), false},
		"a subnet in another's range": {busyDependency, api("InvalidSubnet.Conflict", "x"), false},
		"a gateway not known yet":     {busyInternetGateway, api("InvalidInternetGatewayID.NotFound", "x"), true},
		"a gateway that is gone":      {busyInternetGateway, absent(api("InvalidInternetGatewayID.NotFound", "x")), false},
		"an instance that starts":     {busyEIP, api("InvalidInstanceID", "The pending instance 'i-1' is not in a valid state"), true},
		"a wrong instance":            {busyEIP, api("InvalidInstanceID", "no such thing"), false},
		"a denial":                    {busySecurityGroup, api("UnauthorizedOperation", "no"), false},
	} {
		if got := tt.busy(tt.err); got != tt.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// Unknown and empty values are not sent.
func TestCreateRequests(t *testing.T) {
	unknown := attrs.CIDR{StringValue: types.StringUnknown()}
	for want, create := range map[string]func(*awsclient.Session) (engine.Key, error){
		"CreateVpc InstanceTenancy=dedicated Ipv4IpamPoolId=pool-4 Ipv4NetmaskLength=24 Ipv6IpamPoolId=pool-6 Ipv6NetmaskLength=52" +
			" TagSpecification.1.ResourceType=vpc": func(s *awsclient.Session) (engine.Key, error) {
			return createVPC(t.Context(), s, &vpc{
				InstanceTenancy: str("dedicated"), Ipv4IpamPoolID: str("pool-4"), Ipv4NetmaskLength: types.Int64Value(24),
				Ipv6IpamPoolID: str("pool-6"), Ipv6NetmaskLength: types.Int64Value(52), CidrBlock: unknown,
			}, nil, "")
		},
		"CreateVpc AmazonProvidedIpv6CidrBlock=true CidrBlock=10.0.0.0/16 Ipv6CidrBlockNetworkBorderGroup=lax TagSpecification.1.ResourceType=vpc" +
			" TagSpecification.1.Tag.1.Key=Name TagSpecification.1.Tag.1.Value=main" +
			" TagSpecification.1.Tag.2.Key=tofu-estate TagSpecification.1.Tag.2.Value=prod": func(s *awsclient.Session) (engine.Key, error) {
			return createVPC(t.Context(), s, &vpc{CidrBlock: ipRange("10.0.0.0/16"), AmazonProvidedIpv6CidrBlock: types.BoolValue(true), Ipv6CidrBlockNetworkBorderGroup: str("lax")},
				markers.Tags{"tofu-estate": "prod", "Name": "main"}, "")
		},
		"CreateSubnet AvailabilityZoneId=euw1-az1 Ipv4IpamPoolId=pool-4 Ipv4NetmaskLength=24 Ipv6IpamPoolId=pool-6 Ipv6Native=true" +
			" Ipv6NetmaskLength=64 OutpostArn=arn:op TagSpecification.1.ResourceType=subnet VpcId=vpc-1": func(s *awsclient.Session) (engine.Key, error) {
			return createSubnet(t.Context(), s, &subnet{
				VpcID: str("vpc-1"), Ipv4IpamPoolID: str("pool-4"), Ipv4NetmaskLength: types.Int64Value(24), Ipv6IpamPoolID: str("pool-6"), Ipv6NetmaskLength: types.Int64Value(64),
				Ipv6Native: types.BoolValue(true), AvailabilityZoneID: str("euw1-az1"), OutpostArn: str("arn:op"), CidrBlock: unknown,
			}, nil, "")
		},
		"AllocateAddress Address=198.51.100.7 CustomerOwnedIpv4Pool=coip-1 Domain=vpc IpamPoolId=ipam-1 NetworkBorderGroup=eu-west-1" +
			" PublicIpv4Pool=pool-1 TagSpecification.1.ResourceType=elastic-ip": func(s *awsclient.Session) (engine.Key, error) {
			return createEIP(t.Context(), s, &eip{
				Address: str("198.51.100.7"), PublicIpv4Pool: str("pool-1"), IpamPoolID: str("ipam-1"), NetworkBorderGroup: str("eu-west-1"), CustomerOwnedIpv4Pool: str("coip-1"),
			}, nil, "")
		},
	} {
		s, server := canned.New(t, canned.Answers{
			"CreateVpc": {"<vpc><vpcId>x</vpcId></vpc>"}, "CreateSubnet": {"<subnet><subnetId>x</subnetId></subnet>"},
			"AllocateAddress": {"<allocationId>x</allocationId>"},
		})
		if k, err := create(s); err != nil || k.String() != "x" {
			t.Errorf("got %s, %v", k, err)
		}
		server.Want(want)
	}
}

// A tag goes whatever its value is, and a malformed ID is not absence.
func TestTags(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"DeleteTags": {""}, "CreateTags": {"!InvalidGroup.NotFound no", "!InvalidID no", "!UnauthorizedOperation no"}})
	for n, gone := range []bool{true, false, false} {
		err := Tags.Write(t.Context(), s, engine.Key{"sg-1"}, markers.Tags{"Name": ""}, []string{"old"}[min(n, 1):])
		if err == nil || errors.Is(err, engine.ErrNotFound) != gone {
			t.Errorf("got %v, gone should be %t", err, gone)
		}
	}
	set := "CreateTags ResourceId.1=sg-1 Tag.1.Key=Name Tag.1.Value="
	server.Want("DeleteTags ResourceId.1=sg-1 Tag.1.Key=old", set, set, set)
}

// What EC2 cannot change in place replaces the object.
func TestReplaces(t *testing.T) {
	tenancy := func(from, to string) []string {
		return replacesVPC(&vpc{InstanceTenancy: str(from)}, &vpc{InstanceTenancy: str(to)})
	}
	block := func(assigns bool, from, to string) []string {
		return replacesSubnet(&subnet{AssignIpv6AddressOnCreation: types.BoolValue(assigns), Ipv6CidrBlock: ipRange(from)}, &subnet{Ipv6CidrBlock: ipRange(to)})
	}
	address := func(asked string, have eip) []string { return replacesEIP(&have, &eip{Address: str(asked)}) }
	for name, tt := range map[string]struct{ got, want []string }{
		"hardware is given back":                 {tenancy("dedicated", "default"), nil},
		"hardware is asked for":                  {tenancy("default", "dedicated"), []string{"instance_tenancy"}},
		"interfaces have addresses of the block": {block(true, "2600:1::/64", "2600:2::/64"), []string{"ipv6_cidr_block"}},
		"none has":                               {block(false, "2600:1::/64", "2600:2::/64"), nil},
		"the same block in other words":          {block(true, "2600:1::/64", "2600:0001::/64"), nil},
		"another address":                        {address("192.0.2.2", eip{PublicIP: str("192.0.2.1")}), []string{"address"}},
		"an Outpost's address":                   {address("10.0.0.1", eip{PublicIP: str("192.0.2.1"), CustomerOwnedIP: str("10.0.0.1")}), nil},
		"an address that does not show":          {address("192.0.2.2", eip{}), nil},
	} {
		if !slices.Equal(tt.got, tt.want) {
			t.Errorf("%s: got %v", name, tt.got)
		}
	}
}
