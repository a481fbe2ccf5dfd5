package acceptance

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	tagging "github.com/aws/aws-sdk-go-v2/service/resourcegroupstaggingapi"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// globalRegion is where the tagging API has the resources of global services.
const globalRegion = "us-east-1"

// TestEmulatorServesTypes guards the emulator's fixes. hashicorp/aws alone creates, reads, imports and destroys the resources in
// testdata/emulator, and the tagging API has their tags.
func TestEmulatorServesTypes(t *testing.T) {
	tier.Needs(t, tier.All)
	withCLI(t, func(t *testing.T, w *Workspace) {
		ctx := t.Context()
		// Most of the time goes into waits of hashicorp/aws, which can overlap.
		w.Env = []string{"TF_CLI_ARGS_apply=-parallelism=50", "TF_CLI_ARGS_destroy=-parallelism=50"}
		must(t, w.CopyEstate(filepath.Join("testdata", "emulator")))
		provider := AWSBlock(fmt.Sprintf("region = %q", globalRegion), "max_retries = 2", `default_tags { tags = { Team = "shop" } }`)
		startAWS(t, w, bare, provider, "")
		w.Apply(ctx).Must(t)
		w.Plan(ctx).MustBeEmpty(t)
		created := w.MustState(t)

		checkTaggingAPI(t, w, created)
		checkImports(t, w, created)

		w.Destroy(ctx).Must(t)
		for arn := range listTagged(t, taggingClient(w, globalRegion)) {
			// AWS keeps these for a time after their deletion.
			if !strings.Contains(arn, ":job-definition/") {
				t.Errorf("the tagging API lists %s after the destroy", arn)
			}
		}
	})
}

func taggingClient(w *Workspace, region string) *tagging.Client {
	return tagging.New(tagging.Options{
		Region:       region,
		BaseEndpoint: aws.String(w.Proxy.URL()),
		Credentials:  credentials.NewStaticCredentialsProvider("test", "test", ""),
	})
}

// listTagged returns the ARNs of the resources that have tags.
func listTagged(t *testing.T, client *tagging.Client) map[string]bool {
	t.Helper()
	arns := map[string]bool{}
	for pages := tagging.NewGetResourcesPaginator(client, &tagging.GetResourcesInput{}); pages.HasMorePages(); {
		page, err := pages.NextPage(t.Context())
		must(t, err)
		for _, resource := range page.ResourceTagMappingList {
			if len(resource.Tags) > 0 {
				arns[aws.ToString(resource.ResourceARN)] = true
			}
		}
	}
	return arns
}

// checkTaggingAPI checks that every tagged resource is listed in its region only, and that hashicorp/aws reads what
// the tagging API writes. The tags end as they began.
func checkTaggingAPI(t *testing.T, w *Workspace, created map[string]Instance) {
	t.Helper()
	client := taggingClient(w, globalRegion)
	listed := listTagged(t, client)
	readOnly := []string{"application-autoscaling", "budgets", "scheduler", "shield", "sso"}
	written := map[string]string{}
	for address, instance := range created {
		// AWS lists neither roles nor objects.
		_, tagged := instance.Attributes["tags_all"]
		if !tagged || instance.Type == "aws_iam_role" || instance.Type == "aws_s3_object" {
			continue
		}
		arn := instance.Text("arn")
		if !listed[arn] {
			t.Errorf("the tagging API does not list %s as %q", address, arn)
			continue
		}
		out, err := client.TagResources(t.Context(), &tagging.TagResourcesInput{
			ResourceARNList: []string{arn}, Tags: map[string]string{"Added": "yes"},
		})
		must(t, err)
		failed := len(out.FailedResourcesMap) > 0
		if want := slices.Contains(readOnly, strings.Split(arn, ":")[2]); failed != want {
			t.Errorf("tagging %s: failed = %t, want %t", address, failed, want)
		}
		if !failed {
			written[address] = arn
		}
	}
	if elsewhere := listTagged(t, taggingClient(w, Region)); len(elsewhere) > 0 {
		t.Errorf("the tagging API of %s lists %v", Region, slices.Sorted(maps.Keys(elsewhere)))
	}

	plan := w.Plan(t.Context())
	plan.Must(t)
	for address := range written {
		if plan.Change(address).Action != Update {
			t.Errorf("hashicorp/aws does not see the tag that was added to %s", address)
		}
	}
	for arns := range slices.Chunk(slices.Collect(maps.Values(written)), 20) {
		_, err := client.UntagResources(t.Context(), &tagging.UntagResourcesInput{ResourceARNList: arns, TagKeys: []string{"Added"}})
		must(t, err)
	}
}

// checkImports replaces the state with imports of all resources, which must need no change.
func checkImports(t *testing.T, w *Workspace, created map[string]Instance) {
	t.Helper()
	state, err := w.StateText()
	must(t, err)
	must(t, w.ForgetState())
	var blocks strings.Builder
	for address, instance := range created {
		fmt.Fprintf(&blocks, "import {\n  to = %s\n  id = %q\n}\n", address, emulatorImportID(instance))
	}
	must(t, w.Write("imports.tf", blocks.String()))
	plan := w.Plan(t.Context())
	plan.Must(t)
	// The import of these types cannot read some arguments, in AWS too.
	incomplete := []string{"aws_cloudfront_distribution", "aws_cloudfront_function", "aws_lambda_function", "aws_s3_object"}
	for address, instance := range created {
		change := plan.Change(address)
		if !change.Importing || change.Action != Import && (change.Action != Update || !slices.Contains(incomplete, instance.Type)) {
			t.Errorf("the import of %s plans %+v", address, change)
		}
	}
	must(t, w.Remove("imports.tf"))
	must(t, w.SetStateText(state))
}

// emulatorImportID returns the import ID that the documentation of hashicorp/aws gives. For most types it is the id.
func emulatorImportID(instance Instance) string {
	format, special := map[string]string{
		"aws_api_gateway_authorizer":      "{rest_api_id}/{id}",
		"aws_api_gateway_deployment":      "{rest_api_id}/{id}",
		"aws_api_gateway_integration":     "{rest_api_id}/{resource_id}/{http_method}",
		"aws_api_gateway_method":          "{rest_api_id}/{resource_id}/{http_method}",
		"aws_api_gateway_method_settings": "{rest_api_id}/{stage_name}/{method_path}",
		"aws_api_gateway_stage":           "{rest_api_id}/{stage_name}",
		"aws_apigatewayv2_api_mapping":    "{id}/{domain_name}",
		"aws_apigatewayv2_authorizer":     "{api_id}/{id}",
		"aws_apigatewayv2_deployment":     "{api_id}/{id}",
		"aws_apigatewayv2_route":          "{api_id}/{id}",
		"aws_apigatewayv2_stage":          "{api_id}/{id}",
		"aws_appautoscaling_target":       "{service_namespace}/{resource_id}/{scalable_dimension}",
		"aws_backup_selection":            "{plan_id}|{id}",
		"aws_cloudfront_function":         "{name}",
		"aws_cloudwatch_query_definition": "arn:aws:logs:us-east-1:111122223333:query-definition:{id}",
		"aws_cognito_resource_server":     "{user_pool_id}|{identifier}",
		"aws_cognito_user_group":          "{user_pool_id}/{name}",
		"aws_cognito_user_pool_client":    "{user_pool_id}/{id}",
		"aws_kinesis_stream":              "{name}",
		"aws_s3_object":                   "{bucket}/{key}",
		"aws_ses_receipt_rule":            "{rule_set_name}:{name}",
		"aws_wafv2_ip_set":                "{id}/{name}/{scope}",
		"aws_wafv2_regex_pattern_set":     "{id}/{name}/{scope}",
		"aws_wafv2_rule_group":            "{id}/{name}/{scope}",
		"aws_wafv2_web_acl":               "{id}/{name}/{scope}",
	}[instance.Type]
	if !special {
		return instance.ID()
	}
	return regexp.MustCompile(`\{\w+\}`).ReplaceAllStringFunc(format, func(name string) string {
		return instance.Text(strings.Trim(name, "{}"))
	})
}
