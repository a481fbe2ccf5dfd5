package ec2

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"net/netip"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/ec2"
	ec2types "github.com/aws/aws-sdk-go-v2/service/ec2/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// This file finds what blocks a create or a delete. EC2 only reports that something does.

// obstructedError is an error of EC2 with a function that finds its cause.
type obstructedError struct {
	error
	find func(context.Context) []engine.Obstacle
}

var _ engine.Obstructed = obstructedError{}

func (e obstructedError) Unwrap() error { return e.error }

// Obstacles implements engine.Obstructed.
func (e obstructedError) Obstacles(ctx context.Context) []engine.Obstacle { return e.find(ctx) }

// obstructed attaches to an error the function that finds its cause.
func obstructed(err error, find func(context.Context) []engine.Obstacle) error {
	if err == nil || errors.Is(err, engine.ErrNotFound) {
		return err
	}
	return obstructedError{err, find}
}

// obstacles describes the items of a listing up to its first error. An obstacle without an ID is dropped.
func obstacles[T any](found iter.Seq2[T, error], describe func(T) engine.Obstacle) []engine.Obstacle {
	var out []engine.Obstacle
	_ = awsclient.Each(found, func(item T) { // a failed listing only makes the original error less detailed
		if o := describe(item); o.ID != "" {
			out = append(out, o)
		}
	})
	return out
}

func obstacle(kind string, id *string, note string, tags []ec2types.Tag) engine.Obstacle {
	return engine.Obstacle{Kind: kind, ID: aws.ToString(id), Note: note, Tags: awsclient.TagMap(tags)}
}

// inVPC lists what must be deleted before the VPC. EC2 deletes the default security group, route table and ACL itself.
func inVPC(ctx context.Context, s *awsclient.Session, vpc string) []engine.Obstacle {
	by := awsclient.EC2Filter("vpc-id", vpc)
	return slices.Concat(
		obstacles(awslist.Subnets(ctx, s, nil, by), func(n ec2types.Subnet) engine.Obstacle {
			return obstacle("subnet", n.SubnetId, aws.ToString(n.CidrBlock), n.Tags)
		}),
		obstacles(awslist.InternetGateways(ctx, s, nil, awsclient.EC2Filter("attachment.vpc-id", vpc)), func(g ec2types.InternetGateway) engine.Obstacle {
			return obstacle("internet gateway", g.InternetGatewayId, "", g.Tags)
		}),
		obstacles(awslist.SecurityGroups(ctx, s, nil, by), groupObstacle),
		obstacles(awslist.RouteTables(ctx, s, nil, by), func(t ec2types.RouteTable) engine.Obstacle {
			if isMain(t) {
				return engine.Obstacle{}
			}
			return obstacle("route table", t.RouteTableId, "", t.Tags)
		}),
		obstacles(acls(ctx, s, by), func(a ec2types.NetworkAcl) engine.Obstacle {
			if aws.ToBool(a.IsDefault) {
				return engine.Obstacle{}
			}
			return obstacle("network ACL", a.NetworkAclId, "", a.Tags)
		}),
	)
}

func groupObstacle(g ec2types.SecurityGroup) engine.Obstacle {
	if isDefault(g) {
		return engine.Obstacle{}
	}
	return obstacle("security group", g.GroupId, aws.ToString(g.GroupName), g.Tags)
}

// usingGroup lists the interfaces that have the group, and the groups whose rules name it.
func usingGroup(ctx context.Context, s *awsclient.Session, id string) []engine.Obstacle {
	return append(interfaces(ctx, s, awsclient.EC2Filter("group-id", id)), obstacles(referring(ctx, s, id), groupObstacle)...)
}

// withPublicAddress lists the interfaces that prevent detaching a gateway. Their resources do not refer to the gateway, so
// one run may delete both concurrently, and all of them are waited for.
func withPublicAddress(ctx context.Context, s *awsclient.Session, vpc string) []engine.Obstacle {
	found := interfaces(ctx, s, awsclient.EC2Filter("vpc-id", vpc), awsclient.EC2Filter("association.public-ip", "*"))
	for i := range found {
		found[i].Transient = true
	}
	return found
}

// interfaces lists network interfaces, and the instances that some belong to.
func interfaces(ctx context.Context, s *awsclient.Session, by ...ec2types.Filter) []engine.Obstacle {
	var ids []string
	found := obstacles(networkInterfaces(ctx, s, by...), func(n ec2types.NetworkInterface) engine.Obstacle {
		o := obstacle("network interface", n.NetworkInterfaceId, fmt.Sprintf("%s, %s", cmp.Or(aws.ToString(n.Description), string(n.InterfaceType)), n.Status), n.TagSet)
		// An interface disappears by itself if it belongs to an instance or an AWS service. Lambda deletes its own up to
		// 45 minutes after the function.
		o.Transient = aws.ToBool(n.RequesterManaged) || strings.HasPrefix(aws.ToString(n.Description), "AWS Lambda VPC ENI")
		if n.Attachment != nil && n.Attachment.InstanceId != nil {
			ids, o.Transient = append(ids, *n.Attachment.InstanceId), true
		}
		return o
	})
	using, _ := instances(ctx, s, ids)
	for _, i := range using {
		state, ended := stateOf(i)
		o := obstacle("instance", i.InstanceId, state, i.Tags)
		o.Transient = ended
		found = append(found, o)
	}
	return found
}

func networkInterfaces(ctx context.Context, s *awsclient.Session, by ...ec2types.Filter) iter.Seq2[ec2types.NetworkInterface, error] {
	p := ec2.NewDescribeNetworkInterfacesPaginator(awsclient.EC2(s), &ec2.DescribeNetworkInterfacesInput{Filters: by})
	return awsclient.Pages(ctx, p, func(o *ec2.DescribeNetworkInterfacesOutput) []ec2types.NetworkInterface {
		return o.NetworkInterfaces
	})
}

// overlapping lists the other subnets of a VPC that have a part of one of the ranges.
func overlapping(ctx context.Context, s *awsclient.Session, vpc, self string, ranges ...string) []engine.Obstacle {
	return obstacles(awslist.Subnets(ctx, s, nil, awsclient.EC2Filter("vpc-id", vpc)), func(n ec2types.Subnet) engine.Obstacle {
		theirs := []string{aws.ToString(n.CidrBlock)}
		for _, b := range n.Ipv6CidrBlockAssociationSet {
			theirs = append(theirs, aws.ToString(b.Ipv6CidrBlock))
		}
		for _, block := range theirs {
			if aws.ToString(n.SubnetId) != self && slices.ContainsFunc(ranges, func(r string) bool { return overlap(r, block) }) {
				return obstacle("subnet", n.SubnetId, block, n.Tags)
			}
		}
		return engine.Obstacle{}
	})
}

func overlap(a, b string) bool {
	x, err := netip.ParsePrefix(a)
	y, other := netip.ParsePrefix(b)
	return err == nil && other == nil && x.Overlaps(y)
}

// Instances returns those of the instances that EC2 lists in the session's region, each with the reason why it has ended,
// or "" if it has not.
func Instances(ctx context.Context, s *awsclient.Session, ids []string) (map[string]string, error) {
	found, err := instances(ctx, s, ids)
	reasons := map[string]string{}
	for _, i := range found {
		why := ""
		if state, over := stateOf(i); over {
			why = "the instance is " + state
		}
		reasons[aws.ToString(i.InstanceId)] = why
	}
	return reasons, err
}

// instances finds instances by id. It uses a filter, because one unknown ID would fail a call with IDs.
func instances(ctx context.Context, s *awsclient.Session, ids []string) (found []ec2types.Instance, err error) {
	if len(ids) == 0 {
		return nil, nil
	}
	list := func(by ...ec2types.Filter) iter.Seq2[ec2types.Reservation, error] {
		return awslist.Reservations(ctx, s, by...)
	}
	err = awsclient.Each(awsclient.EC2Filtered(list, awsclient.EC2Filter("instance-id", ids...)), func(r ec2types.Reservation) {
		found = append(found, r.Instances...)
	})
	return found, err
}

// stateOf returns the state of an instance, and whether it is terminated or shutting down. EC2 then lists it, with its
// tags, for about another hour.
func stateOf(i ec2types.Instance) (name string, ended bool) {
	state := cmp.Or(i.State, &ec2types.InstanceState{}).Name
	return string(state), state == ec2types.InstanceStateNameTerminated || state == ec2types.InstanceStateNameShuttingDown
}
