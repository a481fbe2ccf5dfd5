package discovery

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/batch"
)

// This file has the reads that concurrent creates share. Nothing is cached: each call starts after its requests.

// batchWait is about the duration of one call.
const batchWait = 100 * time.Millisecond

// batches are the open batches of a region.
type batches struct {
	bindings  batch.Group[string, []string]
	logGroups batch.Group[string, bool]
	// logGroupsFailed ends the attempts at a call that a policy or an endpoint does not allow.
	logGroupsFailed atomic.Bool
}

// Bound returns the ids of the EC2 resources that have a binding.
func (a *Account) Bound(ctx context.Context, region, binding string) ([]string, error) {
	s, err := a.session(region)
	if err != nil {
		return nil, err
	}
	return awsclient.Kept[batches](s).bindings.Do(ctx, binding, batch.Limits{Size: tagging.ReadAtOnce, Wait: batchWait},
		func(ctx context.Context, bindings []string) (map[string][]string, error) {
			return tagging.EC2Bound(ctx, s, bindings)
		})
}

// IsNameFree reports whether a batched read shows that no resource has a name. It is false after any failure and for
// a type without such a read, so that the caller reads the resource itself.
func (a *Account) IsNameFree(ctx context.Context, typeName, region, name string) bool {
	s, err := a.session(region)
	if err != nil || typeName != "aws_cloudwatch_log_group" {
		return false
	}
	b := awsclient.Kept[batches](s)
	if b.logGroupsFailed.Load() {
		return false
	}
	exists, err := b.logGroups.Do(ctx, name, batch.Limits{Size: awslist.LogGroupsAtOnce, Wait: batchWait},
		func(ctx context.Context, names []string) (map[string]bool, error) {
			return existingLogGroups(ctx, s, names)
		})
	if err != nil && ctx.Err() == nil {
		b.logGroupsFailed.Store(true)
	}
	return err == nil && !exists
}

// existingLogGroups returns which of up to awslist.LogGroupsAtOnce names exist.
func existingLogGroups(ctx context.Context, s *awsclient.Session, names []string) (map[string]bool, error) {
	out := map[string]bool{}
	return out, eachToken(ctx, func(token *string) (*string, error) {
		page, err := awslist.LogGroupsNamed(ctx, s, names, token)
		if err != nil {
			return nil, err
		}
		for _, group := range page.LogGroups {
			name := aws.ToString(group.LogGroupName)
			if !slices.Contains(names, name) && aws.ToString(page.NextToken) != "" {
				return nil, ErrUnsupported // an endpoint that predates the filter would list the whole account
			}
			out[name] = true
		}
		return page.NextToken, nil
	})
}
