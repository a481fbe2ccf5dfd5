package tagging

import (
	"context"
	"fmt"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"
	astypes "github.com/aws/aws-sdk-go-v2/service/autoscaling/types"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file covers what a region's tagging API omits.

// Principals returns the tags of all IAM roles and users by ARN: IAM has no filter for tags. With an error it returns a
// partial result.
func Principals(ctx context.Context, s *awsclient.Session) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	all := awslist.Principals(ctx, s, iamtypes.EntityTypeRole, iamtypes.EntityTypeUser)
	err := awsclient.Each(all, func(p awslist.Principal) {
		countListed(ctx, 1)
		if p.Role != nil {
			out[aws.ToString(p.Role.Arn)] = awsclient.TagMap(p.Role.Tags)
		} else {
			out[aws.ToString(p.User.Arn)] = awsclient.TagMap(p.User.Tags)
		}
	})
	if err != nil {
		return out, fmt.Errorf("listing IAM's roles and users: %w", err)
	}
	return out, nil
}

// ScalingGroups returns the tags of the region's Auto Scaling groups by ARN, except those that are being deleted. If
// estates are given, only their groups are listed. With an error it returns a partial result.
func ScalingGroups(ctx context.Context, s *awsclient.Session, estates ...string) (map[string]map[string]string, error) {
	const valuesPerFilter, pageSize = 5, 100 // the API's limits
	var requests []*autoscaling.DescribeAutoScalingGroupsInput
	if len(estates) == 0 {
		requests = append(requests, &autoscaling.DescribeAutoScalingGroupsInput{})
	}
	for some := range slices.Chunk(estates, valuesPerFilter) {
		requests = append(requests, &autoscaling.DescribeAutoScalingGroupsInput{
			Filters:    []astypes.Filter{{Name: aws.String("tag:" + markers.EstateKey), Values: some}},
			MaxRecords: aws.Int32(pageSize),
		})
	}
	out := map[string]map[string]string{}
	groupsOf := func(o *autoscaling.DescribeAutoScalingGroupsOutput) []astypes.AutoScalingGroup {
		return o.AutoScalingGroups
	}
	for _, in := range requests {
		for g, err := range awsclient.Pages(ctx, autoscaling.NewDescribeAutoScalingGroupsPaginator(scalingClient(s), in), groupsOf) {
			if err != nil {
				return out, fmt.Errorf("listing Auto Scaling groups in %s: %w", s.Region, err)
			}
			if aws.ToString(g.Status) == "" { // only a group that is being deleted has a status
				out[aws.ToString(g.AutoScalingGroupARN)] = awsclient.TagMap(g.Tags)
			}
		}
	}
	return out, nil
}
