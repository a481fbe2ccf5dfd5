package ec2

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// Names of addresses have a form for each region and partition.
func TestDNSNames(t *testing.T) {
	a := ec2types.Address{PublicIp: aws.String("192.0.2.1"), PrivateIpAddress: aws.String("10.0.0.5"), PublicIpv4Pool: aws.String("ipam-pool-1")}
	for region, want := range map[[2]string][2]string{
		{"aws", "us-east-1"}:     {"ec2-192-0-2-1.compute-1.amazonaws.com", "ip-10-0-0-5.ec2.internal"},
		{"aws", "eu-west-1"}:     {"ec2-192-0-2-1.eu-west-1.compute.amazonaws.com", "ip-10-0-0-5.eu-west-1.compute.internal"},
		{"aws-cn", "cn-north-1"}: {"ec2-192-0-2-1.cn-north-1.compute.amazonaws.com.cn", "ip-10-0-0-5.cn-north-1.compute.internal"},
	} {
		s := session()
		s.Partition, s.Region = region[0], region[1]
		m := liveEIP(s, a).Model
		if m.PublicDNS.ValueString() != want[0] || m.PrivateDNS.ValueString() != want[1] || m.IpamPoolID != str("ipam-pool-1") {
			t.Errorf("%s: got %+v", region, m)
		}
	}
	if m := liveEIP(session(), ec2types.Address{}).Model; !m.PublicDNS.IsNull() || !m.PrivateDNS.IsNull() || !m.IpamPoolID.IsNull() {
		t.Errorf("no address has no name: %+v", m)
	}
}

// One address of a batch that is gone fails the call, and must not hide the names of the others.
func TestFillEIPs(t *testing.T) {
	ptr := func(id, name string) string {
		return "<addressSet><item><allocationId>" + id + "</allocationId><ptrRecord>" + name + "</ptrRecord></item></addressSet>"
	}
	const gone = "!InvalidAllocationID.NotFound gone"
	for name, tt := range map[string]struct {
		answers []string
		found   string
		fails   bool
	}{
		"all there":                    {[]string{ptr("eipalloc-1", "b.example.com.")}, "b.example.com", false},
		"one is gone":                  {[]string{gone, gone, ptr("eipalloc-1", "b.example.com.")}, "b.example.com", false},
		"a partition without the call": {[]string{"!InvalidAction The action is not valid for this web service."}, "", false},
		"denied":                       {[]string{"!UnauthorizedOperation no"}, "", true},
		"denied for one":               {[]string{gone, "!UnauthorizedOperation no"}, "", true},
	} {
		s, _ := canned.New(t, canned.Answers{"DescribeAddressesAttribute": tt.answers})
		var live []*engine.Live[eip]
		for i := range 2 {
			live = append(live, &engine.Live[eip]{Key: engine.Key{fmt.Sprintf("eipalloc-%d", i)}})
		}
		if err := fillEIPs(t.Context(), s, live); (err != nil) != tt.fails || errors.Is(err, engine.ErrNotFound) {
			t.Errorf("%s: got %v", name, err)
		}
		if got := live[1].Model.PtrRecord.ValueString(); got != tt.found {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// The engine completes what the configuration leaves out with what the object shows. The emulator ignores the private address.
func TestAssociateEIP(t *testing.T) {
	const associate = "AssociateAddress AllocationId=eipalloc-1 AllowReassociation=true "
	there := eip{InstanceID: str("i-1"), NetworkInterfaceID: str("eni-1"), AssociationID: str("a"), PrivateIPAddress: str("10.0.0.5")}
	for name, tt := range map[string]struct {
		prior, plan eip
		want        []string
	}{
		"free to an instance": {eip{}, eip{InstanceID: str("i-1")}, []string{associate + "InstanceId=i-1"}},
		"an instance to an interface": {
			there, eip{InstanceID: str("i-1"), NetworkInterfaceID: str("eni-2"), AssociatePrivateIP: str("10.0.0.5")},
			[]string{associate + "NetworkInterfaceId=eni-2 PrivateIpAddress=10.0.0.5"},
		},
		"an instance to another": {there, eip{InstanceID: str("i-2"), NetworkInterfaceID: str("eni-1")}, []string{associate + "InstanceId=i-2"}},
		"another private address": {
			there, eip{InstanceID: str("i-1"), NetworkInterfaceID: str("eni-1"), AssociatePrivateIP: str("10.0.0.6")},
			[]string{associate + "NetworkInterfaceId=eni-1 PrivateIpAddress=10.0.0.6"},
		},
		"imported, and right already": {
			there, eip{InstanceID: str("i-1"), NetworkInterfaceID: str("eni-1"), AssociatePrivateIP: str("10.0.0.5")}, nil,
		},
		"a private address without a target": {eip{}, eip{AssociatePrivateIP: str("10.0.0.6")}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{"AssociateAddress": {""}})
			if err := associateEIP(t.Context(), s, engine.Key{"eipalloc-1"}, &tt.prior, &tt.plan); err != nil {
				t.Fatal(err)
			}
			server.Want(tt.want...)
		})
	}
}

// An address that a NAT gateway or a load balancer had is not free at once when that was deleted: EC2 then calls it somebody else's, or names
// its interface, which has gone. One that may not be released stays where it is associated.
func TestDeleteEIP(t *testing.T) {
	const (
		used   = "!InvalidIPAddress.InUse it is associated"
		theirs = "!AuthFailure You do not have permission to access the specified resource."
	)
	for name, tt := range map[string]struct {
		release      []string
		disassociate string
		calls        int
		passes, gone bool
	}{
		"still theirs":         {[]string{used}, theirs, 2, true, false},
		"theirs to release":    {[]string{theirs}, "", 1, true, false},
		"its interface is old": {[]string{used, "!InvalidNetworkInterfaceID.NotFound no 'eni-1'"}, "!InvalidAssociationID.NotFound no", 3, true, false},
		"released by others":   {[]string{"!InvalidAllocationID.NotFound no"}, "", 1, false, true},
		"denied":               {[]string{"!UnauthorizedOperation no"}, "", 1, false, false},
		"bad credentials":      {[]string{"!AuthFailure AWS was not able to validate the provided access credentials"}, "", 1, false, false},
	} {
		s, server := canned.New(t, canned.Answers{"DisassociateAddress": {tt.disassociate}, "ReleaseAddress": tt.release})
		err := deleteEIP(t.Context(), s, engine.Key{"eipalloc-1"}, &eip{AssociationID: str("a")})
		if len(server.Calls()) != tt.calls {
			t.Errorf("%s: calls %q", name, server.Calls())
		}
		if _, passes := errors.AsType[engine.RetryableError](err); err == nil || passes != tt.passes || errors.Is(err, engine.ErrNotFound) != tt.gone {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// The emulator attaches and detaches at once.
func TestGatewayOnItsWay(t *testing.T) {
	for state, want := range map[ec2types.AttachmentStatus]engine.Live[internetGateway]{
		"available": {Model: internetGateway{VpcID: str("vpc-1")}},
		"attaching": {Model: internetGateway{VpcID: str("vpc-1")}, State: engine.Pending},
		"detaching": {State: engine.Pending},
		"detached":  {},
	} {
		got := liveInternetGateway(session(), ec2types.InternetGateway{Attachments: []ec2types.InternetGatewayAttachment{{VpcId: aws.String("vpc-1"), State: state}}})
		if got.State != want.State || !got.Model.VpcID.Equal(want.Model.VpcID) {
			t.Errorf("%s: got %+v", state, got)
		}
	}
}

func TestMoveInternetGateway(t *testing.T) {
	const (
		detach = "DetachInternetGateway InternetGatewayId=igw-1 VpcId=vpc-1"
		attach = "AttachInternetGateway InternetGatewayId=igw-1 VpcId=vpc-2"
		read   = "DescribeInternetGateways InternetGatewayId.1=igw-1"
		taken  = "!Resource.AlreadyAssociated resource igw-1 is already attached to network vpc-2"
	)
	shows := func(vpc string) string {
		return "<internetGatewaySet><item><internetGatewayId>igw-1</internetGatewayId><attachmentSet><item><vpcId>" + vpc +
			"</vpcId><state>available</state></item></attachmentSet></item></internetGatewaySet>"
	}
	for name, tt := range map[string]struct {
		from, detach, attach, read string
		calls                      []string
		fails                      bool
	}{
		"others have detached it":      {"vpc-1", "!Gateway.NotAttached no", "", "", []string{detach, attach}, false},
		"public addresses are in use":  {"vpc-1", "!DependencyViolation some", "", "", []string{detach}, true},
		"an answer was lost":           {"", "", taken, shows("vpc-2"), []string{attach, read}, false},
		"it is attached elsewhere":     {"", "", taken, shows("vpc-3"), []string{attach, read}, true},
		"the VPC's absence is not its": {"", "", "!InvalidVpcID.NotFound no", "", []string{attach}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s, server := canned.New(t, canned.Answers{
				"DetachInternetGateway": {tt.detach}, "AttachInternetGateway": {tt.attach}, "DescribeInternetGateways": {tt.read},
			})
			err := moveInternetGateway(t.Context(), s, engine.Key{"igw-1"}, &internetGateway{VpcID: str(tt.from)}, &internetGateway{VpcID: str("vpc-2")})
			if (err != nil) != tt.fails || errors.Is(err, engine.ErrNotFound) {
				t.Errorf("got %v, want an error: %t, and no absence", err, tt.fails)
			}
			server.Want(tt.calls...)
		})
	}
}

// A name or a range that AWS admits once is taken by whoever has it there, and by nobody else.
func TestHolders(t *testing.T) {
	item := func(id, vpc, more string) string {
		return "<item>" + id + "<vpcId>" + vpc + "</vpcId>" + more + "</item>"
	}
	group := func(id, name string) string {
		return item("<groupId>"+id+"</groupId>", "vpc-1", "<groupName>"+name+"</groupName>")
	}
	s, server := canned.New(t, canned.Answers{
		"DescribeVpcs":           {"<vpcSet><item><vpcId>vpc-1</vpcId></item></vpcSet>", "<vpcSet/>"},
		"DescribeSecurityGroups": {"<securityGroupInfo>" + group("sg-1", "web") + group("sg-2", "*") + "</securityGroupInfo>", "!UnauthorizedOperation no"},
		"DescribeSubnets": {
			"<subnetSet>" + item("<subnetId>subnet-2</subnetId>", "vpc-1", "<cidrBlock>10.0.1.0/24</cidrBlock>") + "</subnetSet>", "!UnauthorizedOperation no",
		},
	})
	wildcard, within, plan := securityGroup{GroupName: str("*")}, securityGroup{GroupName: str("web"), VpcID: str("vpc-1")}, subnet{VpcID: str("vpc-1"), CidrBlock: ipRange("10.0.1.0/24")}
	if k, err := findGroupByName(t.Context(), s, &wildcard); err != nil || !slices.Equal(k, engine.Key{"sg-2"}) {
		t.Errorf("in the default VpcID: got %s, %v", k, err)
	}
	if k, err := findGroupByName(t.Context(), s, &wildcard); err != nil || k != nil {
		t.Errorf("without a default VpcID: got %s, %v", k, err)
	}
	if _, err := findGroupByName(t.Context(), s, &within); err == nil {
		t.Error("a denial reads as a free name")
	}
	if k, err := findSubnetByRange(t.Context(), s, &plan); err != nil || !slices.Equal(k, engine.Key{"subnet-2"}) {
		t.Errorf("got %s, %v", k, err)
	}
	if _, err := findSubnetByRange(t.Context(), s, &plan); err == nil {
		t.Error("a denial reads as a free range")
	}
	if k, err := findSubnetByRange(t.Context(), s, &subnet{VpcID: str("vpc-1")}); err != nil || k != nil || len(server.Calls()) != 6 {
		t.Errorf("a range that AWS is to pick: got %s, %v after %q", k, err, server.Calls())
	}
}
