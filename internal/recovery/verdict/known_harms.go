package verdict

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file lists the arguments whose change does more than both values show.

// harm is what the change of some arguments does.
type harm struct {
	kind Kind
	// text has %s for the address.
	text string
	// places matches a type and the names of a place, with a space between them.
	places *regexp.Regexp
	// applies, if set, limits the harm to some values. A value that is not known always counts.
	applies func(c report.Change, v report.Values) bool
}

func places(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`^(?:` + strings.Join(patterns, "|") + `)(?:\.|$)`)
}

var knownHarms = []harm{
	{DeletesData, "DELETES the older data of %s", places(
		`aws_cloudwatch_log_group retention_in_days`,
	), keepsForLess},
	{DeletesData, "DELETES the older data of %s", places(
		`aws_\w+ (?:backup_retention_period|snapshot_retention_limit|automated_snapshot_retention_period|automatic_backup_retention_days)`,
		`aws_(?:kinesis_stream|cloudtrail_event_data_store) retention_period`, `aws_kinesis_video_stream data_retention_in_hours`,
		`aws_dynamodb_table point_in_time_recovery`, `aws_timestreamwrite_table retention_properties`,
		`aws_sqs_queue message_retention_seconds`,
	), isLowered},
	{DeletesData, "may DELETE objects of %s by their age", places(
		`aws_s3_bucket_lifecycle_configuration rule`, `aws_s3_bucket lifecycle_rule`, `aws_dynamodb_table ttl`,
	), mayExpireMore},
	{SetsSecret, "sets a new secret on %s", places(`\w+ (?:\w+\.)*\w+_wo_(?:version|revision)`), nil},
	{SetsSecret, "sets a new password on %s", places(`aws_\w+ manage_(?:master|master_user|admin)_password`), isSet},
	{SetsSecret, "sends the configured credentials to %s", places( // AWS does not return them, and the provider sends them along
		`aws_cloudwatch_event_connection (?:description|authorization_type|auth_parameters|kms_key_identifier)`,
		`aws_dms_endpoint (?:server_name|port|username|database_name)`,
	), nil},
	{SetsSecret, "writes the value of %s again", places( // without a new version, hashicorp/aws sends an empty value, and fails
		`aws_ssm_parameter (?:description|allowed_pattern|key_id|tier|type)`,
	), hasWriteOnlyValue},
	{RemovesMembers, "DETACHES the role of %s", places(`aws_iam_instance_profile role`), hadValue},
	{RemovesMembers, "DETACHES the instance profile of %s", places(`aws_instance iam_instance_profile`), hadValue},
	{Stops, "stops the server %s and starts it again", places(
		`aws_instance (?:instance_type|user_data|user_data_base64|capacity_reservation_specification|cpu_options)`,
		`aws_sagemaker_notebook_instance (?:instance_type|volume_size|role_arn|lifecycle_config_name|root_access|platform_identifier)`,
	), nil},
	{Stops, "restarts %s", places(
		`aws_\w+ (?:instance_class|db_cluster_instance_class|replication_instance_class|node_type|host_instance_type|engine_version|engine)`,
		`aws_(?:db_instance|rds_cluster|docdb_cluster|neptune_cluster|redshift_cluster) (?:port|db_subnet_group_name|identifier|ca_cert_identifier)`,
		`aws_redshift_cluster (?:number_of_nodes|encrypted)`, `aws_eks_cluster version`,
		`aws_eks_node_group (?:version|release_version|launch_template)`, `aws_ecs_service triggers`,
	), nil},
	{Stops, "replaces the servers of %s", places(
		`aws_autoscaling_group (?:launch_template|launch_configuration|mixed_instances_policy)`,
	), refreshesInstances},
	{Stops, "stops some of the servers, tasks or pods of %s", places(
		`aws_\w+ (?:scaling_config\.)?(?:desired_capacity|desired_count|desired_size|max_size|num_cache_nodes|num_cache_clusters|num_node_groups)`,
		`aws_\w+ replicas_per_node_group`, `aws_(?:opensearch|elasticsearch)_domain cluster_config\.instance_count`,
		`kubernetes_\w+ (?:manifest\.)?spec\.replicas`,
	), isLowered},
	{Stops, "switches %s off", places(
		`aws_\w+ (?:enabled|is_enabled|enable_logging|state|status)`,
	), isSwitchedOff},
	{Stops, "stops all invocations of %s", places(`aws_lambda_function reserved_concurrent_executions`), becomesZero},
	{UploadsCode, "deploys other code to %s", places(
		`aws_lambda_function (?:filename|s3_bucket|s3_key|s3_object_version|image_uri|source_code_hash|code_sha256)`,
		`aws_lambda_alias function_version`, `aws_synthetics_canary (?:zip_file|s3_bucket|s3_key|s3_version)`,
		`aws_(?:cloudfront_function|appsync_function|appsync_resolver) code`, `aws_ecs_service task_definition`,
		`aws_elastic_beanstalk_environment version_label`, `aws_api_gateway_stage deployment_id`,
		`aws_apprunner_service source_configuration\.image_repository\.image_identifier`,
		`aws_cloudformation_stack(?:_set)? template_(?:body|url)`, `helm_release (?:chart|version|repository)`, `kubernetes_\w+ .*\.image`,
	), nil},
	{UploadsCode, "uploads the configured content to %s", places( // S3 cannot change the metadata of an object alone
		`aws_s3_(?:bucket_)?object (?:source|source_hash|etag|content\w*|cache_control|metadata|storage_class|website_redirect)`,
		`aws_s3_(?:bucket_)?object (?:kms_key_id|server_side_encryption|bucket_key_enabled|checksum_algorithm)`,
	), nil},
	{Stops, "restarts the pods of %s", places(
		`kubernetes_(?:deployment|stateful_set|daemon_?set)\w* spec\.template`, `kubernetes_manifest manifest\.spec\.template`,
	), nil},
}

// knownHarm returns the first harm that applies to a difference or to one of its parts, or nil.
func knownHarm(c report.Change, d report.Difference) *harm {
	parts := d.Parts
	if len(parts) == 0 {
		parts = []report.Part{{Values: d.Values}}
	}
	for n, h := range knownHarms {
		if slices.ContainsFunc(parts, func(p report.Part) bool {
			return h.places.MatchString(c.Type+" "+namesOf(d.Argument, p)) && (h.applies == nil || d.Kind == report.NotKnown || h.applies(c, p.Values))
		}) {
			return &knownHarms[n]
		}
	}
	return nil
}

// namesOf joins the names that lead to a part, without the labels of blocks.
func namesOf(argument string, p report.Part) string {
	for _, step := range p.Steps {
		if step.Name != "" && step.Label == "" {
			argument += "." + step.Name
		}
	}
	return argument
}

// amount returns a number, or 1 for true. Null and a value that is neither count as 0.
func amount(value any) float64 {
	if value == true {
		return 1
	}
	n, _ := strconv.ParseFloat(fmt.Sprint(value), 64)
	return n
}

func isLowered(_ report.Change, v report.Values) bool {
	return v.Masked || amount(v.Configured) < amount(v.Live)
}

// keepsForLess is isLowered for a retention in which 0 means forever.
func keepsForLess(c report.Change, v report.Values) bool {
	return v.Masked || amount(v.Configured) > 0 && (amount(v.Live) == 0 || isLowered(c, v))
}

// mayExpireMore is false for a new rule without an expiration, a rule that is removed or switched off, and a later expiration.
func mayExpireMore(c report.Change, v report.Values) bool {
	if rule, isBlock := v.Configured.(map[string]any); isBlock {
		isSet := func(name string) bool { blocks, _ := rule[name].([]any); return len(blocks) > 0 }
		return isSet("expiration") || isSet("noncurrent_version_expiration") || rule["attribute_name"] != nil && rule["enabled"] == true
	}
	_, isRemoved := v.Live.(map[string]any)
	isLater := amount(v.Live) > 0 && amount(v.Configured) > amount(v.Live)
	return !isRemoved && !isLater && !isSwitchedOff(c, v)
}

func becomesZero(_ report.Change, v report.Values) bool { return fmt.Sprint(v.Configured) == "0" }

// isSet is false for a switch that is off on both sides, where an import has left it null.
func isSet(_ report.Change, v report.Values) bool { return amount(v.Configured) != amount(v.Live) }

func hadValue(_ report.Change, v report.Values) bool { return v.Live != nil && v.Live != "" }

func isSwitchedOff(_ report.Change, v report.Values) bool {
	isOn := func(value any) bool {
		word := strings.ToLower(fmt.Sprint(value))
		return word == "true" || word == "active" || word == "running" || word == "available" || strings.HasPrefix(word, "enabled")
	}
	return isOn(v.Live) && !isOn(v.Configured)
}

func hasWriteOnlyValue(c report.Change, _ report.Values) bool {
	return slices.Contains(c.SetArguments, "value_wo_version")
}

func refreshesInstances(c report.Change, _ report.Values) bool {
	return slices.Contains(c.SetArguments, "instance_refresh")
}
