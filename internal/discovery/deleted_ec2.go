package discovery

import (
	"context"
	"iter"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
)

// The checks of the resources that an estate has many of.
var (
	addressDeleted = absentFrom(awslist.Addresses, "allocation-id", func(r ec2types.Address) *string { return r.AllocationId })
	gatewayDeleted = absentFrom(awslist.InternetGateways, "internet-gateway-id",
		func(r ec2types.InternetGateway) *string { return r.InternetGatewayId })
	groupDeleted     = absentFrom(awslist.SecurityGroups, "group-id", func(r ec2types.SecurityGroup) *string { return r.GroupId })
	groupRuleDeleted = absentFrom(awslist.SecurityGroupRules, "security-group-rule-id",
		func(r ec2types.SecurityGroupRule) *string { return r.SecurityGroupRuleId })
	routeTableDeleted = absentFrom(awslist.RouteTables, "route-table-id", func(r ec2types.RouteTable) *string { return r.RouteTableId })
	subnetDeleted     = absentFrom(awslist.Subnets, "subnet-id", func(r ec2types.Subnet) *string { return r.SubnetId })
	vpcDeleted        = absentFrom(awslist.VPCs, "vpc-id", func(r ec2types.Vpc) *string { return r.VpcId })
)

// absentFrom returns a check that lists the region once, and asks again, with the filter, only for a resource that the listing
// lacks. Without permission for the call, a resource counts as existing.
func absentFrom[T any](
	list func(context.Context, *awsclient.Session, []string, ...ec2types.Filter) iter.Seq2[T, error], filter string, idOf func(T) *string,
) deletionCheck {
	return func(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
		existing := func(by ...ec2types.Filter) (map[string]bool, error) { // nil if the call is denied
			found := map[string]bool{}
			err := awsclient.Each(list(ctx, s, nil, by...), func(r T) { found[aws.ToString(idOf(r))] = true })
			if awsclient.IsDenied(err) {
				return nil, nil
			}
			return found, err
		}
		id := lastPart(a.Resource)
		found, err := awsclient.Memo(s, "every "+filter, func() (map[string]bool, error) { return existing() })
		if err == nil && found != nil && !found[id] {
			found, err = existing(where(filter, id)...)
		}
		return err == nil && found != nil && !found[id], err
	}
}

func instanceDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	exists := awsclient.EC2Filter("instance-state-name", "pending", "running", "stopping", "stopped")
	_, found, err := awsclient.First(awslist.Reservations(ctx, s, awsclient.EC2Filter("instance-id", lastPart(a.Resource)), exists))
	return err == nil && !found, err
}

// ended reports whether a state is that of a deleted resource, which EC2 keeps showing for a while.
func ended[S ~string](state S) bool { return state == "deleted" || state == "deleting" }

// isOver is ended for the types that can also fail for good. EC2 removes such a resource by itself, after an hour or more.
func isOver[S ~string](state S) bool {
	lower := strings.ToLower(string(state))
	return ended(lower) || lower == "failed" || lower == "expired"
}

func natGatewayDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	in := &ec2.DescribeNatGatewaysInput{Filter: where("nat-gateway-id", lastPart(a.Resource))}
	out, err := awsclient.EC2(s).DescribeNatGateways(ctx, in)
	return err == nil && (len(out.NatGateways) == 0 || isOver(out.NatGateways[0].State)), err
}

// endpointDeleted counts an endpoint as existing without permission for the call. The service's owner can still accept a rejected one.
func endpointDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	in := &ec2.DescribeVpcEndpointsInput{Filters: where("vpc-endpoint-id", lastPart(a.Resource))}
	out, err := awsclient.EC2(s).DescribeVpcEndpoints(ctx, in)
	if awsclient.IsDenied(err) {
		return false, nil
	}
	return err == nil && (len(out.VpcEndpoints) == 0 || isOver(out.VpcEndpoints[0].State)), err
}

func volumeDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	out, err := awsclient.EC2(s).DescribeVolumes(ctx, &ec2.DescribeVolumesInput{Filters: where("volume-id", lastPart(a.Resource))})
	return err == nil && (len(out.Volumes) == 0 || ended(out.Volumes[0].State)), err
}

func customerGatewayDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	in := &ec2.DescribeCustomerGatewaysInput{Filters: where("customer-gateway-id", lastPart(a.Resource))}
	out, err := awsclient.EC2(s).DescribeCustomerGateways(ctx, in)
	return err == nil && (len(out.CustomerGateways) == 0 || ended(aws.ToString(out.CustomerGateways[0].State))), err
}

func peeringDeleted(ctx context.Context, s *awsclient.Session, a arn.ARN) (bool, error) {
	in := &ec2.DescribeVpcPeeringConnectionsInput{VpcPeeringConnectionIds: []string{lastPart(a.Resource)}}
	out, err := awsclient.EC2(s).DescribeVpcPeeringConnections(ctx, in)
	if awsclient.HasCode(err, "InvalidVpcPeeringConnectionID.NotFound") {
		return true, nil
	}
	exists := func(p ec2types.VpcPeeringConnection) bool {
		return p.Status == nil || !isOver(p.Status.Code) && p.Status.Code != ec2types.VpcPeeringConnectionStateReasonCodeRejected
	}
	return err == nil && !slices.ContainsFunc(out.VpcPeeringConnections, exists), err
}
