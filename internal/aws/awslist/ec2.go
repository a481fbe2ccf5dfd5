package awslist

import (
	"context"
	"iter"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	"github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// VPCs lists the VPCs that match the filters, and have one of the IDs if any are given.
func VPCs(ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter) iter.Seq2[types.Vpc, error] {
	in := &ec2.DescribeVpcsInput{VpcIds: ids, Filters: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeVpcsPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeVpcsOutput) []types.Vpc { return o.Vpcs })
}

// Subnets lists the subnets that match the filters, and have one of the IDs if any are given.
func Subnets(ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter) iter.Seq2[types.Subnet, error] {
	in := &ec2.DescribeSubnetsInput{SubnetIds: ids, Filters: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeSubnetsPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeSubnetsOutput) []types.Subnet { return o.Subnets })
}

// SecurityGroups lists the security groups that match the filters, and have one of the IDs if any are given.
func SecurityGroups(
	ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter,
) iter.Seq2[types.SecurityGroup, error] {
	in := &ec2.DescribeSecurityGroupsInput{GroupIds: ids, Filters: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeSecurityGroupsPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeSecurityGroupsOutput) []types.SecurityGroup { return o.SecurityGroups })
}

// InternetGateways lists the internet gateways that match the filters, and have one of the IDs if any are given.
func InternetGateways(
	ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter,
) iter.Seq2[types.InternetGateway, error] {
	in := &ec2.DescribeInternetGatewaysInput{InternetGatewayIds: ids, Filters: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeInternetGatewaysPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeInternetGatewaysOutput) []types.InternetGateway { return o.InternetGateways })
}

// RouteTables lists the route tables that match the filters, and have one of the IDs if any are given.
func RouteTables(ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter) iter.Seq2[types.RouteTable, error] {
	in := &ec2.DescribeRouteTablesInput{RouteTableIds: ids, Filters: by}
	if ec2PageSize(ids, by) != nil {
		in.MaxResults = aws.Int32(100) // the largest page of this call
	}
	p := ec2.NewDescribeRouteTablesPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeRouteTablesOutput) []types.RouteTable { return o.RouteTables })
}

// SecurityGroupRules lists the rules of both directions that match the filters, and have one of the IDs if any are given.
func SecurityGroupRules(
	ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter,
) iter.Seq2[types.SecurityGroupRule, error] {
	in := &ec2.DescribeSecurityGroupRulesInput{SecurityGroupRuleIds: ids, Filters: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeSecurityGroupRulesPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeSecurityGroupRulesOutput) []types.SecurityGroupRule { return o.SecurityGroupRules })
}

// NATGateways lists the NAT gateways that match the filters, and have one of the IDs if any are given. EC2 lists a
// deleted gateway for about an hour.
func NATGateways(ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter) iter.Seq2[types.NatGateway, error] {
	in := &ec2.DescribeNatGatewaysInput{NatGatewayIds: ids, Filter: by, MaxResults: ec2PageSize(ids, by)}
	p := ec2.NewDescribeNatGatewaysPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeNatGatewaysOutput) []types.NatGateway { return o.NatGateways })
}

// Addresses lists the Elastic IP addresses that match the filters, and have one of the IDs if any are given. It makes one call:
// DescribeAddresses has no pages.
func Addresses(ctx context.Context, s *awsclient.Session, ids []string, by ...types.Filter) iter.Seq2[types.Address, error] {
	return func(yield func(types.Address, error) bool) {
		out, err := awsclient.EC2(s).DescribeAddresses(ctx, &ec2.DescribeAddressesInput{AllocationIds: ids, Filters: by})
		if err != nil {
			yield(types.Address{}, err)
			return
		}
		for _, a := range out.Addresses {
			if !yield(a, nil) {
				return
			}
		}
	}
}

// Reservations lists the reservations of the instances that match the filters.
func Reservations(ctx context.Context, s *awsclient.Session, by ...types.Filter) iter.Seq2[types.Reservation, error] {
	in := &ec2.DescribeInstancesInput{Filters: by}
	p := ec2.NewDescribeInstancesPaginator(awsclient.EC2(s), in)
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeInstancesOutput) []types.Reservation { return o.Reservations })
}

// ec2PageSize returns MaxResults for a listing of an estate or an account, which may time out without pages. Narrower
// calls get none: EC2 rejects it with IDs, and may respond to a filter with many empty pages.
func ec2PageSize(ids []string, by []types.Filter) *int32 {
	if IsNarrow(ids, by) {
		return nil
	}
	return aws.Int32(1000)
}

// IsNarrow reports whether a call of EC2 selects less than whole estates.
func IsNarrow(ids []string, by []types.Filter) bool {
	return len(ids) > 0 || slices.ContainsFunc(by, func(f types.Filter) bool { return aws.ToString(f.Name) != "tag:"+markers.EstateKey })
}
