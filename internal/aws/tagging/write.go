package tagging

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi"
	"github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi/types"
	"github.com/aws/smithy-go"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// finishTimeout is how long a change that takes two calls may continue after an interrupt.
const finishTimeout = 5 * time.Second

// WriteAPI names the API whose rate limit applies when one resource's tags are written.
func WriteAPI(a arn.ARN) string {
	if a.Service == "ec2" || OneByOne(a) || serviceWriters[a.Service] != nil || requiredWriters[a.Service] != nil {
		return a.Service
	}
	return "tagging"
}

// Write removes and then sets tags on up to WriteAtOnce resources in the session's region. It returns errors by ARN.
func Write(ctx context.Context, s *awsclient.Session, arns []string, set markers.Tags, remove []string) map[string]error {
	if len(set) > 0 && len(remove) > 0 && ctx.Err() == nil { // the removal alone can leave a resource without its address
		finishing, cancel := context.WithCancel(context.WithoutCancel(ctx))
		defer cancel()
		defer context.AfterFunc(ctx, func() { time.AfterFunc(finishTimeout, cancel) })()
		ctx = finishing
	}
	failed, ids, others := map[string]error{}, map[string]string{}, []string(nil)
	for _, name := range arns {
		a, _ := arn.Parse(name) // the tagging API rejects an invalid ARN
		if a.Service == "ec2" {
			ids[LastPart(a)] = name
		} else if requiredWriters[a.Service] != nil {
			maps.Copy(failed, writeResources(ctx, s, []string{name}, set, remove))
		} else if kind, ok := directCalls(a); !ok {
			others = append(others, name)
		} else if err := kind.write(ctx, s, set, remove); err != nil {
			failed[name] = err
		}
	}
	if keys := slices.Sorted(maps.Keys(ids)); len(keys) > 0 {
		if err := WriteEC2(ctx, s, keys, set, remove); err != nil { // retry singly to find which resource fails
			for _, id := range keys {
				if len(keys) > 1 {
					err = WriteEC2(ctx, s, []string{id}, set, remove)
				}
				if err != nil {
					failed[ids[id]] = err
				}
			}
		}
	}
	if len(others) > 0 {
		maps.Copy(failed, writeResources(ctx, s, others, set, remove))
	}
	return failed
}

// writeResources sets no tags on a resource for which the removal failed.
func writeResources(ctx context.Context, s *awsclient.Session, arns []string, set markers.Tags, remove []string) map[string]error {
	failed := map[string]error{}
	for _, c := range []change{{remove: remove}, {set: set}} {
		if len(arns) > 0 && len(c.set)+len(c.remove) > 0 {
			maps.Copy(failed, c.apply(ctx, s, arns))
			arns = slices.DeleteFunc(slices.Clone(arns), func(name string) bool { return failed[name] != nil })
		}
	}
	return failed
}

// change either sets or removes tags, and so takes one call.
type change struct {
	set    markers.Tags
	remove []string
}

// blockedServices has the services that only the tagging API can reach, because of a policy or the network.
type blockedServices struct{ sync.Map }

// apply tries the service's own call for a single resource, and otherwise uses the tagging API.
func (c change) apply(ctx context.Context, s *awsclient.Session, arns []string) map[string]error {
	a, _ := arn.Parse(arns[0]) // the tagging API rejects an invalid ARN
	if write := requiredWriters[a.Service]; write != nil {
		// The tagging API may reach the service after all. If not, the service's own error says more.
		if err := write(ctx, s, a, c); err != nil && len(c.throughTaggingAPI(ctx, s, arns)) > 0 {
			return map[string]error{arns[0]: fmt.Errorf("writing tags: %w", err)}
		}
		return nil
	}
	write, blocked := serviceWriters[a.Service], awsclient.Kept[blockedServices](s)
	if _, isBlocked := blocked.Load(a.Service); isBlocked || write == nil || len(arns) > 1 {
		return c.throughTaggingAPI(ctx, s, arns)
	}
	err := write(ctx, s, a, c)
	if err == nil {
		return nil
	}
	failed := c.throughTaggingAPI(ctx, s, arns)
	if len(failed) == 0 && (awsclient.IsDenied(err) || awsclient.IsUnreachable(err)) {
		blocked.Store(a.Service, true)
	}
	return failed
}

// throughTaggingAPI retries the resources that their service throttled. The tagging API reports those in a successful
// response, which the SDK does not retry.
func (c change) throughTaggingAPI(ctx context.Context, s *awsclient.Session, arns []string) map[string]error {
	failed, retryer := map[string]error{}, taggingClient(s).Options().Retryer
	for attempt := 1; ; attempt++ {
		failures, err := c.callTaggingAPI(ctx, s, arns)
		var throttled []string
		for _, name := range arns {
			delete(failed, name)
			if f, ok := failures[name]; ok {
				failed[name] = fmt.Errorf("writing tags: %s: %s", f.ErrorCode, aws.ToString(f.ErrorMessage))
				if isThrottled(f) {
					throttled = append(throttled, name)
				}
			} else if err != nil {
				failed[name] = fmt.Errorf("writing tags: %w", err)
			}
		}
		if len(throttled) < len(arns) { // only attempts without progress count
			attempt = 1
		}
		if arns = throttled; len(arns) == 0 || attempt >= retryer.MaxAttempts() {
			return failed
		}
		delay, err := retryer.RetryDelay(attempt, &smithy.GenericAPIError{Code: "ThrottlingException"})
		if err != nil {
			return failed
		}
		select {
		case <-time.After(delay):
		case <-ctx.Done(): // the next call reports it
		}
	}
}

func isThrottled(f types.FailureInfo) bool {
	_, known := retry.DefaultThrottleErrorCodes[string(f.ErrorCode)]
	// From a tag call, LimitExceededException means that there are too many tags, unless it names the rate.
	return known && f.ErrorCode != "LimitExceededException" || f.StatusCode == http.StatusTooManyRequests ||
		strings.Contains(aws.ToString(f.ErrorMessage), "Rate exceeded")
}

func (c change) callTaggingAPI(ctx context.Context, s *awsclient.Session, arns []string) (map[string]types.FailureInfo, error) {
	if len(c.remove) > 0 {
		in := &resourcegroupstaggingapi.UntagResourcesInput{ResourceARNList: arns, TagKeys: c.remove}
		out, err := taggingClient(s).UntagResources(ctx, in)
		if err != nil {
			return nil, err
		}
		return out.FailedResourcesMap, nil
	}
	out, err := taggingClient(s).TagResources(ctx, &resourcegroupstaggingapi.TagResourcesInput{ResourceARNList: arns, Tags: c.set})
	if err != nil {
		return nil, err
	}
	return out.FailedResourcesMap, nil
}
