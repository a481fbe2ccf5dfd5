package discovery

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// commonTypes are the 60 types that complete the most of 792 modules in public repositories.
const commonTypes = `iam_policy ssm_parameter cloudwatch_metric_alarm security_group_rule iam_instance_profile lambda_function
	iam_openid_connect_provider route sqs_queue kms_key iam_policy_attachment kms_alias sqs_queue_policy lambda_permission
	cloudwatch_event_rule cloudwatch_event_target sns_topic iam_user cloudwatch_dashboard sns_topic_subscription secretsmanager_secret
	secretsmanager_secret_version ecr_repository iam_user_policy_attachment iam_access_key iam_user_policy ecr_lifecycle_policy
	cloudwatch_log_metric_filter lambda_event_source_mapping flow_log shield_protection iam_service_linked_role instance sns_topic_policy
	s3_bucket_notification vpc_security_group_ingress_rule vpc_endpoint acm_certificate acm_certificate_validation
	lakeformation_permissions eks_access_entry ecs_task_definition s3_bucket_policy cloudwatch_event_bus ssm_document
	cloudfront_distribution lambda_function_event_invoke_config sfn_state_machine ram_principal_association db_parameter_group
	lambda_layer_version kms_replica_key iam_saml_provider route_table_association launch_template cloudwatch_log_subscription_filter
	cloudwatch_log_resource_policy vpc_security_group_egress_rule ecr_repository_policy db_subnet_group`

// nativeTypes are those of the native provider that commonTypes lacks.
const nativeTypes = `cloudwatch_log_group eip iam_role iam_role_policy iam_role_policy_attachment internet_gateway nat_gateway
	route53_record route53_zone route_table s3_bucket s3_bucket_public_access_block s3_bucket_versioning security_group subnet vpc`

func TestCommonTypesHaveACompleteListing(t *testing.T) {
	const (
		oneForParent   = "its parent has only one, which the lookup reads"
		onlyReferences = "its references are its whole identity, and the lookup reads the one that has them"
	)
	exceptions := map[string]string{
		"acm_certificate_validation":          "it only waits, and is no resource in AWS",
		"ecr_lifecycle_policy":                oneForParent,
		"ecr_repository_policy":               oneForParent,
		"iam_policy_attachment":               onlyReferences,
		"iam_role_policy_attachment":          onlyReferences,
		"iam_user_policy_attachment":          onlyReferences,
		"lakeformation_permissions":           onlyReferences,
		"lambda_function_event_invoke_config": oneForParent,
		"ram_principal_association":           onlyReferences,
		"s3_bucket_notification":              oneForParent,
		"s3_bucket_policy":                    oneForParent,
		"s3_bucket_public_access_block":       oneForParent,
		"s3_bucket_versioning":                oneForParent,
		"secretsmanager_secret_version":       "its secret has only one current version, which the lookup reads",
		"sns_topic_policy":                    oneForParent,
		"sqs_queue_policy":                    oneForParent,
	}
	for name := range strings.FieldsSeq(commonTypes + " " + nativeTypes) {
		row := awstypes.Of("aws_" + name)
		_, isListed := listerOf(row.Name)
		isListed = isListed || slices.ContainsFunc(row.Candidates, func(l *awstypes.Listing) bool { return !l.Partial && l.Arguments == "{}" })
		switch reason := exceptions[name]; {
		case isListed == (reason != ""):
			t.Errorf("%s has a complete listing: %t, and the exception %q", row.Name, isListed, reason)
		case !isListed && !row.HasLookup():
			t.Errorf("%s has neither a listing nor a lookup", row.Name)
		}
	}
}

func TestFurtherListers(t *testing.T) {
	members := func(list, body string) string { return element(list, element("member", body)) }
	stream := func(name string) string { return canned.ARN("firehose", "deliverystream/"+name) }
	for _, tt := range []similarCase{
		{typeName: "aws_acm_certificate", want: "c", shows: "domain_name=a.example", request: `"EC_prime256v1"`,
			answers: canned.Answers{"ListCertificates": {`{"CertificateSummaryList":[{"CertificateArn":"c","DomainName":"a.example"},
				{"CertificateArn":"old","Status":"VALIDATION_TIMED_OUT"}]}`}}},
		{typeName: "aws_sqs_queue", want: "https://sqs.eu-west-1.amazonaws.com/" + canned.Account + "/jobs", shows: "name=jobs", request: "MaxResults",
			answers: canned.Answers{"ListQueues": {`{"NextToken":"n"}`, `{"QueueUrls":["https://queue.example/1/jobs"]}`}}},
		{typeName: "aws_kinesis_firehose_delivery_stream", want: stream("a") + " " + stream("b"), request: `"ExclusiveStartDeliveryStreamName":"a"`,
			answers: canned.Answers{"ListDeliveryStreams": {`{"DeliveryStreamNames":["a"],"HasMoreDeliveryStreams":true}`, `{"DeliveryStreamNames":["b"]}`}}},
		{typeName: "aws_ssm_document", want: "d", request: `"Self"`, answers: canned.Answers{"ListDocuments": {`{"DocumentIdentifiers":[{"Name":"d"}]}`}}},
		{typeName: "aws_shield_protection", answers: canned.Answers{"ListProtections": {"!ResourceNotFoundException no subscription"}}},
		{typeName: "aws_db_parameter_group", want: "app", answers: canned.Answers{"DescribeDBParameterGroups": {element("DBParameterGroups",
			element("DBParameterGroup", element("DBParameterGroupName", "default.postgres16"))+
				element("DBParameterGroup", element("DBParameterGroupName", "app")))}}},
		{typeName: "aws_iam_instance_profile", want: "web", shows: "role=app", answers: canned.Answers{"ListInstanceProfiles": {
			members("InstanceProfiles", element("InstanceProfileName", "web")+members("Roles", element("RoleName", "app")))}}},
		{typeName: "aws_ecs_service", config: `"cluster":"` + canned.ARN("ecs", "cluster/main") + `"`, want: "main/web",
			answers: canned.Answers{"ListServices": {`{"serviceArns":["` + canned.ARN("ecs", "service/web") + `"]}`}}},
	} {
		tt.check(t)
	}
}
