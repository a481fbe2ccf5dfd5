package discovery

import (
	"cmp"
	"context"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// This file lists global resources through their own services, for accounts whose policy denies the tagging API in us-east-1.

// globalKinds has the types that can be listed in that way. The value is the kind in a Route 53 ARN, or "" if the listing has ARNs.
var globalKinds = map[string]string{
	"aws_cloudfront_distribution": "", "aws_route53_health_check": "healthcheck", "aws_route53_zone": "hostedzone",
}

// ListsWithoutTaggingAPI reports whether List works for a global type although the tagging API of its home region is denied.
func ListsWithoutTaggingAPI(typeName string) bool {
	_, isGlobal := globalKinds[awstypes.Name(typeName)]
	return isGlobal || SlowListing(typeName)
}

// globalTags returns the tags of all resources of a type in globalKinds, by ARN.
func (a *Account) globalTags(ctx context.Context, s *awsclient.Session, typeName string) (tagsByName, error) {
	items, err := a.ListAll(ctx, typeName, s.Region, nil)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, item := range items {
		derived := arn.ARN{Partition: s.Partition, Service: "route53", Resource: globalKinds[typeName] + "/" + item.ImportID}
		names = append(names, cmp.Or(item.ARN, derived.String()))
	}
	return tagging.OfGlobalServices(ctx, s, names)
}
