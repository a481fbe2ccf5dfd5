package discovery

import (
	"context"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigateway"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"
	"github.com/aws/aws-sdk-go-v2/service/cloudfront"
	cftypes "github.com/aws/aws-sdk-go-v2/service/cloudfront/types"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/aws/aws-sdk-go-v2/service/route53resolver"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file lists the resources of Route 53, CloudFront and API Gateway.

func allZones(ctx context.Context, l *listing) error {
	add := func(zone r53types.HostedZone) {
		if zone.LinkedService != nil {
			return
		}
		id, name := lastPart(aws.ToString(zone.Id)), strings.TrimSuffix(aws.ToString(zone.Name), ".")
		values := attributes{"id": &id, "zone_id": &id}
		if !strings.Contains(name, `\`) { // a read undoes Route 53's escapes
			values["name"] = &name
		}
		l.add(&id, values)
	}
	if name := l.scope["name"]; name != "" {
		return eachZoneNamed(ctx, l.session, name, add)
	}
	p := route53.NewListHostedZonesPaginator(awsclient.Route53(l.session), &route53.ListHostedZonesInput{})
	return eachPage(ctx, p, func(page *route53.ListHostedZonesOutput) {
		for _, zone := range page.HostedZones {
			add(zone)
		}
	})
}

func allHealthChecks(ctx context.Context, l *listing) error {
	p := route53.NewListHealthChecksPaginator(awsclient.Route53(l.session), &route53.ListHealthChecksInput{})
	return eachPage(ctx, p, func(page *route53.ListHealthChecksOutput) {
		for _, check := range page.HealthChecks {
			if c := check.HealthCheckConfig; c != nil && check.LinkedService == nil {
				l.add(check.Id, attributes{"id": check.Id, "fqdn": c.FullyQualifiedDomainName})
			}
		}
	})
}

func allDelegationSets(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := awsclient.Route53(l.session).ListReusableDelegationSets(ctx, &route53.ListReusableDelegationSetsInput{Marker: token})
		if err != nil {
			return nil, err
		}
		for _, set := range page.DelegationSets {
			id := lastPart(aws.ToString(set.Id))
			l.add(&id, attributes{"id": &id})
		}
		return page.NextMarker, nil
	})
}

func allResolverEndpoints(ctx context.Context, l *listing) error {
	p := route53resolver.NewListResolverEndpointsPaginator(route53ResolverAPI(l.session), &route53resolver.ListResolverEndpointsInput{})
	return eachPage(ctx, p, func(page *route53resolver.ListResolverEndpointsOutput) {
		for _, e := range page.ResolverEndpoints {
			l.add(e.Id, attributes{"id": e.Id, "name": e.Name, "direction": text(&e.Direction)})
		}
	})
}

func allResolverRules(ctx context.Context, l *listing) error {
	p := route53resolver.NewListResolverRulesPaginator(route53ResolverAPI(l.session), &route53resolver.ListResolverRulesInput{})
	return eachPage(ctx, p, func(page *route53resolver.ListResolverRulesOutput) {
		for _, rule := range page.ResolverRules {
			if l.owns(rule.OwnerId) {
				l.add(rule.Id, attributes{"id": rule.Id, "name": rule.Name, "resolver_endpoint_id": rule.ResolverEndpointId})
			}
		}
	})
}

func allDistributions(ctx context.Context, l *listing) error {
	p := cloudfront.NewListDistributionsPaginator(cloudfrontAPI(l.session), &cloudfront.ListDistributionsInput{})
	return eachPage(ctx, p, func(page *cloudfront.ListDistributionsOutput) {
		if page.DistributionList == nil {
			return
		}
		for _, d := range page.DistributionList.Items {
			if d.ConnectionMode != cftypes.ConnectionModeTenantOnly {
				item := l.add(d.Id, attributes{"id": d.Id, "arn": d.ARN, "domain_name": d.DomainName, "comment": d.Comment})
				if d.Aliases != nil {
					item.addTo("aliases", d.Aliases.Items...)
				}
			}
		}
	})
}

func allOriginAccessControls(ctx context.Context, l *listing) error {
	return eachOriginAccessControl(ctx, l.session, func(c cftypes.OriginAccessControlSummary) {
		l.add(c.Id, attributes{"id": c.Id, "name": c.Name})
	})
}

func allResponseHeadersPolicies(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &cloudfront.ListResponseHeadersPoliciesInput{Type: cftypes.ResponseHeadersPolicyTypeCustom, Marker: token}
		page, err := cloudfrontAPI(l.session).ListResponseHeadersPolicies(ctx, in)
		if err != nil || page.ResponseHeadersPolicyList == nil {
			return nil, err
		}
		for _, item := range page.ResponseHeadersPolicyList.Items {
			if p := item.ResponseHeadersPolicy; p != nil && p.ResponseHeadersPolicyConfig != nil {
				l.add(p.Id, attributes{"id": p.Id, "name": p.ResponseHeadersPolicyConfig.Name})
			}
		}
		return page.ResponseHeadersPolicyList.NextMarker, nil
	})
}

func allCachePolicies(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &cloudfront.ListCachePoliciesInput{Type: cftypes.CachePolicyTypeCustom, Marker: token}
		page, err := cloudfrontAPI(l.session).ListCachePolicies(ctx, in)
		if err != nil || page.CachePolicyList == nil {
			return nil, err
		}
		for _, item := range page.CachePolicyList.Items {
			if p := item.CachePolicy; p != nil && p.CachePolicyConfig != nil {
				l.add(p.Id, attributes{"id": p.Id, "name": p.CachePolicyConfig.Name})
			}
		}
		return page.CachePolicyList.NextMarker, nil
	})
}

func allRestAPIs(ctx context.Context, l *listing) error {
	p := apigateway.NewGetRestApisPaginator(gatewayAPI(l.session), &apigateway.GetRestApisInput{Limit: aws.Int32(500)})
	return eachPage(ctx, p, func(page *apigateway.GetRestApisOutput) {
		for _, api := range page.Items {
			l.add(api.Id, attributes{"id": api.Id, "name": api.Name}).Tags = api.Tags
		}
	})
}

func allAPIKeys(ctx context.Context, l *listing) error {
	p := apigateway.NewGetApiKeysPaginator(gatewayAPI(l.session), &apigateway.GetApiKeysInput{Limit: aws.Int32(500)})
	return eachPage(ctx, p, func(page *apigateway.GetApiKeysOutput) {
		for _, key := range page.Items {
			l.add(key.Id, attributes{"id": key.Id, "name": key.Name})
		}
	})
}

func allUsagePlans(ctx context.Context, l *listing) error {
	p := apigateway.NewGetUsagePlansPaginator(gatewayAPI(l.session), &apigateway.GetUsagePlansInput{Limit: aws.Int32(500)})
	return eachPage(ctx, p, func(page *apigateway.GetUsagePlansOutput) {
		for _, plan := range page.Items {
			l.add(plan.Id, attributes{"id": plan.Id, "name": plan.Name})
		}
	})
}

func allRestLinks(ctx context.Context, l *listing) error {
	p := apigateway.NewGetVpcLinksPaginator(gatewayAPI(l.session), &apigateway.GetVpcLinksInput{})
	return eachPage(ctx, p, func(page *apigateway.GetVpcLinksOutput) {
		for _, link := range page.Items {
			l.add(link.Id, attributes{"id": link.Id, "name": link.Name})
		}
	})
}

func allHTTPAPIs(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := gatewayV2API(l.session).GetApis(ctx, &apigatewayv2.GetApisInput{NextToken: token})
		if err != nil {
			return nil, err
		}
		for _, api := range page.Items {
			l.add(api.ApiId, attributes{"id": api.ApiId, "name": api.Name}).Tags = api.Tags
		}
		return page.NextToken, nil
	})
}

func allHTTPLinks(ctx context.Context, l *listing) error {
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := gatewayV2API(l.session).GetVpcLinks(ctx, &apigatewayv2.GetVpcLinksInput{NextToken: token})
		if err != nil {
			return nil, err
		}
		for _, link := range page.Items {
			l.add(link.VpcLinkId, attributes{"id": link.VpcLinkId, "name": link.Name})
		}
		return page.NextToken, nil
	})
}
