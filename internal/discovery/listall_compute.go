package discovery

import (
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file lists EC2's instances with their parts, and what connects a VPC to other networks.

func allInstances(ctx context.Context, l *listing) error {
	exists := awsclient.EC2Filter("instance-state-name", "pending", "running", "stopping", "stopped")
	in := &ec2.DescribeInstancesInput{Filters: append(l.filters(nil), exists), MaxResults: l.pageSize(1000)}
	return eachPage(ctx, ec2.NewDescribeInstancesPaginator(awsclient.EC2(l.session), in), func(page *ec2.DescribeInstancesOutput) {
		for _, reservation := range page.Reservations {
			for _, i := range reservation.Instances {
				item := l.addEC2(i.InstanceId, i.Tags, attributes{
					"subnet_id": i.SubnetId, "ami": i.ImageId, "instance_type": text(&i.InstanceType), "private_ip": i.PrivateIpAddress,
				})
				for _, group := range i.SecurityGroups {
					item.addTo("vpc_security_group_ids", aws.ToString(group.GroupId))
				}
			}
		}
	})
}

func allVolumes(ctx context.Context, l *listing) error {
	in := &ec2.DescribeVolumesInput{MaxResults: l.pageSize(500)}
	launched := func(a ec2types.VolumeAttachment) bool { return aws.ToBool(a.DeleteOnTermination) }
	return eachPage(ctx, ec2.NewDescribeVolumesPaginator(awsclient.EC2(l.session), in), func(page *ec2.DescribeVolumesOutput) {
		for _, v := range page.Volumes {
			if !ended(v.State) {
				values := attributes{"availability_zone": v.AvailabilityZone, "size": text(v.Size), "type": text(&v.VolumeType)}
				l.addEC2(v.VolumeId, v.Tags, values).IsDefault = slices.ContainsFunc(v.Attachments, launched)
			}
		}
	})
}

func allInterfaces(ctx context.Context, l *listing) error {
	in := &ec2.DescribeNetworkInterfacesInput{Filters: l.filters(nil), MaxResults: l.pageSize(1000)}
	p := ec2.NewDescribeNetworkInterfacesPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeNetworkInterfacesOutput) {
		for _, i := range page.NetworkInterfaces {
			if !isServiceInterface(i) && l.owns(i.OwnerId) {
				values := attributes{"subnet_id": i.SubnetId, "description": i.Description, "private_ip": i.PrivateIpAddress}
				l.addEC2(i.NetworkInterfaceId, i.TagSet, values).IsDefault = i.Attachment != nil && aws.ToBool(i.Attachment.DeleteOnTermination)
			}
		}
	})
}

func allAddresses(ctx context.Context, l *listing) error {
	out, err := awsclient.EC2(l.session).DescribeAddresses(ctx, &ec2.DescribeAddressesInput{})
	if err != nil {
		return err
	}
	for _, a := range out.Addresses {
		if a.ServiceManaged == "" {
			values := attributes{"allocation_id": a.AllocationId, "public_ip": a.PublicIp, "instance": a.InstanceId}
			l.addEC2(a.AllocationId, a.Tags, values)
		}
	}
	return nil
}

func allLaunchTemplates(ctx context.Context, l *listing) error {
	in := &ec2.DescribeLaunchTemplatesInput{MaxResults: l.pageSize(200)}
	p := ec2.NewDescribeLaunchTemplatesPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeLaunchTemplatesOutput) {
		for _, t := range page.LaunchTemplates {
			l.addEC2(t.LaunchTemplateId, t.Tags, attributes{"name": t.LaunchTemplateName})
		}
	})
}

func allKeyPairs(ctx context.Context, l *listing) error {
	out, err := awsclient.EC2(l.session).DescribeKeyPairs(ctx, &ec2.DescribeKeyPairsInput{})
	if err != nil {
		return err
	}
	for _, pair := range out.KeyPairs {
		l.addEC2(pair.KeyName, pair.Tags, attributes{"key_name": pair.KeyName})
	}
	return nil
}

func allPrefixLists(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeManagedPrefixListsPaginator(awsclient.EC2(l.session), &ec2.DescribeManagedPrefixListsInput{})
	return eachPage(ctx, p, func(page *ec2.DescribeManagedPrefixListsOutput) {
		for _, list := range page.PrefixLists {
			if l.owns(list.OwnerId) && !strings.HasPrefix(string(list.State), "delete-") {
				l.addEC2(list.PrefixListId, list.Tags, attributes{"name": list.PrefixListName})
			}
		}
	})
}

func allCustomerGateways(ctx context.Context, l *listing) error {
	out, err := awsclient.EC2(l.session).DescribeCustomerGateways(ctx, &ec2.DescribeCustomerGatewaysInput{})
	if err != nil {
		return err
	}
	for _, g := range out.CustomerGateways {
		if !ended(aws.ToString(g.State)) {
			l.addEC2(g.CustomerGatewayId, g.Tags, attributes{"ip_address": g.IpAddress, "device_name": g.DeviceName})
		}
	}
	return nil
}

func allVPNGateways(ctx context.Context, l *listing) error {
	out, err := awsclient.EC2(l.session).DescribeVpnGateways(ctx, &ec2.DescribeVpnGatewaysInput{})
	if err != nil {
		return err
	}
	for _, g := range out.VpnGateways {
		values := attributes{"vpc_id": nil}
		for _, a := range g.VpcAttachments {
			if a.State == ec2types.AttachmentStatusAttached {
				values["vpc_id"] = a.VpcId
			}
		}
		if !ended(g.State) {
			l.addEC2(g.VpnGatewayId, g.Tags, values)
		}
	}
	return nil
}

func allPeerings(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeVpcPeeringConnectionsPaginator(awsclient.EC2(l.session), &ec2.DescribeVpcPeeringConnectionsInput{})
	over := []ec2types.VpcPeeringConnectionStateReasonCode{"deleted", "deleting", "expired", "failed", "rejected"}
	return eachPage(ctx, p, func(page *ec2.DescribeVpcPeeringConnectionsOutput) {
		for _, c := range page.VpcPeeringConnections {
			from, to := c.RequesterVpcInfo, c.AccepterVpcInfo
			if from != nil && to != nil && l.owns(from.OwnerId) && (c.Status == nil || !slices.Contains(over, c.Status.Code)) {
				l.addEC2(c.VpcPeeringConnectionId, c.Tags, attributes{"vpc_id": from.VpcId, "peer_vpc_id": to.VpcId})
			}
		}
	})
}

func allTransitGateways(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeTransitGatewaysPaginator(awsclient.EC2(l.session), &ec2.DescribeTransitGatewaysInput{})
	return eachPage(ctx, p, func(page *ec2.DescribeTransitGatewaysOutput) {
		for _, g := range page.TransitGateways {
			if !ended(g.State) && l.owns(g.OwnerId) {
				l.addEC2(g.TransitGatewayId, g.Tags, attributes{"description": g.Description})
			}
		}
	})
}

func allTransitRouteTables(ctx context.Context, l *listing) error {
	in := &ec2.DescribeTransitGatewayRouteTablesInput{Filters: l.filters(nil)}
	p := ec2.NewDescribeTransitGatewayRouteTablesPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeTransitGatewayRouteTablesOutput) {
		for _, t := range page.TransitGatewayRouteTables {
			if !ended(t.State) {
				item := l.addEC2(t.TransitGatewayRouteTableId, t.Tags, attributes{"transit_gateway_id": t.TransitGatewayId})
				item.IsDefault = aws.ToBool(t.DefaultAssociationRouteTable) || aws.ToBool(t.DefaultPropagationRouteTable)
			}
		}
	})
}

func allTransitAttachments(ctx context.Context, l *listing) error {
	in := &ec2.DescribeTransitGatewayVpcAttachmentsInput{}
	p := ec2.NewDescribeTransitGatewayVpcAttachmentsPaginator(awsclient.EC2(l.session), in)
	return eachPage(ctx, p, func(page *ec2.DescribeTransitGatewayVpcAttachmentsOutput) {
		for _, a := range page.TransitGatewayVpcAttachments {
			if !ended(a.State) && a.State != "failed" && a.State != "rejected" && l.owns(a.VpcOwnerId) {
				l.addEC2(a.TransitGatewayAttachmentId, a.Tags, attributes{"transit_gateway_id": a.TransitGatewayId, "vpc_id": a.VpcId})
			}
		}
	})
}

func allVPNConnections(ctx context.Context, l *listing) error {
	out, err := awsclient.EC2(l.session).DescribeVpnConnections(ctx, &ec2.DescribeVpnConnectionsInput{})
	if err != nil {
		return err
	}
	for _, c := range out.VpnConnections {
		if !ended(c.State) {
			l.addEC2(c.VpnConnectionId, c.Tags, attributes{"customer_gateway_id": c.CustomerGatewayId})
		}
	}
	return nil
}

func allCapacityReservations(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeCapacityReservationsPaginator(awsclient.EC2(l.session), &ec2.DescribeCapacityReservationsInput{})
	over := []ec2types.CapacityReservationState{"cancelled", "expired", "failed"} //nolint:misspell // EC2's spelling
	return eachPage(ctx, p, func(page *ec2.DescribeCapacityReservationsOutput) {
		for _, r := range page.CapacityReservations {
			if !slices.Contains(over, r.State) && l.owns(r.OwnerId) {
				l.addEC2(r.CapacityReservationId, r.Tags, attributes{"availability_zone": r.AvailabilityZone, "instance_type": r.InstanceType})
			}
		}
	})
}

func allSpotRequests(ctx context.Context, l *listing) error {
	p := ec2.NewDescribeSpotInstanceRequestsPaginator(awsclient.EC2(l.session), &ec2.DescribeSpotInstanceRequestsInput{})
	over := []ec2types.SpotInstanceState{"cancelled", "closed", "failed"} //nolint:misspell // EC2's spelling
	return eachPage(ctx, p, func(page *ec2.DescribeSpotInstanceRequestsOutput) {
		for _, r := range page.SpotInstanceRequests {
			if !slices.Contains(over, r.State) {
				l.addEC2(r.SpotInstanceRequestId, r.Tags, attributes{"spot_instance_id": r.InstanceId})
			}
		}
	})
}

func allAccessExclusions(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &ec2.DescribeVpcBlockPublicAccessExclusionsInput{MaxResults: aws.Int32(1000), NextToken: token}
		page, err := awsclient.EC2(l.session).DescribeVpcBlockPublicAccessExclusions(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, e := range page.VpcBlockPublicAccessExclusions {
			if !strings.HasPrefix(string(e.State), "delete-") {
				l.addEC2(e.ExclusionId, e.Tags, attributes{"resource_arn": e.ResourceArn})
			}
		}
		return page.NextToken, nil
	})
}
