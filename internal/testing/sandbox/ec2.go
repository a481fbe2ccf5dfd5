package sandbox

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"
)

// Without MaxResults, EC2 returns each of these listings as one page.

func ec2Resource(id *string, tags []types.Tag, remove func(context.Context) error) Resource {
	return Resource{ID: *id, Tags: TagMap(tags, func(t types.Tag) (_, _ *string) { return t.Key, t.Value }), remove: remove}
}

func (c *Clients) vpcs(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeVpcs(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, vpc := range out.Vpcs {
		remove := deletion(c.EC2.DeleteVpc, &ec2.DeleteVpcInput{VpcId: vpc.VpcId})
		all = append(all, ec2Resource(vpc.VpcId, vpc.Tags, remove))
	}
	return all, nil
}

func (c *Clients) subnets(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeSubnets(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, subnet := range out.Subnets {
		remove := func(ctx context.Context) error { return c.deleteSubnet(ctx, *subnet.SubnetId) }
		all = append(all, ec2Resource(subnet.SubnetId, subnet.Tags, remove))
	}
	return all, nil
}

func (c *Clients) securityGroups(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeSecurityGroups(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, group := range out.SecurityGroups {
		remove := deletion(c.EC2.DeleteSecurityGroup, &ec2.DeleteSecurityGroupInput{GroupId: group.GroupId})
		all = append(all, ec2Resource(group.GroupId, group.Tags, remove))
	}
	return all, nil
}

func (c *Clients) addresses(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeAddresses(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, address := range out.Addresses {
		remove := deletion(c.EC2.ReleaseAddress, &ec2.ReleaseAddressInput{AllocationId: address.AllocationId})
		all = append(all, ec2Resource(address.AllocationId, address.Tags, remove))
	}
	return all, nil
}

func (c *Clients) gateways(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeInternetGateways(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, gateway := range out.InternetGateways {
		remove := func(ctx context.Context) error { return c.deleteGateway(ctx, gateway) }
		all = append(all, ec2Resource(gateway.InternetGatewayId, gateway.Tags, remove))
	}
	return all, nil
}

func (c *Clients) deleteGateway(ctx context.Context, gateway types.InternetGateway) error {
	id := gateway.InternetGatewayId
	for _, attachment := range gateway.Attachments {
		_, err := c.EC2.DetachInternetGateway(ctx, &ec2.DetachInternetGatewayInput{InternetGatewayId: id, VpcId: attachment.VpcId})
		if err != nil {
			return err
		}
	}
	_, err := c.EC2.DeleteInternetGateway(ctx, &ec2.DeleteInternetGatewayInput{InternetGatewayId: id})
	return err
}

// rules lists the egress rules or the ingress rules of all security groups.
func rules(egress bool) lister {
	return func(c *Clients, ctx context.Context) (all []Resource, _ error) {
		out, err := c.EC2.DescribeSecurityGroupRules(ctx, nil)
		if err != nil {
			return nil, err
		}
		for _, rule := range out.SecurityGroupRules {
			ids := []string{*rule.SecurityGroupRuleId}
			remove := deletion(c.EC2.RevokeSecurityGroupIngress, &ec2.RevokeSecurityGroupIngressInput{GroupId: rule.GroupId, SecurityGroupRuleIds: ids})
			if egress {
				remove = deletion(c.EC2.RevokeSecurityGroupEgress, &ec2.RevokeSecurityGroupEgressInput{GroupId: rule.GroupId, SecurityGroupRuleIds: ids})
			}
			if *rule.IsEgress == egress {
				all = append(all, ec2Resource(rule.SecurityGroupRuleId, rule.Tags, remove))
			}
		}
		return all, nil
	}
}
