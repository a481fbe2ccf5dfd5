package logs

import (
	"context"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	logstypes "github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/batch"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// described is the result for one name. It is the zero value if the batch did not settle it.
type described struct {
	group  *logstypes.LogGroup
	absent bool
}

// findInBatch is findLogGroup with one call for concurrent requests. If that fails, as it may under a policy that
// names log groups, each request makes its own.
func findInBatch(ctx context.Context, s *awsclient.Session, name string) (logstypes.LogGroup, error) {
	limits := batch.Limits{Size: awslist.LogGroupsAtOnce, Wait: service.BatchWait}
	found, err := awsclient.Kept[batch.Group[string, described]](s).Do(ctx, name, limits,
		func(ctx context.Context, names []string) (map[string]described, error) {
			return describeNames(ctx, s, names)
		})
	switch {
	case err != nil || found == described{}:
		return findLogGroup(ctx, s, name)
	case found.absent:
		return logstypes.LogGroup{}, noSuchGroup(name)
	}
	return *found.group, nil
}

// describeNames reads one page. AWS omits the groups that do not exist, which proves absence only if no page follows.
func describeNames(ctx context.Context, s *awsclient.Session, names []string) (map[string]described, error) {
	if len(names) == 1 {
		return nil, nil
	}
	slices.Sort(names)
	page, err := awslist.LogGroupsNamed(ctx, s, names, nil)
	if err != nil {
		return nil, err
	}
	out := map[string]described{}
	for _, name := range names {
		out[name] = described{absent: aws.ToString(page.NextToken) == ""}
	}
	for _, g := range page.LogGroups {
		out[aws.ToString(g.LogGroupName)] = described{group: &g}
	}
	return out, nil
}
