package discovery

import "github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"

// listerOf returns the lister of a type, from any of the tables in this file.
func listerOf(typeName string) (lister, bool) {
	typeName = awstypes.Name(typeName)
	if how, ok := listers[typeName]; ok {
		return how, true
	} else if how, ok := furtherListers[typeName]; ok {
		return how, true
	}
	name := awstypes.Of(typeName).Search
	parent, ok := searchParents[name]
	if !ok {
		return lister{}, false
	}
	return listerOfSearch(searches[name].run, parent), true
}

// listers has the types whose services this package can call. Others are listed through hashicorp/aws.
var listers = map[string]lister{
	"aws_api_gateway_api_key":                {run: allAPIKeys},
	"aws_api_gateway_rest_api":               {run: allRestAPIs},
	"aws_api_gateway_usage_plan":             {run: allUsagePlans},
	"aws_api_gateway_vpc_link":               {run: allRestLinks},
	"aws_apigatewayv2_api":                   {run: allHTTPAPIs},
	"aws_apigatewayv2_vpc_link":              {run: allHTTPLinks},
	"aws_autoscaling_group":                  {run: allScalingGroups},
	"aws_backup_plan":                        {run: allBackupPlans},
	"aws_cloudfront_cache_policy":            {run: allCachePolicies},
	"aws_cloudfront_distribution":            {run: allDistributions},
	"aws_cloudfront_origin_access_control":   {run: allOriginAccessControls},
	"aws_cloudfront_response_headers_policy": {run: allResponseHeadersPolicies},
	"aws_cloudwatch_event_rule":              {run: allEventRules, needs: "event_bus_name"},
	"aws_cloudwatch_log_delivery":            {run: allDeliveries},
	"aws_cloudwatch_log_group":               {run: allLogGroups, scope: "name name_prefix"},
	"aws_codebuild_project":                  {run: allBuildProjects},
	"aws_customer_gateway":                   {run: allCustomerGateways},
	"aws_default_network_acl":                {run: keeping(true, allNetworkACLs)},
	"aws_default_route_table":                {run: keeping(true, allRouteTables)},
	"aws_default_security_group":             {run: keeping(true, allSecurityGroups), scope: "vpc_id", inDefaultVPC: true},
	"aws_default_subnet":                     {run: keeping(true, allSubnets), scope: "availability_zone"},
	"aws_default_vpc":                        {run: keeping(true, allVPCs)},
	"aws_default_vpc_dhcp_options":           {run: keeping(true, allDHCPOptions)},
	"aws_ebs_volume":                         {run: allVolumes},
	"aws_ec2_capacity_reservation":           {run: allCapacityReservations},
	"aws_ec2_managed_prefix_list":            {run: allPrefixLists},
	"aws_ec2_transit_gateway":                {run: allTransitGateways},
	"aws_ec2_transit_gateway_route_table":    {run: allTransitRouteTables, scope: "transit_gateway_id"},
	"aws_ec2_transit_gateway_vpc_attachment": {run: allTransitAttachments},
	"aws_ecs_task_definition":                {run: allTaskDefinitions, scope: "family"},
	"aws_egress_only_internet_gateway":       {run: allEgressOnlyGateways},
	"aws_eip":                                {run: allAddresses},
	"aws_flow_log":                           {run: allFlowLogs},
	"aws_iam_instance_profile":               {run: instanceProfiles.all},
	"aws_iam_policy":                         {run: policies.all},
	"aws_iam_role":                           {run: allRoles},
	"aws_iam_service_linked_role":            {run: allServiceLinkedRoles},
	"aws_instance":                           {run: allInstances, scope: "subnet_id", widens: true},
	"aws_internet_gateway":                   {run: allInternetGateways},
	"aws_key_pair":                           {run: allKeyPairs},
	"aws_kms_external_key":                   {run: keyKind{external: true}.all},
	"aws_kms_key":                            {run: keyKind{}.all},
	"aws_kms_replica_external_key":           {run: keyKind{external: true, replica: true}.all},
	"aws_kms_replica_key":                    {run: keyKind{replica: true}.all},
	"aws_lambda_code_signing_config":         {run: allCodeSigningConfigs},
	"aws_lambda_event_source_mapping":        {run: allEventSourceMappings, needs: "function_name"},
	"aws_lambda_function":                    {run: allFunctions},
	"aws_launch_template":                    {run: allLaunchTemplates},
	"aws_lb_listener_rule":                   {run: allListenerRules, needs: "listener_arn"},
	"aws_nat_gateway":                        {run: allNATGateways, scope: "subnet_id", widens: true},
	"aws_network_acl":                        {run: keeping(false, allNetworkACLs), scope: "vpc_id", widens: true},
	"aws_network_interface":                  {run: allInterfaces, scope: "subnet_id", widens: true},
	"aws_organizations_policy":               {run: allOrganizationPolicies, needs: "type"},
	"aws_route53_delegation_set":             {run: allDelegationSets},
	"aws_route53_health_check":               {run: allHealthChecks},
	"aws_route53_resolver_endpoint":          {run: allResolverEndpoints},
	"aws_route53_resolver_rule":              {run: allResolverRules},
	"aws_route53_zone":                       {run: allZones, scope: "name"},
	"aws_route_table":                        {run: allRouteTables, scope: "vpc_id", widens: true},
	"aws_s3_bucket":                          {run: allBuckets},
	"aws_s3_bucket_object":                   {run: allObjects, needs: "bucket", pages: objectPages},
	"aws_s3_object":                          {run: allObjects, needs: "bucket", pages: objectPages},
	"aws_secretsmanager_secret":              {run: allSecrets, scope: "name"},
	"aws_security_group":                     {run: allSecurityGroups, scope: "vpc_id", inDefaultVPC: true, widens: true},
	"aws_sns_topic":                          {run: allTopics},
	"aws_spot_instance_request":              {run: allSpotRequests},
	"aws_ssm_parameter":                      {run: allParameters},
	"aws_ssoadmin_permission_set":            {run: allPermissionSets, needs: "instance_arn"},
	"aws_subnet":                             {run: allSubnets, scope: "vpc_id", widens: true},
	"aws_vpc":                                {run: allVPCs},
	"aws_vpc_block_public_access_exclusion":  {run: allAccessExclusions},
	"aws_vpc_dhcp_options":                   {run: allDHCPOptions},
	"aws_vpc_endpoint":                       {run: allEndpoints, scope: "vpc_id", widens: true},
	"aws_vpc_peering_connection":             {run: allPeerings},
	"aws_vpc_security_group_egress_rule":     {run: allRules(true), scope: "security_group_id", widens: true},
	"aws_vpc_security_group_ingress_rule":    {run: allRules(false), scope: "security_group_id", widens: true},
	"aws_vpn_connection":                     {run: allVPNConnections},
	"aws_vpn_gateway":                        {run: allVPNGateways},
}

// furtherListers serve only the search for resources without ownership tags, so that a recovery needs no permission for them.
var furtherListers = map[string]lister{
	"aws_api_gateway_stage":                  {run: allRestStages, needs: "rest_api_id"},
	"aws_apigatewayv2_stage":                 {run: allHTTPStages, needs: "api_id"},
	"aws_cloudwatch_log_metric_filter":       {run: allMetricFilters, needs: "log_group_name"},
	"aws_cloudwatch_log_subscription_filter": {run: allSubscriptionFilters, needs: "log_group_name"},
	"aws_internet_gateway_attachment":        {run: allGatewayAttachments, place: "vpc_id internet_gateway_id"},
	"aws_lambda_alias":                       {run: allFunctionAliases, needs: "function_name"},
	"aws_route":                              {run: allRoutes, scope: "route_table_id", needs: "route_table_id", widens: true},
	"aws_route53_record":                     {run: allRecords, needs: "zone_id"},
	"aws_route_table_association":            {run: allTableAssociations, scope: "subnet_id", place: "subnet_id gateway_id", widens: true},
	"aws_security_group_rule": {
		run: allRuleParts, scope: "security_group_id", needs: "security_group_id", widens: true,
		place: "type protocol from_port to_port cidr_blocks ipv6_cidr_blocks prefix_list_ids source_security_group_id self",
	},
	"aws_volume_attachment": {run: allVolumeAttachments, place: "device_name instance_id volume_id"},
}

// searchParents has the searches that can list all children of a parent, with the arguments that name that parent.
var searchParents = map[string]string{
	"accelerator_listeners":      "accelerator_arn",
	"access_keys":                "user",
	"backup_selections":          "plan_id",
	"event_targets":              "event_bus_name rule",
	"group_policies":             "group",
	"http_authorizers":           "api_id",
	"http_deployments":           "api_id",
	"http_integration_responses": "api_id integration_id",
	"http_integrations":          "api_id",
	"http_mappings":              "domain_name",
	"http_models":                "api_id",
	"http_route_responses":       "api_id route_id",
	"http_routes":                "api_id",
	"ipv4_associations":          "vpc_id",
	"ipv6_associations":          "vpc_id",
	"key_groups":                 "",
	"kms_aliases":                "target_key_id",
	"kms_grants":                 "key_id",
	"lambda_permissions":         "function_name qualifier",
	"layer_versions":             "layer_name",
	"public_keys":                "",
	"query_logs":                 "zone_id",
	"rest_authorizers":           "rest_api_id",
	"rest_deployments":           "rest_api_id",
	"rest_resources":             "rest_api_id",
	"rest_validators":            "rest_api_id",
	"role_policies":              "role",
	"ssh_keys":                   "username encoding",
	"subscriptions":              "topic_arn",
	"user_policies":              "user",
}
