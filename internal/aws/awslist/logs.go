package awslist

import (
	"context"
	"iter"

	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// LogGroupsAtOnce is the most names that LogGroupsNamed accepts.
const LogGroupsAtOnce = 50

// LogGroups lists the log groups whose names begin with prefix, or all if it is nil. They are sorted by name, and have no tags.
func LogGroups(ctx context.Context, s *awsclient.Session, prefix *string) iter.Seq2[types.LogGroup, error] {
	in := &cloudwatchlogs.DescribeLogGroupsInput{LogGroupNamePrefix: prefix}
	p := cloudwatchlogs.NewDescribeLogGroupsPaginator(awsclient.Logs(s), in)
	return awsclient.Pages(ctx, p, func(o *cloudwatchlogs.DescribeLogGroupsOutput) []types.LogGroup { return o.LogGroups })
}

// LogGroupsNamed returns one page of the log groups with these names. The caller decides whether to follow its token,
// because an endpoint that predates the filter lists the whole account. A missing name proves absence only after the last page.
func LogGroupsNamed(
	ctx context.Context, s *awsclient.Session, names []string, token *string,
) (*cloudwatchlogs.DescribeLogGroupsOutput, error) {
	in := &cloudwatchlogs.DescribeLogGroupsInput{LogGroupIdentifiers: names, NextToken: token}
	return awsclient.Logs(s).DescribeLogGroups(ctx, in)
}
