package tagging

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file reads the tags of any resource by its ARN. EC2 and the services of direct.go are called
// themselves, since the tagging API lags behind them or omits their resources; it serves the rest.

// The tagging API's limits on the number of resources in one call.
const (
	ReadAtOnce  = 100
	WriteAtOnce = 20
)

// Read returns the tags of resources in the session's region, by ARN. A resource that is missing from the result was
// never tagged, or does not exist.
func Read(ctx context.Context, s *awsclient.Session, arns []string) (map[string]map[string]string, error) {
	out, ids, others := map[string]map[string]string{}, map[string]string{}, []string(nil)
	for _, name := range arns {
		a, err := arn.Parse(name)
		if err != nil {
			return nil, fmt.Errorf("%q is not an ARN", name)
		}
		if a.Service == "ec2" {
			ids[LastPart(a)] = name
		} else if kind, ok := directCalls(a); !ok {
			others = append(others, name)
		} else if tags, err := kind.read(ctx, s); err == nil {
			out[name] = tags
		} else if !awsclient.HasCode(err, notFoundCodes...) {
			return nil, fmt.Errorf("reading the tags of %s: %w", name, err)
		}
	}
	byID, err := EC2Tags(ctx, s, slices.Sorted(maps.Keys(ids)))
	if err != nil {
		return nil, err
	}
	for id, tags := range byID {
		out[ids[id]] = tags
	}
	listed, err := Listed(ctx, s, others)
	if err != nil {
		return nil, err
	}
	maps.Copy(out, listed)
	return out, nil
}

// Listed returns the tags that the tagging API has for resources in the session's region, by ARN. If that API is denied, it asks
// the global services that have a call of their own.
func Listed(ctx context.Context, s *awsclient.Session, arns []string) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	for batch := range slices.Chunk(arns, ReadAtOnce) {
		found, err := resources(ctx, s, &resourcegroupstaggingapi.GetResourcesInput{ResourceARNList: batch})
		if awsclient.IsDenied(err) && !slices.ContainsFunc(batch, hasNoGlobalReader) {
			found, err = OfGlobalServices(ctx, s, batch)
		}
		if err != nil {
			return nil, err
		}
		maps.Copy(out, found)
	}
	return out, nil
}

// LastPart returns the end of an ARN, such as an EC2 ID or a role name.
func LastPart(a arn.ARN) string { return a.Resource[strings.LastIndexByte(a.Resource, '/')+1:] }
