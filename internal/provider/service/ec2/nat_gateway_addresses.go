package ec2

import (
	"context"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// This file changes the addresses of a NAT gateway. New ones are added first, so that connections can move to them.

func setSecondaryAddresses(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *natGateway) error {
	added := without(plan.SecondaryIPs, prior.SecondaryIPs)
	if !prior.isPrivate() { // each private address of a public gateway comes and goes with an Elastic IP address
		if eips := without(plan.SecondaryEIPs, prior.SecondaryEIPs); eips != nil {
			in := &ec2.AssociateNatGatewayAddressInput{NatGatewayId: &k[0], AllocationIds: eips, PrivateIpAddresses: added}
			if _, err := awsclient.EC2(s).AssociateNatGatewayAddress(ctx, in); err != nil {
				return err
			}
		}
		return releaseFromGateway(ctx, s, k, without(prior.SecondaryEIPs, plan.SecondaryEIPs))
	}
	if added != nil {
		in := &ec2.AssignPrivateNatGatewayAddressInput{NatGatewayId: &k[0], PrivateIpAddresses: added}
		if _, err := awsclient.EC2(s).AssignPrivateNatGatewayAddress(ctx, in); err != nil {
			return err
		}
	}
	removed := without(prior.SecondaryIPs, plan.SecondaryIPs)
	if removed == nil {
		return nil
	}
	_, err := awsclient.EC2(s).UnassignPrivateNatGatewayAddress(ctx, &ec2.UnassignPrivateNatGatewayAddressInput{
		NatGatewayId: &k[0], PrivateIpAddresses: removed,
	})
	return err
}

// place returns the zone for a request, which may name it in only one way.
func (z zoneAddresses) place() (name, id *string) {
	if name = attrs.Ptr(z.Name); name != nil {
		return name, nil
	}
	return nil, attrs.Ptr(z.ID)
}

func allocationsOf(zones []zoneAddresses) (ids []string) {
	for _, z := range zones {
		ids = append(ids, z.AllocationIDs...)
	}
	return ids
}

func setZoneAddresses(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *natGateway) error {
	for _, z := range plan.Zones {
		var has []string
		if at := slices.IndexFunc(prior.Zones, func(was zoneAddresses) bool { return was.Name.Equal(z.Name) || was.ID.Equal(z.ID) }); at >= 0 {
			has = prior.Zones[at].AllocationIDs
		}
		in := &ec2.AssociateNatGatewayAddressInput{NatGatewayId: &k[0], AllocationIds: without(z.AllocationIDs, has)}
		if in.AllocationIds == nil {
			continue
		}
		in.AvailabilityZone, in.AvailabilityZoneId = z.place()
		if _, err := awsclient.EC2(s).AssociateNatGatewayAddress(ctx, in); err != nil {
			return err
		}
	}
	return releaseFromGateway(ctx, s, k, without(allocationsOf(prior.Zones), allocationsOf(plan.Zones)))
}

// releaseFromGateway disassociates Elastic IP addresses. The call takes the IDs of their associations.
func releaseFromGateway(ctx context.Context, s *awsclient.Session, k engine.Key, allocations []string) error {
	if allocations == nil {
		return nil
	}
	g, _, err := awsclient.First(awslist.NATGateways(ctx, s, k))
	in := &ec2.DisassociateNatGatewayAddressInput{NatGatewayId: &k[0]}
	for _, a := range g.NatGatewayAddresses {
		if slices.Contains(allocations, aws.ToString(a.AllocationId)) {
			in.AssociationIds = append(in.AssociationIds, aws.ToString(a.AssociationId))
		}
	}
	if in.AssociationIds != nil {
		_, err = awsclient.EC2(s).DisassociateNatGatewayAddress(ctx, in)
	}
	return absent(err)
}
