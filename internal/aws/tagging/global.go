package tagging

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/budgets"
	"github.com/aws/aws-sdk-go-v2/service/cloudfront"
	"github.com/aws/aws-sdk-go-v2/service/globalaccelerator"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/aws/aws-sdk-go-v2/service/shield"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file reads tags through the global services themselves. A policy that restricts regions exempts those services, but
// denies the tagging API in their home regions.

// globalReader returns the tags of resources of one service and kind, by ARN.
type globalReader struct {
	read func(ctx context.Context, s *awsclient.Session, some []arn.ARN) (map[string]map[string]string, error)
	// atOnce is how many resources one call takes.
	atOnce int
}

// globalReaders are keyed by the service's name in an ARN.
var globalReaders = map[string]globalReader{
	"budgets": oneAtATime(budgetTags), "cloudfront": oneAtATime(cloudFrontTags), "globalaccelerator": oneAtATime(acceleratorTags),
	"route53": {route53TagSets, 10}, "shield": oneAtATime(shieldTags),
}

var goneCodes = []string{
	"AcceleratorNotFoundException", "NoSuchHealthCheck", "NoSuchHostedZone", "NoSuchResource", "NotFoundException",
	"ResourceNotFoundException",
}

func hasNoGlobalReader(name string) bool {
	a, _ := arn.Parse(name) // a zero ARN has no service
	return globalReaders[a.Service].read == nil
}

// OfGlobalServices returns the tags of resources by ARN, without the tagging API. The session must be that of their home region.
// A deleted resource is left out.
func OfGlobalServices(ctx context.Context, s *awsclient.Session, arns []string) (map[string]map[string]string, error) {
	byKind := map[string][]arn.ARN{}
	for _, name := range arns {
		if hasNoGlobalReader(name) {
			return nil, fmt.Errorf("only the tagging API returns the tags of %s", name)
		}
		a, _ := arn.Parse(name)
		kind := a.Service + " " + kindOf(a)
		byKind[kind] = append(byKind[kind], a)
	}
	out := map[string]map[string]string{}
	for _, all := range byKind {
		reader := globalReaders[all[0].Service]
		for some := range slices.Chunk(all, reader.atOnce) {
			if err := reader.readInto(ctx, s, some, out); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

// readInto adds the tags of one call's resources to out. One deleted resource fails the call, so it is then repeated for each.
func (r globalReader) readInto(ctx context.Context, s *awsclient.Session, some []arn.ARN, out map[string]map[string]string) error {
	found, err := r.read(ctx, s, some)
	switch {
	case err == nil:
		maps.Copy(out, found)
	case !awsclient.HasCode(err, goneCodes...):
		return fmt.Errorf("reading the tags of %s: %w", some[0], err)
	case len(some) > 1:
		for one := range slices.Chunk(some, 1) {
			if err := r.readInto(ctx, s, one, out); err != nil {
				return err
			}
		}
	}
	return nil
}

func kindOf(a arn.ARN) string {
	kind, _, _ := strings.Cut(a.Resource, "/")
	return kind
}

func oneAtATime(read func(context.Context, *awsclient.Session, *string) (map[string]string, error)) globalReader {
	return globalReader{func(ctx context.Context, s *awsclient.Session, one []arn.ARN) (map[string]map[string]string, error) {
		name := one[0].String()
		tags, err := read(ctx, s, &name)
		return map[string]map[string]string{name: tags}, err
	}, 1}
}

func route53TagSets(ctx context.Context, s *awsclient.Session, some []arn.ARN) (map[string]map[string]string, error) {
	in, names := &route53.ListTagsForResourcesInput{ResourceType: r53types.TagResourceType(kindOf(some[0]))}, map[string]string{}
	for _, a := range some {
		in.ResourceIds, names[LastPart(a)] = append(in.ResourceIds, LastPart(a)), a.String()
	}
	response, err := awsclient.Route53(s).ListTagsForResources(ctx, in)
	if err != nil {
		return nil, err
	}
	out := map[string]map[string]string{}
	for _, set := range response.ResourceTagSets {
		out[names[aws.ToString(set.ResourceId)]] = awsclient.TagMap(set.Tags)
	}
	return out, nil
}

func cloudFrontTags(ctx context.Context, s *awsclient.Session, name *string) (map[string]string, error) {
	api := writeClient(s, "cloudfront", cloudfront.NewFromConfig)
	out, err := api.ListTagsForResource(ctx, &cloudfront.ListTagsForResourceInput{Resource: name})
	if err != nil || out.Tags == nil {
		return nil, err
	}
	return awsclient.TagMap(out.Tags.Items), nil
}

func acceleratorTags(ctx context.Context, s *awsclient.Session, name *string) (map[string]string, error) {
	api := writeClient(s, "globalaccelerator", globalaccelerator.NewFromConfig)
	out, err := api.ListTagsForResource(ctx, &globalaccelerator.ListTagsForResourceInput{ResourceArn: name})
	if err != nil {
		return nil, err
	}
	return awsclient.TagMap(out.Tags), nil
}

func budgetTags(ctx context.Context, s *awsclient.Session, name *string) (map[string]string, error) {
	api := writeClient(s, "budgets", budgets.NewFromConfig)
	out, err := api.ListTagsForResource(ctx, &budgets.ListTagsForResourceInput{ResourceARN: name})
	if err != nil {
		return nil, err
	}
	return awsclient.TagMap(out.ResourceTags), nil
}

func shieldTags(ctx context.Context, s *awsclient.Session, name *string) (map[string]string, error) {
	api := writeClient(s, "shield", shield.NewFromConfig)
	out, err := api.ListTagsForResource(ctx, &shield.ListTagsForResourceInput{ResourceARN: name})
	if err != nil {
		return nil, err
	}
	return awsclient.TagMap(out.Tags), nil
}
