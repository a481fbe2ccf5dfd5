package discovery

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/lambda"
)

func lambdaPermissions(ctx context.Context, q *query) error {
	function, qualifier := q.value("function_name"), q.value("qualifier")
	out, err := lambdaAPI(q.session).GetPolicy(ctx, &lambda.GetPolicyInput{FunctionName: &function, Qualifier: ifSet(qualifier)})
	if err != nil {
		return err
	}
	var policy struct{ Statement []permission }
	if err := json.Unmarshal([]byte(aws.ToString(out.Policy)), &policy); err != nil {
		return fmt.Errorf("decoding the policy of %s: %w", function, err)
	}
	if qualifier != "" {
		function += ":" + qualifier
	}
	for _, statement := range policy.Statement {
		if q.names("statement_id", statement.Sid) {
			q.show(attributes{"action": textAt(statement.Action), "source_arn": textAt(statement.Condition, "ArnLike", "AWS:SourceArn")})
			if service := textAt(statement.Principal, "Service"); service != nil { // an account has several spellings
				q.show(attributes{"principal": service})
			}
			q.add(function + "/" + statement.Sid)
		}
	}
	return nil
}

// permission is a statement in the policy of a function.
type permission struct {
	Sid                          string
	Action, Principal, Condition any
}

// textAt returns the string at a path in a JSON value, or nil.
func textAt(value any, path ...string) *string {
	for _, key := range path {
		object, _ := value.(map[string]any) // any other value has no keys
		value = object[key]
	}
	if s, ok := value.(string); ok {
		return &s
	}
	return nil
}

func layerVersions(ctx context.Context, q *query) error {
	name := q.value("layer_name")
	p := lambda.NewListLayerVersionsPaginator(lambdaAPI(q.session), &lambda.ListLayerVersionsInput{LayerName: &name})
	return eachPage(ctx, p, func(page *lambda.ListLayerVersionsOutput) {
		for _, version := range page.LayerVersions {
			if q.allows("description", version.Description) {
				q.show(attributes{"arn": version.LayerVersionArn})
				q.add(aws.ToString(version.LayerVersionArn))
			}
		}
	})
}

func eventSourceMappings(ctx context.Context, q *query) error {
	p := lambda.NewListEventSourceMappingsPaginator(lambdaAPI(q.session), &lambda.ListEventSourceMappingsInput{
		FunctionName: aws.String(q.value("function_name")), EventSourceArn: ifSet(q.value("event_source_arn")),
	})
	return eachPage(ctx, p, func(page *lambda.ListEventSourceMappingsOutput) {
		for _, mapping := range page.EventSourceMappings {
			if aws.ToString(mapping.State) != "Deleting" {
				q.add(aws.ToString(mapping.UUID))
			}
		}
	})
}
