package ec2

import (
	"errors"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"
	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// VPCs and subnets show blocks that come, that go, and old ones. The first that serves is the object's.
func TestBlocksShown(t *testing.T) {
	for state, want := range map[string]struct{ has, pending bool }{
		"associated": {true, false}, "associating": {true, true}, "disassociating": {false, true}, "disassociated": {}, "failing": {}, "failed": {},
	} {
		v := liveVPC(session(), ec2types.Vpc{Ipv6CidrBlockAssociationSet: []ec2types.VpcIpv6CidrBlockAssociation{
			{AssociationId: aws.String("a"), Ipv6Pool: aws.String("Amazon"), Ipv6CidrBlockState: &ec2types.VpcCidrBlockState{State: ec2types.VpcCidrBlockStateCode(state)}},
		}})
		n := liveSubnet(session(), ec2types.Subnet{Ipv6CidrBlockAssociationSet: []ec2types.SubnetIpv6CidrBlockAssociation{
			{AssociationId: aws.String("a"), Ipv6CidrBlockState: &ec2types.SubnetCidrBlockState{State: ec2types.SubnetCidrBlockStateCode(state)}},
			{AssociationId: aws.String("b"), Ipv6CidrBlockState: &ec2types.SubnetCidrBlockState{State: "failed"}},
		}})
		if v.Model.AmazonProvidedIpv6CidrBlock.ValueBool() != want.has || (v.Model.AssociationID.ValueString() == "a") != want.has || (v.State == engine.Pending) != want.pending {
			t.Errorf("%s: the VPC shows %v, %s", state, v.Model.AssociationID, v.Reason)
		}
		if (n.Model.AssociationID.ValueString() == "a") != want.has || (n.State == engine.Pending) != want.pending {
			t.Errorf("%s: the subnet shows %v, %s", state, n.Model.AssociationID, n.Reason)
		}
	}
}

func TestVPCBlockRequests(t *testing.T) {
	const allocations, associate, drop = "GetIpamPoolAllocations IpamPoolId=", "AssociateVpcCidrBlock ", "DisassociateVpcCidrBlock AssociationId=a"
	ours := vpc{AssociationID: str("a"), Ipv6CidrBlock: ipRange("2600:2::/56")}
	amazons := vpc{AmazonProvidedIpv6CidrBlock: types.BoolValue(true), AssociationID: str("a"), Ipv6CidrBlock: ipRange("2600:1::/56")}
	const pool6 = `<ipamPoolAllocationSet><item><cidr>2600:2::/56</cidr><resourceId>vpc-9</resourceId></item>
		<item><cidr>2600:2::/56</cidr><resourceId>vpc-1</resourceId></item></ipamPoolAllocationSet>`
	for name, tt := range map[string]struct {
		prior, plan vpc
		want        []string
	}{
		"Amazon's to none": {amazons, vpc{AmazonProvidedIpv6CidrBlock: types.BoolValue(false)}, []string{drop}},
		"another border group": {
			amazons, vpc{AmazonProvidedIpv6CidrBlock: types.BoolValue(true), Ipv6CidrBlockNetworkBorderGroup: str("g")},
			[]string{drop, associate + "AmazonProvidedIpv6CidrBlock=true Ipv6CidrBlockNetworkBorderGroup=g VpcId=vpc-1"},
		},
		"Amazon's to a pool's, though the plan repeats what the object shows": {
			amazons, vpc{Ipv6IpamPoolID: str("pool-6"), Ipv6NetmaskLength: types.Int64Value(56), Ipv6CidrBlock: amazons.Ipv6CidrBlock},
			[]string{drop, associate + "Ipv6IpamPoolId=pool-6 Ipv6NetmaskLength=56 VpcId=vpc-1"},
		},
		"the pool that the block came from, told after an import": {
			ours, vpc{Ipv6IpamPoolID: str("pool-6"), Ipv6CidrBlock: ipRange("2600:0002::/56")},
			[]string{allocations + "pool-6", allocations + "pool-6"},
		},
		"another pool": {
			ours, vpc{Ipv6IpamPoolID: str("pool-7"), Ipv6CidrBlock: ours.Ipv6CidrBlock},
			[]string{
				allocations + "pool-7", drop,
				allocations + "pool-7", associate + "Ipv6IpamPoolId=pool-7 VpcId=vpc-1",
			},
		},
		"another block of the pool": {
			ours, vpc{Ipv6IpamPoolID: str("pool-6"), Ipv6CidrBlock: ipRange("2600:3::/56")},
			[]string{drop, associate + "Ipv6CidrBlock=2600:3::/56 Ipv6IpamPoolId=pool-6 VpcId=vpc-1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			found := []string{"", ""}
			if tt.plan.Ipv6IpamPoolID.ValueString() == "pool-6" {
				found = []string{pool6, pool6}
			}
			s, server := canned.New(t, canned.Answers{"DisassociateVpcCidrBlock": {""}, "AssociateVpcCidrBlock": {""}, "GetIpamPoolAllocations": found})
			if err := dropVPCBlock(t.Context(), s, engine.Key{"vpc-1"}, &tt.prior, &tt.plan); err != nil {
				t.Fatal(err)
			}
			if err := addVPCBlock(t.Context(), s, engine.Key{"vpc-1"}, &tt.prior, &tt.plan); err != nil {
				t.Fatal(err)
			}
			server.Want(tt.want...)
		})
	}
}

// EC2 takes one setting a call, and those that need an IPv6 block only while there is one.
func TestSubnetUpdatesKeepEC2sOrder(t *testing.T) {
	state := func(on bool, block string) subnet {
		v := types.BoolValue(on)
		m := subnet{
			AssignIpv6AddressOnCreation: v, EnableDNS64: v, EnableResourceNameDNSARecordOnLaunch: v, EnableResourceNameDNSAAAARecordOnLaunch: v, MapCustomerOwnedIPOnLaunch: v, MapPublicIPOnLaunch: v, PrivateDNSHostnameTypeOnLaunch: str("ip-name"),
			CustomerOwnedIpv4Pool: str("coip-1"), Ipv6CidrBlock: ipRange(block), AssociationID: str("a"),
		}
		if on {
			m.EnableLniAtDeviceIndex = types.Int64Value(2)
		}
		return m
	}
	blocks := []string{"DisassociateSubnetCidrBlock AssociationId=a", "AssociateSubnetCidrBlock Ipv6CidrBlock=2600:2::/64 SubnetId=subnet-1"}
	switched := []string{"AssignIpv6AddressOnCreation.Value=", "EnableDns64.Value=", "EnableResourceNameDnsAAAARecordOnLaunch.Value="}
	for _, on := range []bool{true, false} {
		value := types.BoolValue(on).String()
		var want []string
		modified := func(what ...string) {
			for _, w := range what {
				want = append(want, "ModifySubnetAttribute "+strings.TrimSpace(w)+" SubnetId=subnet-1")
			}
		}
		if on {
			want = append(want, blocks...)
		}
		for _, s := range switched {
			modified(s + value)
		}
		if !on {
			want = append(want, blocks...)
		}
		modified("EnableResourceNameDnsARecordOnLaunch.Value="+value, "PrivateDnsHostnameTypeOnLaunch=ip-name", "MapPublicIpOnLaunch.Value="+value)
		if on {
			modified("CustomerOwnedIpv4Pool=coip-1 MapCustomerOwnedIpOnLaunch.Value=true", "EnableLniAtDeviceIndex=2")
		} else {
			modified("MapCustomerOwnedIpOnLaunch.Value=false", "DisableLniAtDeviceIndex.Value=true")
		}
		s, server := canned.New(t, canned.Answers{
			"ModifySubnetAttribute": make([]string, 8), "DisassociateSubnetCidrBlock": {""}, "AssociateSubnetCidrBlock": {""},
		})
		prior, plan := state(!on, "2600:1::/64"), state(on, "2600:2::/64")
		for _, u := range subnetUpdates {
			if err := u.Apply(t.Context(), s, engine.Key{"subnet-1"}, &prior, &plan); err != nil {
				t.Fatal(err)
			}
		}
		if diff := cmp.Diff(want, server.Calls()); diff != "" {
			t.Errorf("on %t: want - got +\n%s", on, diff)
		}
	}
}

// A block that EC2 refuses since it still counts the former one is asked for again, for a while; other refusals are final.
func TestAddSubnetBlockTooSoon(t *testing.T) {
	for code, passes := range map[string]bool{
		"InvalidSubnet.Conflict": true, "CidrLimitExceeded": true, "InvalidSubnetID.NotFound": false, "UnauthorizedOperation": false,
	} {
		s, _ := canned.New(t, canned.Answers{"AssociateSubnetCidrBlock": {"!" + code + " no"}})
		err := addSubnetBlock(t.Context(), s, engine.Key{"subnet-1"}, &subnet{}, &subnet{Ipv6CidrBlock: ipRange("2600:2::/64")})
		if _, waited := errors.AsType[engine.RetryableError](err); waited != passes || awsclient.Code(err) != code {
			t.Errorf("%s: got %v", code, err)
		}
	}
}
