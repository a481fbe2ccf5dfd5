package discovery

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	"github.com/aws/aws-sdk-go-v2/service/route53resolver"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// delegationSets finds sets by their caller reference, which hashicorp/aws generates from reference_name.
func delegationSets(ctx context.Context, q *query) error {
	if q.value("reference_name") == "" {
		return ErrUnsupported // nothing distinguishes it from the sets of other configurations
	}
	prefix := q.value("reference_name") + "-" + defaultPrefix
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &route53.ListReusableDelegationSetsInput{Marker: token}
		page, err := awsclient.Route53(q.session).ListReusableDelegationSets(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, set := range page.DelegationSets {
			if rest, ok := strings.CutPrefix(aws.ToString(set.CallerReference), prefix); ok && generatedSuffix.MatchString(rest) {
				q.add(lastPart(aws.ToString(set.Id)))
			}
		}
		return page.NextMarker, nil
	})
}

func queryLogs(ctx context.Context, q *query) error {
	in := &route53.ListQueryLoggingConfigsInput{HostedZoneId: aws.String(q.value("zone_id"))}
	p := route53.NewListQueryLoggingConfigsPaginator(awsclient.Route53(q.session), in)
	return eachPage(ctx, p, func(page *route53.ListQueryLoggingConfigsOutput) {
		for _, config := range page.QueryLoggingConfigs {
			q.add(aws.ToString(config.Id))
		}
	})
}

func queryLogAssociations(ctx context.Context, q *query) error {
	in := &route53resolver.ListResolverQueryLogConfigAssociationsInput{}
	p := route53resolver.NewListResolverQueryLogConfigAssociationsPaginator(route53ResolverAPI(q.session), in)
	return eachPage(ctx, p, func(page *route53resolver.ListResolverQueryLogConfigAssociationsOutput) {
		for _, a := range page.ResolverQueryLogConfigAssociations {
			if q.allows("resource_id", a.ResourceId) && q.allows("resolver_query_log_config_id", a.ResolverQueryLogConfigId) {
				q.add(aws.ToString(a.Id))
			}
		}
	})
}
