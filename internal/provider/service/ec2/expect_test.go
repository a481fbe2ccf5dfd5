package ec2

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func stateReader[T, M any](r reader[T, M]) func(context.Context, *awsclient.Session) (engine.State, error) {
	return func(ctx context.Context, s *awsclient.Session) (engine.State, error) {
		l, err := r.get(ctx, s, engine.Key{"x"})
		return l.State, err
	}
}

func TestPendingUntilAChangeShows(t *testing.T) {
	const block = "<ipv6CidrBlockAssociationSet><item><associationId>a</associationId></item></ipv6CidrBlockAssociationSet>"
	vpcWith := func(inside string) string { return "<vpcSet><item><vpcId>x</vpcId>" + inside + "</item></vpcSet>" }
	subnetWith := func(inside string) string {
		return "<subnetSet><item><subnetId>x</subnetId>" + inside + "</item></subnetSet>"
	}
	address := func(association string) string {
		return "<addressesSet><item><allocationId>x</allocationId><associationId>" + association + "</associationId></item></addressesSet>"
	}
	const associated = "<ipv6CidrBlockAssociation><associationId>a</associationId></ipv6CidrBlockAssociation>"
	k, generated, ranged := engine.Key{"x"}, &vpc{AmazonProvidedIpv6CidrBlock: types.BoolValue(true)}, &subnet{VpcID: str("v"), Ipv6CidrBlock: ipRange("2001:db8::/64")}
	for action, c := range map[string]struct {
		response, before, after string
		write                   func(context.Context, *awsclient.Session) error
		read                    func(context.Context, *awsclient.Session) (engine.State, error)
	}{
		"AssociateAddress": {"<associationId>new</associationId>", address("old"), address("new"), func(ctx context.Context, s *awsclient.Session) error {
			return associateEIP(ctx, s, k, &eip{NetworkInterfaceID: str("eni")}, &eip{AssociatePrivateIP: str("10.0.0.2")})
		}, stateReader(eipReader)},
		"CreateVpc": {"<vpc><vpcId>x</vpcId></vpc>", vpcWith(""), vpcWith(block), func(ctx context.Context, s *awsclient.Session) error {
			_, err := createVPC(ctx, s, generated, nil, "")
			return err
		}, stateReader(vpcReader)},
		"AssociateVpcCidrBlock": {associated, vpcWith(""), vpcWith(block), func(ctx context.Context, s *awsclient.Session) error {
			return addVPCBlock(ctx, s, k, &vpc{}, generated)
		}, stateReader(vpcReader)},
		"DisassociateVpcCidrBlock": {"", vpcWith(block), vpcWith(""), func(ctx context.Context, s *awsclient.Session) error {
			return dropVPCBlock(ctx, s, k, &vpc{AssociationID: str("a")}, &vpc{})
		}, stateReader(vpcReader)},
		"CreateSubnet": {"<subnet><subnetId>x</subnetId></subnet>", subnetWith(""), subnetWith(block), func(ctx context.Context, s *awsclient.Session) error {
			_, err := createSubnet(ctx, s, ranged, nil, "")
			return err
		}, stateReader(subnetReader)},
		"DisassociateSubnetCidrBlock": {"", subnetWith(block), subnetWith(""), func(ctx context.Context, s *awsclient.Session) error {
			return dropSubnetBlock(ctx, s, k, &subnet{AssociationID: str("a")}, ranged)
		}, stateReader(subnetReader)},
	} {
		synctest.Test(t, func(t *testing.T) {
			answers := canned.Answers{action: {c.response}}
			for _, describe := range []string{"DescribeAddresses", "DescribeVpcs", "DescribeSubnets"} {
				answers[describe] = []string{c.before, c.after, c.before, c.before}
			}
			s, _ := canned.New(t, answers)
			if err := c.write(t.Context(), s); err != nil {
				t.Fatal(err)
			}
			for n, want := range []engine.State{engine.Pending, engine.Ready, engine.Pending, engine.Ready} {
				if n == 3 {
					time.Sleep(ownership.ShowLimit)
				}
				if got, err := c.read(t.Context(), s); got != want || err != nil {
					t.Errorf("read %d after %s: got %v, %v, want %v", n, action, got, err, want)
				}
			}
		})
	}
}
