// Package tagging reads and writes the tags of resources of any type, in batches where AWS allows it.
package tagging

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi"
	"github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// resourcesPage is the largest page of GetResources:
// https://docs.aws.amazon.com/resourcegroupstagging/latest/APIReference/API_GetResources.html
const resourcesPage = 100

// filterValues is how many values a tag filter of GetResources accepts.
const filterValues = 20

// Resources returns the tags that the Resource Groups Tagging API lists in the session's region, by ARN. Without
// estates it lists all resources that are or were tagged. The API is eventually consistent, lists deleted resources
// for a while and omits some types, such as IAM roles, so it proves nothing about one resource. Resources of global
// services are listed in their HomeRegion.
func Resources(ctx context.Context, s *awsclient.Session, estates []string) (map[string]map[string]string, error) {
	in := &resourcegroupstaggingapi.GetResourcesInput{ResourcesPerPage: aws.Int32(resourcesPage)}
	if len(estates) == 0 {
		return resources(ctx, s, in)
	}
	out := map[string]map[string]string{}
	for batch := range slices.Chunk(estates, filterValues) {
		in.TagFilters = []types.TagFilter{{Key: aws.String(markers.EstateKey), Values: batch}}
		found, err := resources(ctx, s, in)
		if err != nil {
			return nil, err
		}
		maps.Copy(out, found)
	}
	return out, nil
}

// Matching is Resources for the resources that have all these tags. resourceType is a service, optionally with a kind of
// resource as in "ec2:vpc", or "" for all.
func Matching(
	ctx context.Context, s *awsclient.Session, resourceType string, tags map[string]string,
) (map[string]map[string]string, error) {
	in := &resourcegroupstaggingapi.GetResourcesInput{ResourcesPerPage: aws.Int32(resourcesPage)}
	if resourceType != "" {
		in.ResourceTypeFilters = []string{resourceType}
	}
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		in.TagFilters = append(in.TagFilters, types.TagFilter{Key: &key, Values: []string{tags[key]}})
	}
	return resources(ctx, s, in)
}

func resources(ctx context.Context, s *awsclient.Session, in *resourcegroupstaggingapi.GetResourcesInput) (map[string]map[string]string, error) {
	out := map[string]map[string]string{}
	p := resourcegroupstaggingapi.NewGetResourcesPaginator(taggingClient(s), in)
	all := awsclient.Pages(ctx, p, func(o *resourcegroupstaggingapi.GetResourcesOutput) []types.ResourceTagMapping {
		return o.ResourceTagMappingList
	})
	err := awsclient.Each(all, func(r types.ResourceTagMapping) {
		out[aws.ToString(r.ResourceARN)] = awsclient.TagMap(r.Tags)
		countListed(ctx, 1)
	})
	if err != nil {
		return nil, fmt.Errorf("listing tagged resources in %s: %w", s.Region, err)
	}
	return out, nil
}

func taggingClient(s *awsclient.Session) *resourcegroupstaggingapi.Client {
	return awsclient.Client(s, "resourcegroupstaggingapi", func(c aws.Config) *resourcegroupstaggingapi.Client {
		return resourcegroupstaggingapi.NewFromConfig(c, func(o *resourcegroupstaggingapi.Options) {
			// The SDK would call tagging-fips.REGION, which does not exist. hashicorp/aws falls back in the same way.
			o.EndpointOptions.UseFIPSEndpoint = aws.FIPSEndpointStateDisabled
		})
	})
}
