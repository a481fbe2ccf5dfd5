package sandbox

import (
	"context"
	"time"

	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"
)

func (c *Clients) logGroups(ctx context.Context) (all []Resource, _ error) {
	groups, err := collect(ctx, cloudwatchlogs.NewDescribeLogGroupsPaginator(c.Logs, nil),
		func(page *cloudwatchlogs.DescribeLogGroupsOutput) []types.LogGroup { return page.LogGroups })
	for _, group := range groups {
		out, err := c.Logs.ListTagsForResource(ctx, &cloudwatchlogs.ListTagsForResourceInput{ResourceArn: group.LogGroupArn})
		if isNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		remove := deletion(c.Logs.DeleteLogGroup, &cloudwatchlogs.DeleteLogGroupInput{LogGroupName: group.LogGroupName})
		all = append(all, Resource{ID: *group.LogGroupName, Tags: out.Tags, Created: time.UnixMilli(*group.CreationTime), remove: remove})
	}
	return all, err
}
