package codefix

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// This file has what the schema of hashicorp/aws does not show.

// hasDefaultLabel reports whether hashicorp/aws gives an argument the text "Managed by Terraform" unless the code sets it.
func hasDefaultLabel(typeName, argument string) bool {
	isOfType := func(suffix string) bool { return strings.HasSuffix(typeName, suffix) }
	return awstypes.HasRole(typeName, argument, awstypes.RoleLabel) && slices.ContainsFunc([]string{
		"_security_group", "_subnet_group", "_parameter_group", "_route53_zone", "_origin_access_control", "_api_gateway_api_key",
	}, isOfType)
}

// conflict reports whether hashicorp/aws rejects a block that has both of two arguments. Its schema does not show that, so the
// names decide. A pair that is wrongly taken for a conflict only turns an edit into advice.
func conflict(a, b string) bool { return a != b && (excludes(a, b) || excludes(b, a)) }

func excludes(a, b string) bool {
	// Two spellings of one value, as in name_prefix, user_data_base64, password_wo and availability_zone_id.
	if suffix, ok := strings.CutPrefix(b, a); ok && slices.Contains([]string{"_prefix", "_base64", "_wo", "_id", "_url", "_extended"}, suffix) {
		return true
	}
	// Two ways to name one resource, as in launch_template_id and launch_template_name.
	if stem, ok := strings.CutSuffix(a, "id"); ok && (stem == "" || strings.HasSuffix(stem, "_")) && (b == stem+"name" || b == stem+"arn") {
		return true
	}
	return slices.ContainsFunc([][]string{
		{"password", "password_wo", "master_password", "master_password_wo", "manage_master_user_password", "manage_master_password"},
		{"subnets", "subnet_mapping"},
		{"availability_zones", "vpc_zone_identifier"},
		{"cidr_block", "ipv4_netmask_length"},
		{"ipv6_cidr_block", "ipv6_netmask_length", "assign_generated_ipv6_cidr_block"},
		{"ipv6_addresses", "ipv6_address_count"},
		{"value", "value_wo", "insecure_value"},
		{"secret_string", "secret_binary"},
		{"alias", "records"},
		{"alias", "ttl"},
		{"kms_master_key_id", "sqs_managed_sse_enabled"},
		{"filename", "s3_bucket", "image_uri"},
		{"content", "content_base64", "source"},
		{"acl", "grant", "access_control_policy"},
		{"launch_configuration", "launch_template", "mixed_instances_policy"},
		{"launch_type", "capacity_provider_strategy"},
		{"statistic", "extended_statistic", "metric_query"},
		{"metric_name", "metric_query"},
		{"threshold", "threshold_metric_id"},
		{"cidr_ipv4", "cidr_ipv6", "prefix_list_id", "referenced_security_group_id"},
		{"source_security_group_id", "cidr_blocks"},
		{"destination_cidr_block", "destination_ipv6_cidr_block", "destination_prefix_list_id"},
		{"gateway_id", "nat_gateway_id", "transit_gateway_id", "vpc_endpoint_id", "vpc_peering_connection_id", "egress_only_gateway_id"},
		{"acm_certificate_arn", "iam_certificate_id", "cloudfront_default_certificate"},
		{"cache_policy_id", "forwarded_values"},
		{"input", "input_path", "input_transformer"},
		{"username_attributes", "alias_attributes"},
		{"num_cache_clusters", "num_node_groups"},
	}, func(group []string) bool { return slices.Contains(group, a) && slices.Contains(group, b) })
}
