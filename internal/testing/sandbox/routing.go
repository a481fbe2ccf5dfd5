package sandbox

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"
)

func (c *Clients) routeTables(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeRouteTables(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, table := range out.RouteTables {
		all = append(all, ec2Resource(table.RouteTableId, table.Tags, func(ctx context.Context) error { return c.deleteRouteTable(ctx, table) }))
	}
	return all, nil
}

func (c *Clients) deleteRouteTable(ctx context.Context, table types.RouteTable) error {
	for _, a := range table.Associations {
		if err := c.disassociation(a)(ctx); err != nil && !isNotFound(err) {
			return err
		}
	}
	_, err := c.EC2.DeleteRouteTable(ctx, &ec2.DeleteRouteTableInput{RouteTableId: table.RouteTableId})
	return err
}

func (c *Clients) disassociation(a types.RouteTableAssociation) func(context.Context) error {
	return deletion(c.EC2.DisassociateRouteTable, &ec2.DisassociateRouteTableInput{AssociationId: a.RouteTableAssociationId})
}

// routes returns those of a table that are not local.
func (c *Clients) routes(ctx context.Context, table string) (all []Resource, _ error) {
	out, err := c.EC2.DescribeRouteTables(ctx, &ec2.DescribeRouteTablesInput{RouteTableIds: []string{table}})
	if err != nil || len(out.RouteTables) == 0 {
		return nil, err
	}
	for _, r := range out.RouteTables[0].Routes {
		remove := deletion(c.EC2.DeleteRoute, &ec2.DeleteRouteInput{
			RouteTableId: &table, DestinationCidrBlock: r.DestinationCidrBlock, DestinationIpv6CidrBlock: r.DestinationIpv6CidrBlock,
			DestinationPrefixListId: r.DestinationPrefixListId,
		})
		if destination := cmp.Or(r.DestinationCidrBlock, r.DestinationIpv6CidrBlock, r.DestinationPrefixListId); aws.ToString(r.GatewayId) != "local" {
			all = append(all, Resource{ID: table + "_" + aws.ToString(destination), remove: remove})
		}
	}
	return all, nil
}

func (c *Clients) associations(ctx context.Context, subnet string) (all []Resource, _ error) {
	by := []types.Filter{{Name: aws.String("association.subnet-id"), Values: []string{subnet}}}
	out, err := c.EC2.DescribeRouteTables(ctx, &ec2.DescribeRouteTablesInput{Filters: by})
	if err != nil {
		return nil, err
	}
	for _, table := range out.RouteTables {
		for _, a := range table.Associations {
			if aws.ToString(a.SubnetId) == subnet {
				all = append(all, Resource{ID: subnet, remove: c.disassociation(a)})
			}
		}
	}
	return all, nil
}

// deleteSubnet ends the association first. The emulator would keep it, and then refuse to delete the route table.
func (c *Clients) deleteSubnet(ctx context.Context, id string) error {
	associations, err := c.associations(ctx, id)
	for _, a := range associations {
		err = cmp.Or(err, a.Delete(ctx))
	}
	if err == nil {
		_, err = c.EC2.DeleteSubnet(ctx, &ec2.DeleteSubnetInput{SubnetId: &id})
	}
	return err
}

// natGateways leaves out the deleted ones, which EC2 lists for about an hour.
func (c *Clients) natGateways(ctx context.Context) (all []Resource, _ error) {
	out, err := c.EC2.DescribeNatGateways(ctx, nil)
	if err != nil {
		return nil, err
	}
	for _, g := range out.NatGateways {
		if !slices.Contains([]types.NatGatewayState{types.NatGatewayStateDeleted, types.NatGatewayStateFailed}, g.State) {
			all = append(all, ec2Resource(g.NatGatewayId, g.Tags, func(ctx context.Context) error { return c.deleteNATGateway(ctx, *g.NatGatewayId) }))
		}
	}
	return all, nil
}

// deleteNATGateway waits until the gateway has released its address and its subnet.
func (c *Clients) deleteNATGateway(ctx context.Context, id string) error {
	if _, err := c.EC2.DeleteNatGateway(ctx, &ec2.DeleteNatGatewayInput{NatGatewayId: &id}); err != nil {
		return err
	}
	return ec2.NewNatGatewayDeletedWaiter(c.EC2).Wait(ctx, &ec2.DescribeNatGatewaysInput{NatGatewayIds: []string{id}}, 10*time.Minute)
}
