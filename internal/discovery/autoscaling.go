package discovery

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/autoscaling"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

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
