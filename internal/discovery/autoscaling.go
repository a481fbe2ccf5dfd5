package discovery

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"
	autoscalingtypes "github.com/aws/aws-sdk-go-v2/service/autoscaling/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// groupTags lists the estates' Auto Scaling groups, which the tagging API omits.
func (a *Account) groupTags(ctx context.Context, s *awsclient.Session) (tagsByName, error) {
	const filterValues, pageSize = 5, 100 // the API's limits
	out := tagsByName{}
	for estates := range slices.Chunk(a.estates, filterValues) {
		p := autoscaling.NewDescribeAutoScalingGroupsPaginator(autoscalingAPI(s), &autoscaling.DescribeAutoScalingGroupsInput{
			Filters:    []autoscalingtypes.Filter{{Name: aws.String("tag:" + markers.EstateKey), Values: estates}},
			MaxRecords: aws.Int32(pageSize),
		})
		err := eachPage(ctx, p, func(page *autoscaling.DescribeAutoScalingGroupsOutput) {
			for _, group := range page.AutoScalingGroups {
				if aws.ToString(group.Status) == "" { // only a group that is being deleted has a status
					out[aws.ToString(group.AutoScalingGroupARN)] = awsclient.TagMap(group.Tags)
				}
			}
		})
		if err != nil {
			return nil, fmt.Errorf("listing Auto Scaling groups in %s: %w", s.Region, err)
		}
	}
	return out, nil
}

func trafficSources(ctx context.Context, q *query) error {
	group := q.value("autoscaling_group_name")
	p := autoscaling.NewDescribeTrafficSourcesPaginator(autoscalingAPI(q.session),
		&autoscaling.DescribeTrafficSourcesInput{AutoScalingGroupName: &group})
	err := eachPage(ctx, p, func(page *autoscaling.DescribeTrafficSourcesOutput) {
		for _, source := range page.TrafficSources {
			if state := aws.ToString(source.State); state != "Removing" && state != "Removed" {
				q.add(group + "," + aws.ToString(source.Type) + "," + aws.ToString(source.Identifier))
			}
		}
	})
	if awsclient.HasCode(err, "ValidationError") && strings.Contains(awsclient.Message(err), "not found") {
		return nil
	}
	return err
}
