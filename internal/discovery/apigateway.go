package discovery

import (
	"context"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/apigateway"
	gatewaytypes "github.com/aws/aws-sdk-go-v2/service/apigateway/types"
	"github.com/aws/aws-sdk-go-v2/service/apigatewayv2"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// restPage is the largest page of a REST API's children.
const restPage = 500

// restResources lists each API once, because an account may call GetResources only five times in two seconds.
func restResources(ctx context.Context, q *query) error {
	api := q.value("rest_api_id")
	all, err := once(ctx, q.account, q.session.Region, "resources of "+api, func() ([]gatewaytypes.Resource, error) {
		in := &apigateway.GetResourcesInput{RestApiId: &api, Limit: aws.Int32(restPage)}
		return awsclient.All(awsclient.Pages(ctx, apigateway.NewGetResourcesPaginator(gatewayAPI(q.session), in),
			func(page *apigateway.GetResourcesOutput) []gatewaytypes.Resource { return page.Items }))
	})
	for _, resource := range all {
		isRoot := resource.ParentId == nil // the root is a part of the API
		if (q.listing == nil || !isRoot) && q.allows("parent_id", resource.ParentId) && q.allows("path_part", resource.PathPart) {
			q.show(attributes{"id": resource.Id})
			q.add(api + "/" + aws.ToString(resource.Id))
		}
	}
	return err
}

func restAuthorizers(ctx context.Context, q *query) error {
	api := q.value("rest_api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigateway.GetAuthorizersInput{RestApiId: &api, Limit: aws.Int32(restPage), Position: token}
		page, err := gatewayAPI(q.session).GetAuthorizers(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, authorizer := range page.Items {
			if q.allows("name", authorizer.Name) {
				q.show(attributes{"id": authorizer.Id, "type": text(&authorizer.Type), "authorizer_uri": authorizer.AuthorizerUri})
				q.add(api + "/" + aws.ToString(authorizer.Id))
			}
		}
		return page.Position, nil
	})
}

func restValidators(ctx context.Context, q *query) error {
	api := q.value("rest_api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigateway.GetRequestValidatorsInput{RestApiId: &api, Limit: aws.Int32(restPage), Position: token}
		page, err := gatewayAPI(q.session).GetRequestValidators(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, validator := range page.Items {
			if q.allows("name", validator.Name) {
				q.add(api + "/" + aws.ToString(validator.Id))
			}
		}
		return page.Position, nil
	})
}

func restDeployments(ctx context.Context, q *query) error {
	api := q.value("rest_api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigateway.GetDeploymentsInput{RestApiId: &api, Limit: aws.Int32(restPage), Position: token}
		page, err := gatewayAPI(q.session).GetDeployments(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, deployment := range page.Items {
			if q.allows("description", deployment.Description) {
				q.add(api + "/" + aws.ToString(deployment.Id))
			}
		}
		return page.Position, nil
	})
}

func httpRoutes(ctx context.Context, q *query) error {
	api := q.value("api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetRoutesInput{ApiId: &api, NextToken: token}
		page, err := gatewayV2API(q.session).GetRoutes(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, route := range page.Items {
			if q.allows("route_key", route.RouteKey) {
				q.show(attributes{"id": route.RouteId, "target": route.Target, "authorizer_id": route.AuthorizerId})
				q.add(api + "/" + aws.ToString(route.RouteId))
			}
		}
		return page.NextToken, nil
	})
}

func httpAuthorizers(ctx context.Context, q *query) error {
	api := q.value("api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetAuthorizersInput{ApiId: &api, NextToken: token}
		page, err := gatewayV2API(q.session).GetAuthorizers(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, authorizer := range page.Items {
			if q.allows("name", authorizer.Name) {
				q.show(attributes{
					"id": authorizer.AuthorizerId, "authorizer_type": text(&authorizer.AuthorizerType), "authorizer_uri": authorizer.AuthorizerUri,
				})
				q.add(api + "/" + aws.ToString(authorizer.AuthorizerId))
			}
		}
		return page.NextToken, nil
	})
}

func httpIntegrations(ctx context.Context, q *query) error {
	api := q.value("api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetIntegrationsInput{ApiId: &api, NextToken: token}
		page, err := gatewayV2API(q.session).GetIntegrations(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, integration := range page.Items {
			if !aws.ToBool(integration.ApiGatewayManaged) && q.allows("integration_uri", integration.IntegrationUri) {
				q.show(attributes{
					"id": integration.IntegrationId, "integration_type": text(&integration.IntegrationType), "description": integration.Description,
					"payload_format_version": integration.PayloadFormatVersion,
				})
				q.add(api + "/" + aws.ToString(integration.IntegrationId))
			}
		}
		return page.NextToken, nil
	})
}

func httpMappings(ctx context.Context, q *query) error {
	domain := q.value("domain_name")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetApiMappingsInput{DomainName: &domain, NextToken: token}
		page, err := gatewayV2API(q.session).GetApiMappings(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, mapping := range page.Items {
			if q.allows("api_id", mapping.ApiId) && q.allows("api_mapping_key", mapping.ApiMappingKey) {
				q.add(aws.ToString(mapping.ApiMappingId) + "/" + domain)
			}
		}
		return page.NextToken, nil
	})
}

func httpDeployments(ctx context.Context, q *query) error {
	api := q.value("api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetDeploymentsInput{ApiId: &api, NextToken: token}
		page, err := gatewayV2API(q.session).GetDeployments(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, deployment := range page.Items {
			if !aws.ToBool(deployment.AutoDeployed) && q.allows("description", deployment.Description) {
				q.add(api + "/" + aws.ToString(deployment.DeploymentId))
			}
		}
		return page.NextToken, nil
	})
}

func httpModels(ctx context.Context, q *query) error {
	api := q.value("api_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		page, err := gatewayV2API(q.session).GetModels(ctx, &apigatewayv2.GetModelsInput{ApiId: &api, NextToken: token})
		if err != nil {
			return nil, err
		}
		for _, model := range page.Items {
			if q.allows("name", model.Name) {
				q.add(api + "/" + aws.ToString(model.ModelId))
			}
		}
		return page.NextToken, nil
	})
}

func httpRouteResponses(ctx context.Context, q *query) error {
	api, route := q.value("api_id"), q.value("route_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetRouteResponsesInput{ApiId: &api, RouteId: &route, NextToken: token}
		page, err := gatewayV2API(q.session).GetRouteResponses(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, response := range page.Items {
			if q.allows("route_response_key", response.RouteResponseKey) {
				q.add(api + "/" + route + "/" + aws.ToString(response.RouteResponseId))
			}
		}
		return page.NextToken, nil
	})
}

func httpIntegrationResponses(ctx context.Context, q *query) error {
	api, integration := q.value("api_id"), q.value("integration_id")
	return eachToken(ctx, func(token *string) (*string, error) {
		in := &apigatewayv2.GetIntegrationResponsesInput{ApiId: &api, IntegrationId: &integration, NextToken: token}
		page, err := gatewayV2API(q.session).GetIntegrationResponses(ctx, in)
		if err != nil {
			return nil, err
		}
		for _, response := range page.Items {
			if q.allows("integration_response_key", response.IntegrationResponseKey) {
				q.add(api + "/" + integration + "/" + aws.ToString(response.IntegrationResponseId))
			}
		}
		return page.NextToken, nil
	})
}
