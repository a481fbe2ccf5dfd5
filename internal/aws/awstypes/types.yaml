# One row for each resource type of hashicorp/aws that needs more than its schemas tell, sorted by name.
# Type in type.go documents the columns, and format.go the {placeholders}.

# The roles that arguments have in every type. Role in roles.go describes them. In a name, * stands for any letters.
'*':
  roles:
    parent: [
      vpc_id, subnet_id, subnet_ids, security_group_id, parent_id, api_id, rest_api_id, file_system_id, transit_gateway_id,
      user_pool_id, namespace_id, application_id, server_id, instance_id, load_balancer_arn, listener_arn, event_source_arn,
      resource_arn, accelerator_arn, cluster, cluster_name, cluster_identifier, function_name]
    name: [name, bucket, identifier, family, email, cidr_block, cidr_ipv4, path_part, '*_name', '*_identifier']
    selective: [name, cidr_block]
    generated: [name, bucket, identifier, key_name]
    label: [description, comment]
    place: [availability_zone, port, from_port, to_port, priority]
    unique_name: ['*name*', '*identifier*', '*email*', '*family*', '*token*']
    child_name: [key, route_key, domain, statement_id, target_id]
    arbitrary_name: [statement_id, target_id]
    holds: [allocation_id]
    policy: ['*policy']
    secret: ['*secret*', '*password*']
    incidental: [region, timeouts, 'tofu_*']
    endpoint: [api_endpoint, dns_name, domain_name, public_ip, url]
    shown: [description, comment, vpc_id, subnet_id, public_ip, private_ip, created, create_time, created_date]
    shown_document: [assume_role_policy, condition, policy, vpc]
    shown_in_document: [host_header.values, path_pattern.values, Statement.Resource, Statement.Principal.AWS, vpc_id]
    secret_key: [
      '*secret*', '*password*', '*passwd*', '*passphrase*', '*pass', '*pwd', '*token', '*credential*', '*apikey*', '*accesskey*',
      '*privatekey*', '*sharedkey*', '*authkey*', '*licensekey*', '*externalid', '*connectionstring*', '*webhook*', authorization,
      '*referer', '*useragent', '*encryptioncontext*', '*customerkey*']
    may_hold_secret: [
      'user_data*', 'environment', 'environment_variable*', '*variables', container_definitions, '*header', '*headers', '*header_value',
      query_string, search_string, setting, content, content_base64, '*body', input, input_template, definition,
      buildspec, '*_script', args, command, commands, plaintext]
    members: [
      '*_ids', '*_arns', ingress, egress, route, inline_policy, vpc, security_groups, subnets, instances, load_balancers, layers,
      users, records, topic, queue, lambda_function]
    provider_setting: [
      timeouts, region, triggers, instance_refresh, tags, tags_all, name_prefix, bucket_prefix, 'force_*', 'skip_*', 'wait_*',
      'final_*', 'replace_*', 'replacement_*', '*_timeout', '*_wo_version', '*_name_prefix', '*_on_destroy', '*_on_delete',
      '*identifier_prefix']

aws_accessanalyzer_analyzer:
  arn: [{format: 'access-analyzer:analyzer/{analyzer_name}', import_id: '{analyzer_name}'}]
  tag_update: plain
aws_accessanalyzer_archive_rule: {import_id: '{analyzer_name}/{rule_name}'}
aws_account_alternate_contact: {import_id: '{account_id/}{alternate_contact_type}'}
# Its update renews a certificate that is due, so tag_update is not plain.
aws_acm_certificate:
  arn: [{format: 'acm:certificate/{id}', import_id: '{arn}'}]
  list_resource: partial
  dead_if: {status: [FAILED]}
aws_acm_certificate_validation:
  state_id: '{certificate_arn}'
  create: harmless
  recreated: 'it waits for the certificate, and makes nothing'
aws_acmpca_certificate_authority: {arn: [{format: 'acm-pca:certificate-authority/{id}', import_id: '{arn}'}]}
aws_alb: {alias_of: aws_lb}
aws_alb_listener: {alias_of: aws_lb_listener}
aws_alb_listener_certificate: {alias_of: aws_lb_listener_certificate}
aws_alb_listener_rule: {alias_of: aws_lb_listener_rule}
aws_alb_target_group: {alias_of: aws_lb_target_group}
aws_alb_target_group_attachment: {alias_of: aws_lb_target_group_attachment}
aws_ami: {arn: [{format: 'ec2:image/{id}', import_id: '{id}'}], id_prefix: ami}
aws_ami_copy:
  same_arn_as: aws_ami
  rejects_import: true
  unique: [[name]]
  candidates: # without disabled images
    - name: aws_ami_ids
      arguments: '{"owners":["self"],"filter":[{"name":"name","values":["{name}"]}]}'
      for_each: ids
      import_id: '{ids}'
      partial: true
aws_ami_from_instance:
  same_arn_as: aws_ami
  rejects_import: true
  unique: [[name]]
  candidates: # without disabled images
    - name: aws_ami_ids
      arguments: '{"owners":["self"],"filter":[{"name":"name","values":["{name}"]}]}'
      for_each: ids
      import_id: '{ids}'
      partial: true
aws_ami_launch_permission:
  import_id: '[{account_id}][{group}][{organization_arn}][{organizational_unit_arn}]/{image_id}'
aws_amplify_backend_environment: {import_id: '{app_id}/{environment_name}'}
aws_amplify_branch: {listed_id: '{app_id}/{branch_name}'}
aws_amplify_domain_association: {import_id: '{app_id}/{domain_name}'}
aws_api_gateway_account: {import_id: api-gateway-account, create: idempotent}
aws_api_gateway_api_key: {arn: [{format: 'apigateway:/apikeys/{id}', import_id: '{id}'}], confidential: name}
aws_api_gateway_authorizer:
  search: rest_authorizers
  parent: aws_api_gateway_rest_api
  parent_id: '{rest_api_id}'
  create: new
aws_api_gateway_base_path_mapping:
  import_id: '{domain_name}/[{base_path}][/{domain_name_id}]'
  parent: aws_api_gateway_rest_api
  parent_id: '{api_id}'
  create: new
aws_api_gateway_deployment:
  search: rest_deployments
  parent: aws_api_gateway_rest_api
  parent_id: '{rest_api_id}'
  create: new
  recreated: the API is deployed again
aws_api_gateway_documentation_version: {import_id: '{rest_api_id}/{version}'}
aws_api_gateway_domain_name:
  arn:
    - {format: 'apigateway:/domainnames/{domain_name+}', import_id: '{domain_name}'}
    - {format: 'apigateway:/domainnames/{domain_name+}+{id}', import_id: '{domain_name}/{id}'}
aws_api_gateway_domain_name_access_association: {listed_id: '{arn}'}
aws_api_gateway_gateway_response:
  import_id: '{rest_api_id}/{response_type}'
  parent: aws_api_gateway_rest_api
  create: idempotent
aws_api_gateway_integration:
  import_id: '{rest_api_id}/{resource_id}/{http_method}'
  parent: aws_api_gateway_rest_api
  create: idempotent
aws_api_gateway_integration_response:
  import_id: '{rest_api_id}/{resource_id}/{http_method}/{status_code}'
  parent: aws_api_gateway_rest_api
  create: idempotent
aws_api_gateway_method:
  import_id: '{rest_api_id}/{resource_id}/{http_method}'
  parent: aws_api_gateway_rest_api
  create: new
aws_api_gateway_method_response:
  import_id: '{rest_api_id}/{resource_id}/{http_method}/{status_code}'
  parent: aws_api_gateway_rest_api
  create: new
aws_api_gateway_method_settings:
  import_id: '{rest_api_id}/{stage_name}/{method_path}'
  parent: aws_api_gateway_rest_api
  create: idempotent
aws_api_gateway_model: {import_id: '{rest_api_id}/{name}', parent: aws_api_gateway_rest_api, create: new}
aws_api_gateway_request_validator:
  search: rest_validators
  parent: aws_api_gateway_rest_api
  parent_id: '{rest_api_id}'
  create: new
aws_api_gateway_resource:
  search: rest_resources
  parent: aws_api_gateway_rest_api
  parent_id: '{rest_api_id}'
  create: new
aws_api_gateway_rest_api: {arn: [{format: 'apigateway:/restapis/{id}', import_id: '{id}'}], tag_update: plain}
aws_api_gateway_rest_api_policy: {import_id: '{rest_api_id}', parent: aws_api_gateway_rest_api, create: idempotent}
aws_api_gateway_rest_api_put: {unrecoverable: it stores the result of an action}
aws_api_gateway_stage:
  arn: [{format: 'apigateway:/restapis/{rest_api_id}/stages/{stage_name}', import_id: '{rest_api_id}/{stage_name}'}]
  tag_update: plain
aws_api_gateway_usage_plan: {arn: [{format: 'apigateway:/usageplans/{id}', import_id: '{id}'}]}
aws_api_gateway_usage_plan_key: {import_id: '{usage_plan_id}/{key_id}', parent: aws_api_gateway_usage_plan, create: new}
aws_api_gateway_vpc_link: {arn: [{format: 'apigateway:/vpclinks/{id}', import_id: '{id}'}]}
aws_apigatewayv2_api: {arn: [{format: 'apigateway:/apis/{id}', import_id: '{id}'}], tag_update: plain}
aws_apigatewayv2_api_mapping: {search: http_mappings, parent: aws_apigatewayv2_api, parent_id: '{api_id}', create: new}
aws_apigatewayv2_authorizer:
  search: http_authorizers
  parent: aws_apigatewayv2_api
  parent_id: '{api_id}'
  create: new
aws_apigatewayv2_deployment:
  search: http_deployments
  parent: aws_apigatewayv2_api
  parent_id: '{api_id}'
  recreated: the API is deployed again
aws_apigatewayv2_domain_name: {arn: [{format: 'apigateway:/domainnames/{domain_name+}', import_id: '{domain_name}'}]}
aws_apigatewayv2_integration:
  search: http_integrations
  parent: aws_apigatewayv2_api
  parent_id: '{api_id}'
  create: new
  recreated: another integration is created
aws_apigatewayv2_integration_response:
  search: http_integration_responses
  parent: aws_apigatewayv2_api
  parent_id: '{api_id}'
aws_apigatewayv2_model: {search: http_models, parent: aws_apigatewayv2_api, parent_id: '{api_id}'}
aws_apigatewayv2_route: {search: http_routes, parent: aws_apigatewayv2_api, parent_id: '{api_id}', create: new}
aws_apigatewayv2_route_response: {search: http_route_responses, parent: aws_apigatewayv2_api, parent_id: '{api_id}'}
aws_apigatewayv2_stage:
  arn: [{format: 'apigateway:/apis/{api_id}/stages/{name}', import_id: '{api_id}/{name}'}]
  tag_update: plain
aws_apigatewayv2_vpc_link: {arn: [{format: 'apigateway:/vpclinks/{id}', import_id: '{id}'}]}
aws_app_cookie_stickiness_policy: {import_id: '{load_balancer}:{lb_port}:{name}'}
aws_appautoscaling_policy:
  import_id: '{service_namespace}/{resource_id}/{scalable_dimension}/{name}'
  parent: aws_appautoscaling_target
  parent_id: '{service_namespace}/{resource_id}/{scalable_dimension}'
  create: idempotent
aws_appautoscaling_scheduled_action:
  state_id: '{name}-{service_namespace}-{resource_id}'
  key: '{service_namespace} {resource_id} {scalable_dimension} {name}'
  parent: aws_appautoscaling_target
  parent_id: '{service_namespace}/{resource_id}/{scalable_dimension}'
  create: idempotent
aws_appautoscaling_target:
  arn:
    - format: 'application-autoscaling:scalable-target/{id}'
      import_id: '{service_namespace}/{resource_id}/{scalable_dimension}'
      incomplete: 'it names what is scaled, and the ARN contains an id'
  tag_update: plain
  tags_need: arn
  list_resource: partial
aws_appconfig_configuration_profile:
  arn:
    - {format: 'appconfig:application/{application_id}/configurationprofile/{id}', import_id: '{id}:{application_id}'}
aws_appconfig_deployment: {listed_id: '{application_id}/{environment_id}/{id}'}
aws_appconfig_environment: {listed_id: '{id}:{application_id}'}
aws_appfabric_app_bundle: {listed_id: '{arn}'}
aws_appfabric_ingestion: {listed_id: '{app_bundle_arn},{arn}'}
aws_appflow_flow: {listed_id: '{name}', version5_arn: 'arn:{partition}:appflow:{region}:{account}:flow/{name}'}
aws_appintegrations_event_integration: {listed_id: '{name}'}
aws_applicationinsights_application: {listed_id: '{resource_group_name}'}
aws_appmesh_gateway_route: {listed_id: '{mesh_name}/{virtual_gateway_name}/{name}'}
aws_appmesh_mesh: {listed_id: '{name}'}
aws_appmesh_route: {listed_id: '{mesh_name}/{virtual_router_name}/{name}'}
aws_appmesh_virtual_gateway: {listed_id: '{mesh_name}/{name}'}
aws_appmesh_virtual_node: {listed_id: '{mesh_name}/{name}'}
aws_appmesh_virtual_router: {listed_id: '{mesh_name}/{name}'}
aws_appmesh_virtual_service: {listed_id: '{mesh_name}/{name}'}
aws_apprunner_auto_scaling_configuration_version: {listed_id: '{arn}'}
aws_apprunner_connection: {listed_id: '{connection_name}'}
aws_apprunner_custom_domain_association: {import_id: '{domain_name},{service_arn}'}
aws_apprunner_default_auto_scaling_configuration_version: {import_id: '{region}'}
aws_apprunner_deployment: {unrecoverable: it stores the result of an action}
aws_apprunner_observability_configuration: {listed_id: '{arn}'}
aws_apprunner_service: {listed_id: '{arn}'}
aws_apprunner_vpc_connector: {listed_id: '{arn}'}
aws_apprunner_vpc_ingress_connection: {listed_id: '{arn}'}
aws_appstream_directory_config: {import_id: '{directory_name}'}
aws_appstream_fleet_stack_association: {import_id: '{fleet_name}/{stack_name}'}
aws_appstream_image_builder: {listed_id: '{name}'}
aws_appstream_user: {import_id: '{user_name}/{authentication_type}'}
aws_appstream_user_stack_association: {import_id: '{user_name}/{authentication_type}/{stack_name}'}
aws_appsync_api: {arn: [{format: 'appsync:apis/{id}', import_id: '{id}'}]}
aws_appsync_api_cache: {import_id: '{api_id}', parent: aws_appsync_graphql_api}
aws_appsync_channel_namespace: {listed_id: '{api_id},{name}'}
aws_appsync_datasource: {import_id: '{api_id}-{name}', parent: aws_appsync_graphql_api}
aws_appsync_domain_name: {import_id: '{domain_name}'}
aws_appsync_domain_name_api_association: {import_id: '{domain_name}'}
aws_appsync_graphql_api: {arn: [{format: 'appsync:apis/{id}', import_id: '{id}'}]}
aws_appsync_resolver: {import_id: '{api_id}-{type}-{field}', parent: aws_appsync_graphql_api}
aws_arcregionswitch_plan: {listed_id: '{arn}'}
aws_athena_capacity_reservation: {listed_id: '{name}'}
aws_athena_data_catalog: {arn: [{format: 'athena:datacatalog/{name...}', import_id: '{name}'}]}
aws_athena_database: {import_id: '{name}', create: new}
aws_athena_named_query:
  data_source:
    name: aws_athena_named_query
    arguments: '{"name":"{name}","workgroup":"{workgroup}"}'
    import_id: '{id}'
  parent: aws_athena_workgroup
  parent_id: '{workgroup}'
  create: new
  recreated: another query of the same name is made
aws_athena_prepared_statement: {import_id: '{workgroup}/{name}'}
aws_athena_workgroup: {arn: [{format: 'athena:workgroup/{name}', import_id: '{name}'}], tag_update: plain}
aws_auditmanager_organization_admin_account_registration: {import_id: '{admin_account_id}'}
aws_autoscaling_attachment:
  state_id: '{autoscaling_group_name}-[{elb}][{lb_target_group_arn}]'
  key: '{autoscaling_group_name} [{elb}][{lb_target_group_arn}]'
  parent: aws_autoscaling_group
  parent_id: '{autoscaling_group_name}'
  create: idempotent
# An update starts an instance refresh if "tag" is a trigger.
aws_autoscaling_group:
  arn: [{format: 'autoscaling:autoScalingGroup:{id}:autoScalingGroupName/{name...}', import_id: '{name}'}]
  listing: autoscaling
  tag_update: direct_only
  tag_blocks: true
aws_autoscaling_group_tag: {import_id: '{autoscaling_group_name},{tag.key}'}
aws_autoscaling_lifecycle_hook:
  import_id: '{autoscaling_group_name}/{name}'
  parent: aws_autoscaling_group
  create: idempotent
aws_autoscaling_notification: {state_id: '{topic_arn}'}
aws_autoscaling_policy:
  import_id: '{autoscaling_group_name}/{name}'
  parent: aws_autoscaling_group
  create: idempotent
aws_autoscaling_schedule:
  import_id: '{autoscaling_group_name}/{scheduled_action_name}'
  parent: aws_autoscaling_group
  create: idempotent
aws_autoscaling_traffic_source_attachment:
  search: traffic_sources
  parent: aws_autoscaling_group
  parent_id: '{autoscaling_group_name}'
  create: idempotent
aws_autoscalingplans_scaling_plan: {import_id: '{name}'}
aws_backup_global_settings: {import_id: '{account}'}
aws_backup_logically_air_gapped_vault: {same_arn_as: aws_backup_vault}
aws_backup_plan: {arn: [{format: 'backup:backup-plan:{id}', import_id: '{id}'}]}
aws_backup_restore_testing_plan: {listed_id: '{name}'}
aws_backup_restore_testing_selection: {import_id: '{name}:{restore_testing_plan_name}'}
aws_backup_selection: {search: backup_selections, parent: aws_backup_plan, parent_id: '{plan_id}'}
aws_backup_vault: {arn: [{format: 'backup:backup-vault:{name}', import_id: '{name}'}], tag_update: plain, hides_denial: true}
aws_backup_vault_lock_configuration: {import_id: '{backup_vault_name}'}
aws_backup_vault_notifications: {import_id: '{backup_vault_name}'}
aws_backup_vault_policy: {import_id: '{backup_vault_name}', parent: aws_backup_vault, create: idempotent}
aws_batch_compute_environment:
  arn: [{format: 'batch:compute-environment/{name}', import_id: '{name}'}]
  named_by: ['{name}', '{compute_environment_name}']
aws_batch_job_definition:
  arn: [{format: 'batch:job-definition/{name}:{revision}', import_id: '{arn}'}]
  tag_update: plain
  list_resource: partial
aws_batch_job_queue: {arn: [{format: 'batch:job-queue/{name}', import_id: '{arn}'}], list_resource: partial}
aws_batch_scheduling_policy: {arn: [{format: 'batch:scheduling-policy/{name}', import_id: '{arn}'}]}
aws_bcmdataexports_export: {listed_id: '{arn}'}
aws_bedrock_guardrail: {listed_id: '{id},DRAFT'}
aws_bedrock_inference_profile:
  listed_id: '{name}'
  unique: []
aws_bedrock_provisioned_model_throughput: {listed_id: '{arn}', tag_arn: '{provisioned_model_arn}'}
aws_bedrockagent_agent_alias: {listed_id: '{id},{agent_id}'}
aws_bedrockagent_agent_knowledge_base_association: {import_id: '{agent_id},DRAFT,{knowledge_base_id}'}
aws_bedrockagentcore_agent_runtime_endpoint: {listed_id: '{agent_runtime_id},{name}'}
aws_bedrockagentcore_api_key_credential_provider: {listed_id: '{name}'}
aws_bedrockagentcore_oauth2_credential_provider: {listed_id: '{name}'}
aws_bedrockagentcore_workload_identity: {import_id: '{name}'}
aws_billing_view: {listed_id: '{arn}'}
aws_budgets_budget: {listed_id: '{account}:{name}'}
aws_budgets_budget_action: {listed_id: '{account}:{id}:{budget_name}'}
aws_ce_anomaly_monitor: {listed_id: '{arn}'}
aws_ce_anomaly_subscription: {listed_id: '{arn}'}
aws_ce_cost_allocation_tag: {import_id: '{tag_key}'}
aws_ce_cost_category: {listed_id: '{arn}'}
aws_chatbot_slack_channel_configuration: {listed_id: '{arn}', tag_arn: '{chat_configuration_arn}'}
aws_chatbot_teams_channel_configuration:
  listed_id: '{team_id}'
  tag_arn: '{chat_configuration_arn}'
  unique: []
aws_chime_voice_connector:
  listed_id: '{name}'
  unique: []
aws_chime_voice_connector_logging:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_chime_voice_connector_origination:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_chime_voice_connector_streaming: {import_id: '{voice_connector_id}'}
aws_chime_voice_connector_termination:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_chimesdkmediapipelines_media_insights_pipeline_configuration: {listed_id: '{arn}'}
aws_cleanrooms_collaboration: {list_resource: partial}
aws_cleanrooms_configured_table: {list_resource: partial}
aws_cleanrooms_membership: {list_resource: partial}
aws_cloud9_environment_membership: {import_id: '{environment_id}#{user_arn}'}
aws_cloudformation_stack:
  arn: [{format: 'cloudformation:stack/{name}/{id}', import_id: '{name}'}]
  tag_update: create_only
aws_cloudformation_stack_set:
  arn: [{format: 'cloudformation:stackset/{name}:{id}', import_id: '{name}'}]
  named_by: ['{name},{call_as}']
  tag_update: create_only
aws_cloudformation_stack_set_instance:
  import_id: '{stack_set_name},{account_id},{stack_set_instance_region}[,{call_as}]'
  defaults: {stack_set_instance_region: '{region}'}
  parent: aws_cloudformation_stack_set
  parent_id: '{stack_set_name}'
  recreated: the stacks are deployed again
aws_cloudfront_cache_policy:
  data_source: {name: aws_cloudfront_cache_policy, arguments: '{"name":"{name}"}', import_id: '{id}'}
  create: new
aws_cloudfront_distribution: {arn: [{format: 'cloudfront:distribution/{id}', import_id: '{id}'}], tag_update: plain}
# It has tags only in later releases of version 6, whose update publishes the development stage.
aws_cloudfront_function:
  arn: [{format: 'cloudfront:function/{name}', import_id: '{name}'}]
  tag_update: direct_only
  import_id: '{name}'
  create: new
aws_cloudfront_key_group: {key: '{name}', search: key_groups}
aws_cloudfront_monitoring_subscription:
  import_id: '{distribution_id}'
  parent: aws_cloudfront_distribution
  create: new
aws_cloudfront_multitenant_distribution: {same_arn_as: aws_cloudfront_distribution}
aws_cloudfront_origin_access_control:
  key: '{name}'
  search: origin_access_controls
  recreated: AWS refuses a second one of its name
aws_cloudfront_origin_access_identity:
  data_source:
    name: aws_cloudfront_origin_access_identities
    arguments: '{"comments":["{comment}"]}'
    for_each: ids
    import_id: '{ids}'
  recreated: another identity is made
  candidates:
    - {name: aws_cloudfront_origin_access_identities, arguments: '{}', for_each: ids, import_id: '{ids}'}
aws_cloudfront_origin_request_policy:
  data_source: {name: aws_cloudfront_origin_request_policy, arguments: '{"name":"{name}"}', import_id: '{id}'}
  create: new
aws_cloudfront_public_key: {key: '{name}', search: public_keys}
aws_cloudfront_realtime_log_config:
  data_source: {name: aws_cloudfront_realtime_log_config, arguments: '{"name":"{name}"}', import_id: '{arn}'}
aws_cloudfront_response_headers_policy:
  data_source: {name: aws_cloudfront_response_headers_policy, arguments: '{"name":"{name}"}', import_id: '{id}'}
  create: new
aws_cloudfront_vpc_origin: {arn: [{format: 'cloudfront:vpcorigin/{id}', import_id: '{id}'}]}
aws_cloudfrontkeyvaluestore_keys_exclusive: {import_id: '{key_value_store_arn}', create: idempotent, exclusive: true}
aws_cloudhsm_v2_cluster: {tag_arn: 'cloudhsm:cluster/{id}'}
aws_cloudsearch_domain: {import_id: '{name}'}
aws_cloudsearch_domain_service_access_policy: {import_id: '{domain_name}'}
aws_cloudtrail: {arn: [{format: 'cloudtrail:trail/{name}', import_id: '{arn}'}], tag_update: plain}
aws_cloudtrail_event_data_store: {listed_id: '{arn}'}
aws_cloudtrail_organization_delegated_admin_account: {import_id: '{account_id}'}
aws_cloudwatch_alarm_mute_rule: {named_by: ['{name}']}
aws_cloudwatch_composite_alarm: {arn: [{format: 'cloudwatch:alarm:{alarm_name...}', import_id: '{alarm_name}'}]}
aws_cloudwatch_contributor_insight_rule:
  arn: [{format: 'cloudwatch:insight-rule/{rule_name...}', import_id: '{rule_name}'}]
  tag_arn: '{resource_arn}'
aws_cloudwatch_contributor_managed_insight_rule:
  same_arn_as: aws_cloudwatch_contributor_insight_rule
  named_by: ['{resource_arn},{template_name}']
  tag_update: replaces
aws_cloudwatch_dashboard: {import_id: '{dashboard_name}', create: idempotent}
aws_cloudwatch_event_api_destination: {import_id: '{name}', create: new}
aws_cloudwatch_event_archive: {import_id: '{name}', create: new}
aws_cloudwatch_event_bus:
  arn: [{format: 'events:event-bus/{name...}', import_id: '{name}'}]
  tag_update: plain
  candidates:
    - {name: aws_cloudwatch_event_buses, arguments: '{}', for_each: event_buses, arn: '{event_buses.arn}'}
aws_cloudwatch_event_bus_policy:
  import_id: '{event_bus_name}'
  defaults: {event_bus_name: default}
  parent: aws_cloudwatch_event_bus
  create: idempotent
aws_cloudwatch_event_connection: {import_id: '{name}', create: new}
aws_cloudwatch_event_endpoint: {import_id: '{name}'}
aws_cloudwatch_event_permission:
  import_id: '{event_bus_name}/{statement_id}'
  defaults: {event_bus_name: default}
  parent: aws_cloudwatch_event_bus
  create: idempotent
aws_cloudwatch_event_rule:
  arn: [{format: 'events:rule/{event_bus_name/}{name}', import_id: '{event_bus_name/}{name}'}]
  tag_update: plain
aws_cloudwatch_event_target:
  import_id: '{event_bus_name}/{rule}/{target_id}'
  defaults: {event_bus_name: default}
  search: event_targets
  parent: aws_cloudwatch_event_rule
  parent_id: '{event_bus_name}/{rule}'
  create: idempotent
aws_cloudwatch_log_account_policy: {import_id: '{policy_name}:{policy_type}'}
aws_cloudwatch_log_anomaly_detector: {listed_id: '{arn}', hides_denial: true}
aws_cloudwatch_log_data_protection_policy:
  import_id: '{log_group_name}'
  parent: aws_cloudwatch_log_group
  create: idempotent
aws_cloudwatch_log_delivery:
  arn: [{format: 'logs:delivery:{id}', import_id: '{id}'}]
  unique: [[delivery_source_name, delivery_destination_arn]]
aws_cloudwatch_log_delivery_destination: {arn: [{format: 'logs:delivery-destination:{name}', import_id: '{name}'}]}
aws_cloudwatch_log_delivery_destination_policy: {import_id: '{delivery_destination_name}'}
aws_cloudwatch_log_delivery_source: {arn: [{format: 'logs:delivery-source:{name}', import_id: '{name}'}]}
aws_cloudwatch_log_destination: {arn: [{format: 'logs:destination:{name:}', import_id: '{name}'}]}
aws_cloudwatch_log_destination_policy: {import_id: '{destination_name}'}
aws_cloudwatch_log_group:
  arn:
    - {format: 'logs:log-group:{name:}', import_id: '{name}'}
    - {format: 'logs:log-group:{name:}:*', import_id: '{name}'}
  tag_update: plain
  unique_with: name
  quick_import: true
aws_cloudwatch_log_index_policy: {import_id: '{log_group_name}'}
aws_cloudwatch_log_metric_filter:
  import_id: '{log_group_name}:{name}'
  parent: aws_cloudwatch_log_group
  create: idempotent
  roles: {arbitrary_name: [name]}
aws_cloudwatch_log_resource_policy: {import_id: '[{policy_name}][{resource_arn}]', create: idempotent}
aws_cloudwatch_log_stream: {import_id: '{log_group_name}:{name}', parent: aws_cloudwatch_log_group, create: new}
aws_cloudwatch_log_subscription_filter:
  import_id: '{log_group_name}|{name}'
  parent: aws_cloudwatch_log_group
  create: idempotent
  roles: {arbitrary_name: [name]}
aws_cloudwatch_metric_alarm:
  arn: [{format: 'cloudwatch:alarm:{alarm_name...}', import_id: '{alarm_name}'}]
  tag_update: plain
  list_resource: partial
  quick_import: true
aws_cloudwatch_metric_stream: {arn: [{format: 'cloudwatch:metric-stream/{name}', import_id: '{name}'}]}
aws_cloudwatch_query_definition:
  search: query_definitions
  create: new
  recreated: another query of the same name may be made
aws_codeartifact_domain: {listed_id: '{arn}'}
aws_codeartifact_domain_permissions_policy:
  import_id: 'arn:{partition}:codeartifact:{region}:{domain_owner}:domain/{domain}'
  defaults: {domain_owner: '{account}'}
aws_codeartifact_repository: {listed_id: '{arn}'}
aws_codeartifact_repository_permissions_policy:
  import_id: 'arn:{partition}:codeartifact:{region}:{domain_owner}:repository/{domain}/{repository}'
  defaults: {domain_owner: '{account}'}
aws_codebuild_fleet: {listed_id: '{arn}'}
# Its update resends settings, so tag_update is not plain.
aws_codebuild_project: {arn: [{format: 'codebuild:project/{name}', import_id: '{arn}'}]}
aws_codebuild_report_group: {listed_id: '{arn}'}
aws_codebuild_webhook: {import_id: '{project_name}', parent: aws_codebuild_project, create: new}
aws_codecommit_approval_rule_template: {import_id: '{name}'}
aws_codecommit_approval_rule_template_association: {import_id: '{approval_rule_template_name},{repository_name}'}
aws_codecommit_repository:
  arn: [{format: 'codecommit:{repository_name}', import_id: '{repository_name}'}]
  tag_update: plain
aws_codecommit_trigger: {state_id: '{repository_name}'}
aws_codeconnections_connection: {arn: [{format: 'codeconnections:connection/{id}', import_id: '{arn}'}]}
aws_codeconnections_host: {listed_id: '{arn}'}
aws_codedeploy_app: {arn: [{format: 'codedeploy:application:{name}', import_id: '{name}'}]}
aws_codedeploy_deployment_config: {import_id: '{deployment_config_name}'}
aws_codedeploy_deployment_group:
  arn:
    - format: 'codedeploy:deploymentgroup:{app_name}/{deployment_group_name}'
      import_id: '{app_name}:{deployment_group_name}'
aws_codegurureviewer_repository_association: {listed_id: '{arn}'}
aws_codepipeline: {arn: [{format: 'codepipeline:{name}', import_id: '{name}'}], tag_update: plain, list_resource: partial}
aws_codepipeline_custom_action_type: {listed_id: '{category}/{provider_name}/{version}'}
aws_codepipeline_webhook: {arn: [{format: 'codepipeline:webhook:{name}', import_id: '{arn}'}]}
aws_codestarconnections_connection: {listed_id: '{arn}'}
aws_codestarnotifications_notification_rule: {listed_id: '{arn}'}
aws_cognito_identity_pool: {arn: [{format: 'cognito-identity:identitypool/{id...}', import_id: '{id}'}]}
aws_cognito_identity_pool_provider_principal_tag: {import_id: '{identity_pool_id}:{identity_provider_name}'}
aws_cognito_identity_pool_roles_attachment: {import_id: '{identity_pool_id}'}
aws_cognito_identity_provider: {import_id: '{user_pool_id}:{provider_name}'}
aws_cognito_resource_server: {import_id: '{user_pool_id}|{identifier}'}
aws_cognito_risk_configuration: {import_id: '{user_pool_id}[:{client_id}]'}
aws_cognito_user: {import_id: '{user_pool_id}/{username}'}
aws_cognito_user_group: {import_id: '{user_pool_id}/{name}'}
aws_cognito_user_in_group: {import_id: '{user_pool_id},{group_name},{username}'}
aws_cognito_user_pool:
  arn: [{format: 'cognito-idp:userpool/{id}', import_id: '{id}'}]
  tag_update: plain
  candidates:
    - {name: aws_cognito_user_pools, arguments: '{"name":"{name}"}', for_each: ids, import_id: '{ids}'}
aws_cognito_user_pool_client:
  data_source:
    name: aws_cognito_user_pool_clients
    arguments: '{"user_pool_id":"{user_pool_id}"}'
    for_each: client_ids
    names: client_names
    import_id: '{user_pool_id}/{client_ids}'
  parent: aws_cognito_user_pool
  parent_id: '{user_pool_id}'
  recreated: another client with the same name is created
  confidential: name
aws_cognito_user_pool_domain:
  import_id: '{domain}'
  parent: aws_cognito_user_pool
  parent_id: '{user_pool_id}'
  create: new
aws_cognito_user_pool_ui_customization: {import_id: '{user_pool_id},{client_id}', defaults: {client_id: ALL}}
aws_comprehend_document_classifier: {listed_id: '{arn}'}
aws_comprehend_entity_recognizer: {listed_id: '{arn}'}
aws_computeoptimizer_enrollment_status: {import_id: '{account}'}
aws_config_aggregate_authorization:
  arn: [{format: 'config:aggregation-authorization/{account_id}/{authorized}', import_id: '{account_id}:{authorized}'}]
  named_by: ['{account_id}:{authorized_aws_region}', '{account_id}:{region}']
aws_config_config_rule:
  arn:
    - format: 'config:config-rule/{id}'
      import_id: '{name}'
      incomplete: 'it is the name of the rule, and the ARN holds an id'
  tag_update: plain
  list_resource: partial
aws_config_configuration_aggregator:
  arn:
    - format: 'config:config-aggregator/{id}'
      import_id: '{name}'
      incomplete: 'it is the name of the aggregator, and the ARN holds an id'
aws_config_organization_conformance_pack: {import_id: '{name}', create: idempotent}
aws_config_retention_configuration: {import_id: default}
aws_connect_contact_flow: {listed_id: '{instance_id}:{id}'}
aws_connect_contact_flow_module: {listed_id: '{instance_id}:{id}'}
aws_connect_hours_of_operation: {listed_id: '{instance_id}:{id}'}
aws_connect_lambda_function_association: {import_id: '{instance_id},{function_arn}'}
aws_connect_phone_number_contact_flow_association: {import_id: '{phone_number_id},{instance_id},{contact_flow_id}'}
aws_connect_queue: {listed_id: '{instance_id}:{id}'}
aws_connect_quick_connect: {listed_id: '{instance_id}:{id}'}
aws_connect_routing_profile: {listed_id: '{instance_id}:{id}'}
aws_connect_security_profile: {listed_id: '{instance_id}:{id}'}
aws_connect_user: {listed_id: '{instance_id}:{id}'}
aws_connect_user_hierarchy_group: {listed_id: '{instance_id}:{id}'}
aws_connect_user_hierarchy_structure: {import_id: '{instance_id}'}
aws_connect_vocabulary: {listed_id: '{instance_id}:{id}'}
aws_controltower_baseline: {listed_id: '{arn}'}
aws_controltower_control: {import_id: '{target_identifier},{control_identifier}'}
aws_costoptimizationhub_enrollment_status: {import_id: '{account}'}
aws_costoptimizationhub_preferences: {import_id: '{account}'}
aws_cur_report_definition: {named_by: ['{report_name}']}
aws_customer_gateway: {arn: [{format: 'ec2:customer-gateway/{id}', import_id: '{id}'}], id_prefix: cgw}
aws_dataexchange_revision: {listed_id: '{data_set_id}:{id}'}
aws_dataexchange_revision_assets: {rejects_import: true}
aws_datapipeline_pipeline: {max_tags: 10, tag_arn: 'datapipeline:pipeline/{id}'}
aws_datapipeline_pipeline_definition: {import_id: '{pipeline_id}'}
aws_datasync_agent: {listed_id: '{arn}'}
aws_datasync_location_azure_blob: {listed_id: '{arn}'}
aws_datasync_location_efs: {listed_id: '{arn}'}
aws_datasync_location_fsx_lustre_file_system: {listed_id: '{arn}#{fsx_filesystem_arn}'}
aws_datasync_location_fsx_ontap_file_system: {listed_id: '{arn}#{storage_virtual_machine_arn}'}
aws_datasync_location_fsx_openzfs_file_system: {listed_id: '{arn}#{fsx_filesystem_arn}'}
aws_datasync_location_fsx_windows_file_system: {listed_id: '{arn}#{fsx_filesystem_arn}'}
aws_datasync_location_hdfs: {listed_id: '{arn}'}
aws_datasync_location_nfs: {listed_id: '{arn}'}
aws_datasync_location_object_storage: {listed_id: '{arn}'}
aws_datasync_location_s3: {listed_id: '{arn}'}
aws_datasync_location_smb: {listed_id: '{arn}'}
aws_datasync_task: {listed_id: '{arn}'}
aws_datazone_asset_type: {import_id: '{domain_identifier},{name}'}
aws_datazone_environment_blueprint_configuration: {unrecoverable: 'a failed import can crash hashicorp/aws'}
aws_dax_cluster: {listed_id: '{cluster_name}'}
aws_dax_parameter_group: {import_id: '{name}'}
aws_dax_subnet_group: {import_id: '{name}'}
aws_db_cluster_snapshot:
  arn:
    - format: 'rds:cluster-snapshot:{db_cluster_snapshot_identifier...}'
      import_id: '{db_cluster_snapshot_identifier}'
  tag_arn: '{db_cluster_snapshot_arn}'
aws_db_event_subscription: {arn: [{format: 'rds:es:{name}', import_id: '{name}'}], tag_update: plain}
aws_db_instance:
  arn: [{format: 'rds:db:{identifier}', import_id: '{identifier}'}]
  tag_update: plain
  candidates:
    - {name: aws_db_instances, arguments: '{}', for_each: instance_arns, arn: '{instance_arns}'}
aws_db_instance_automated_backups_replication:
  create: new
  recreated: AWS rejects a second replication of the instance
aws_db_instance_role_association:
  import_id: '{db_instance_identifier},{role_arn}'
  parent: aws_db_instance
  create: new
aws_db_option_group: {arn: [{format: 'rds:og:{name...}', import_id: '{name}'}], tag_update: plain}
aws_db_parameter_group: {arn: [{format: 'rds:pg:{name}', import_id: '{name}'}], tag_update: plain}
aws_db_proxy:
  arn:
    - format: 'rds:db-proxy:{id}'
      import_id: '{name}'
      incomplete: 'it is the name of the proxy, and the ARN holds an id'
aws_db_proxy_default_target_group: {import_id: '{db_proxy_name}'}
aws_db_proxy_endpoint: {listed_id: '{db_proxy_name}/{db_proxy_endpoint_name}'}
aws_db_proxy_target:
  import_id: '{db_proxy_name}/{target_group_name}[/RDS_INSTANCE/{db_instance_identifier}][/TRACKED_CLUSTER/{db_cluster_identifier}]'
aws_db_snapshot:
  arn: [{format: 'rds:snapshot:{db_snapshot_identifier...}', import_id: '{db_snapshot_identifier}'}]
  tag_arn: '{db_snapshot_arn}'
aws_db_snapshot_copy: {same_arn_as: aws_db_snapshot, named_by: ['{target_db_snapshot_identifier}'], tag_arn: '{db_snapshot_arn}'}
aws_db_subnet_group: {arn: [{format: 'rds:subgrp:{name}', import_id: '{name}'}], tag_update: plain, list_resource: partial}
aws_default_network_acl:
  arn: [{format: 'ec2:network-acl/{id}', import_id: '{id}'}]
  id_prefix: acl
  named_by: ['{default_network_acl_id}']
  takes_default: true
# It is read by its own ID; an import takes the VPC's.
aws_default_route_table:
  arn:
    - format: 'ec2:route-table/{id}'
      import_id: '{vpc_id}'
      incomplete: 'it is the id of the VPC, and the ARN holds that of the route table'
  id_prefix: rtb
  named_by: ['{default_route_table_id}']
  no_import: true
  takes_default: true
aws_default_security_group:
  arn: [{format: 'ec2:security-group/{id}', import_id: '{id}'}]
  id_prefix: sg
  search: default_security_group
  unique: [[vpc_id]]
  takes_default: true
aws_default_subnet:
  arn: [{format: 'ec2:subnet/{id}', import_id: '{id}'}]
  id_prefix: subnet
  search: default_subnet
  unique: [[availability_zone]]
  takes_default: true
  shared_by_all: true
# Importing it crashes hashicorp/aws 6.46.
aws_default_vpc:
  arn: [{format: 'ec2:vpc/{id}', import_id: '{id}'}]
  id_prefix: vpc
  search: default_vpc
  no_import: true
  takes_default: true
  shared_by_all: true
aws_default_vpc_dhcp_options: {arn: [{format: 'ec2:dhcp-options/{id}', import_id: '{id}'}], id_prefix: dopt, takes_default: true}
aws_detective_graph: {listed_id: '{arn}'}
aws_detective_invitation_accepter: {import_id: '{graph_arn}'}
aws_detective_member: {import_id: '{graph_arn}/{account_id}'}
aws_detective_organization_admin_account: {import_id: '{account_id}'}
aws_detective_organization_configuration: {import_id: '{graph_arn}'}
aws_devicefarm_device_pool: {listed_id: '{arn}'}
aws_devicefarm_instance_profile: {listed_id: '{arn}'}
aws_devicefarm_network_profile: {listed_id: '{arn}'}
aws_devicefarm_project: {listed_id: '{arn}'}
aws_devicefarm_test_grid_project: {listed_id: '{arn}'}
aws_directory_service_conditional_forwarder: {import_id: '{directory_id}:{remote_domain_name}'}
aws_directory_service_directory: {arn: [{format: 'ds:directory/{id}', import_id: '{id}'}], tag_arn: 'ds:directory/{id}'}
aws_directory_service_log_subscription:
  import_id: '{directory_id}'
  parent: aws_directory_service_directory
  create: new
aws_directory_service_radius_settings:
  import_id: '{directory_id}'
  parent: aws_directory_service_directory
  create: new
aws_directory_service_region: {listed_id: '{directory_id},{region_name}', no_arn: true}
aws_directory_service_shared_directory_accepter: {import_id: '{shared_directory_id}'}
aws_directory_service_trust: {unrecoverable: 'a failed import can crash hashicorp/aws'}
aws_dlm_lifecycle_policy: {arn: [{format: 'dlm:policy/{id}', import_id: '{id}'}], tag_update: plain}
aws_dms_certificate: {listed_id: '{certificate_id}'}
aws_dms_endpoint: {listed_id: '{endpoint_id}'}
aws_dms_event_subscription: {listed_id: '{name}'}
aws_dms_replication_config: {listed_id: '{arn}'}
aws_dms_replication_instance: {listed_id: '{replication_instance_id}'}
aws_dms_replication_subnet_group: {listed_id: '{replication_subnet_group_id}'}
aws_dms_replication_task: {listed_id: '{replication_task_id}'}
aws_dms_s3_endpoint: {listed_id: '{endpoint_id}'}
aws_docdb_cluster: {arn: [{format: 'rds:cluster:{cluster_identifier}', import_id: '{cluster_identifier}'}]}
aws_docdb_cluster_instance: {arn: [{format: 'rds:db:{identifier}', import_id: '{identifier}'}]}
aws_docdb_cluster_parameter_group: {arn: [{format: 'rds:cluster-pg:{name}', import_id: '{name}'}]}
aws_docdb_cluster_snapshot: {import_id: '{db_cluster_snapshot_identifier}'}
aws_docdb_event_subscription: {arn: [{format: 'rds:es:{name}', import_id: '{name}'}]}
aws_docdb_global_cluster: {import_id: '{global_cluster_identifier}'}
aws_docdb_subnet_group: {arn: [{format: 'rds:subgrp:{name}', import_id: '{name}'}]}
aws_docdbelastic_cluster: {listed_id: '{arn}'}
aws_dsql_cluster_peering: {import_id: '{identifier}'}
aws_dx_gateway_association: {import_id: '{dx_gateway_id}/{associated_gateway_id}'}
aws_dx_hosted_private_virtual_interface_accepter: {named_by: ['{virtual_interface_id}']}
aws_dx_hosted_public_virtual_interface_accepter: {named_by: ['{virtual_interface_id}']}
aws_dx_hosted_transit_virtual_interface_accepter: {named_by: ['{virtual_interface_id}']}
aws_dynamodb_contributor_insights: {import_id: 'name:{table_name}/index:[{index_name}]/{account}'}
aws_dynamodb_global_secondary_index: {import_id: '{table_name},{index_name}', parent: aws_dynamodb_table, create: new}
aws_dynamodb_global_table: {import_id: '{name}'}
aws_dynamodb_kinesis_streaming_destination: {import_id: '{table_name},{stream_arn}'}
aws_dynamodb_table:
  arn: [{format: 'dynamodb:table/{name}', import_id: '{name}'}]
  tag_update: plain
  unique_with: name
  candidates:
    - {name: aws_dynamodb_tables, arguments: '{}', for_each: names, import_id: '{names}', attributes: {name: '{names}'}}
aws_dynamodb_table_item:
  state_id: '{table_name}|{hash_key}|{item@hash_key}[|{item@range_key}]'
  parent: aws_dynamodb_table
  parent_id: '{table_name}'
aws_dynamodb_table_replica: {same_arn_as: aws_dynamodb_table}
aws_dynamodb_tag: {import_id: '{resource_arn},{key}'}
aws_ebs_default_kms_key: {import_id: '{key_arn}'}
aws_ebs_encryption_by_default: {state_id: ebs-encryption-by-default, create: idempotent}
aws_ebs_fast_snapshot_restore: {import_id: '{availability_zone},{snapshot_id}'}
aws_ebs_snapshot: {arn: [{format: 'ec2:snapshot/{id}', import_id: '{id}'}], id_prefix: snap}
aws_ebs_snapshot_copy: {same_arn_as: aws_ebs_snapshot, rejects_import: true}
aws_ebs_snapshot_import: {same_arn_as: aws_ebs_snapshot, rejects_import: true}
aws_ebs_volume: {arn: [{format: 'ec2:volume/{id}', import_id: '{id}'}], id_prefix: vol, tag_update: plain}
aws_ebs_volume_copy: {same_arn_as: aws_ebs_volume}
aws_ec2_allowed_images_settings: {import_id: '{region}'}
aws_ec2_availability_zone_group: {import_id: '{group_name}'}
aws_ec2_client_vpn_authorization_rule: {import_id: '{client_vpn_endpoint_id},{target_network_cidr}[,{access_group_id}]'}
aws_ec2_client_vpn_endpoint:
  arn: [{format: 'ec2:client-vpn-endpoint/{id}', import_id: '{id}'}]
  id_prefix: cvpn-endpoint
aws_ec2_client_vpn_route: {import_id: '{client_vpn_endpoint_id},{target_vpc_subnet_id},{destination_cidr_block}'}
aws_ec2_image_block_public_access: {state_id: '{region}'}
aws_ec2_instance_metadata_defaults: {state_id: '{account}'}
aws_ec2_instance_state: {import_id: '{instance_id}', parent: aws_instance}
aws_ec2_local_gateway_route: {import_id: '{local_gateway_route_table_id}_{destination_cidr_block}'}
aws_ec2_managed_prefix_list: {arn: [{format: 'ec2:prefix-list/{id}', import_id: '{id}'}], id_prefix: pl}
aws_ec2_managed_prefix_list_entry: {import_id: '{prefix_list_id},{cidr}'}
aws_ec2_network_insights_access_scope: {list_resource: partial}
aws_ec2_secondary_network: {list_resource: partial}
aws_ec2_secondary_subnet: {list_resource: partial}
aws_ec2_tag: {import_id: '{resource_id},{key}', create: idempotent}
aws_ec2_transit_gateway: {arn: [{format: 'ec2:transit-gateway/{id}', import_id: '{id}'}], id_prefix: tgw}
aws_ec2_transit_gateway_connect: {same_arn_as: aws_ec2_transit_gateway_vpc_attachment}
aws_ec2_transit_gateway_default_route_table_association: {unrecoverable: only the state has the route table to restore}
aws_ec2_transit_gateway_default_route_table_propagation: {unrecoverable: only the state has the route table to restore}
aws_ec2_transit_gateway_metering_policy: {list_resource: partial}
aws_ec2_transit_gateway_metering_policy_entry:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_ec2_transit_gateway_peering_attachment:
  arn: [{format: 'ec2:transit-gateway-attachment/{id}', import_id: '{id}'}]
  id_prefix: tgw-attach
aws_ec2_transit_gateway_peering_attachment_accepter:
  arn: [{format: 'ec2:transit-gateway-attachment/{id}', import_id: '{id}'}]
  id_prefix: tgw-attach
  named_by: ['{transit_gateway_attachment_id}']
  tag_update: shared
aws_ec2_transit_gateway_policy_table_association:
  import_id: '{transit_gateway_policy_table_id}_{transit_gateway_attachment_id}'
aws_ec2_transit_gateway_prefix_list_reference: {import_id: '{transit_gateway_route_table_id}_{prefix_list_id}'}
aws_ec2_transit_gateway_route:
  import_id: '{transit_gateway_route_table_id}_{destination_cidr_block}'
  parent: aws_ec2_transit_gateway_route_table
  create: new
aws_ec2_transit_gateway_route_table:
  arn: [{format: 'ec2:transit-gateway-route-table/{id}', import_id: '{id}'}]
  id_prefix: tgw-rtb
aws_ec2_transit_gateway_route_table_association:
  import_id: '{transit_gateway_route_table_id}_{transit_gateway_attachment_id}'
  parent: aws_ec2_transit_gateway_route_table
  create: new
aws_ec2_transit_gateway_route_table_propagation:
  import_id: '{transit_gateway_route_table_id}_{transit_gateway_attachment_id}'
  parent: aws_ec2_transit_gateway_route_table
  create: new
aws_ec2_transit_gateway_vpc_attachment:
  arn: [{format: 'ec2:transit-gateway-attachment/{id}', import_id: '{id}'}]
  id_prefix: tgw-attach
  unique: [[transit_gateway_id, vpc_id]]
  consumes: [transit_gateway_id]
aws_ec2_transit_gateway_vpc_attachment_accepter:
  arn: [{format: 'ec2:transit-gateway-attachment/{id}', import_id: '{id}'}]
  id_prefix: tgw-attach
  named_by: ['{transit_gateway_attachment_id}']
  tag_update: shared
aws_ecr_account_setting: {import_id: '{name}'}
aws_ecr_lifecycle_policy: {import_id: '{repository}', parent: aws_ecr_repository, create: idempotent}
aws_ecr_pull_through_cache_rule: {import_id: '{ecr_repository_prefix}'}
aws_ecr_pull_time_update_exclusion: {import_id: '{principal_arn}'}
aws_ecr_registry_policy: {state_id: ecr-registry-policy, create: idempotent}
aws_ecr_registry_scanning_configuration: {import_id: '{account}'}
aws_ecr_replication_configuration: {import_id: '{account}'}
aws_ecr_repository:
  arn: [{format: 'ecr:repository/{name...}', import_id: '{name}'}]
  tag_update: plain
  unique_with: name
  candidates:
    - {name: aws_ecr_repositories, arguments: '{}', for_each: names, import_id: '{names}', attributes: {name: '{names}'}}
aws_ecr_repository_creation_template: {import_id: '{prefix}'}
aws_ecr_repository_policy: {import_id: '{repository}', parent: aws_ecr_repository, create: idempotent}
aws_ecrpublic_repository: {listed_id: '{repository_name}'}
aws_ecrpublic_repository_policy: {import_id: '{repository_name}'}
aws_ecs_account_setting_default: {import_id: '{name}'}
aws_ecs_capacity_provider: {arn: [{format: 'ecs:capacity-provider/{name}', import_id: '{arn}'}], tag_update: plain}
aws_ecs_cluster:
  arn: [{format: 'ecs:cluster/{name}', import_id: '{name}'}]
  roles: {no_secret: [setting]}
  tag_update: plain
  candidates:
    - {name: aws_ecs_clusters, arguments: '{}', for_each: cluster_arns, arn: '{cluster_arns}'}
aws_ecs_cluster_capacity_providers: {import_id: '{cluster_name}', parent: aws_ecs_cluster, create: idempotent}
# Its update always updates the daemon.
aws_ecs_daemon: {tag_update: direct_only}
aws_ecs_express_gateway_service: {listed_id: '{arn}', same_arn_as: aws_ecs_service}
aws_ecs_service:
  arn:
    - format: 'ecs:service/{name}'
      import_id: '{cluster}/{name}'
      incomplete: 'it is the name of the cluster and that of the service, and an ARN of before 2021 holds no cluster'
    - {format: 'ecs:service/{cluster}/{name}', import_id: '{cluster}/{name}'}
  tag_update: plain
  tags_need: long_arn
  search: ecs_services
  search_first: true
  list_resource: partial
aws_ecs_tag: {import_id: '{resource_arn},{key}'}
aws_ecs_task_definition:
  arn: [{format: 'ecs:task-definition/{family}:{revision}', import_id: '{arn}'}]
  tag_update: plain
  keeps_revisions: true
  unique: [[family]]
  roles:
    no_secret: [
      container_definitions.name, container_definitions.image, container_definitions.cpu, container_definitions.memory, container_definitions.memoryReservation,
      container_definitions.essential, container_definitions.portMappings, container_definitions.mountPoints,
      container_definitions.volumesFrom, container_definitions.ulimits, container_definitions.dependsOn, container_definitions.user,
      container_definitions.workingDirectory, container_definitions.privileged, container_definitions.readonlyRootFilesystem,
      container_definitions.startTimeout, container_definitions.stopTimeout, container_definitions.logConfiguration.logDriver,
      container_definitions.logConfiguration.options.awslogs-group, container_definitions.logConfiguration.options.awslogs-region,
      container_definitions.logConfiguration.options.awslogs-stream-prefix,
      container_definitions.logConfiguration.options.awslogs-create-group, container_definitions.logConfiguration.options.mode,
      container_definitions.logConfiguration.options.max-buffer-size]
aws_ecs_task_set: {arn: [{format: 'ecs:task-set/{cluster}/{service}/{id...}', import_id: '{id},{service},{cluster}'}]}
aws_efs_access_point:
  arn: [{format: 'elasticfilesystem:access-point/{id}', import_id: '{id}'}]
  tag_update: plain
  candidates:
    - {name: aws_efs_access_points, arguments: '{"file_system_id":"{file_system_id}"}', for_each: ids, import_id: '{ids}'}
aws_efs_backup_policy: {import_id: '{file_system_id}', parent: aws_efs_file_system, create: idempotent}
aws_efs_file_system:
  arn: [{format: 'elasticfilesystem:file-system/{id}', import_id: '{id}'}]
  tag_update: plain
  unique: [[creation_token]]
aws_efs_file_system_policy: {import_id: '{file_system_id}', parent: aws_efs_file_system, create: idempotent}
aws_efs_mount_target:
  data_source:
    name: aws_network_interface
    arguments: '{"filter":[{"name":"subnet-id","values":["{subnet_id}"]},{"name":"description","values":["EFS mount target for {file_system_id} (*"]}]}'
    import_id: '{description}'
  parent: aws_efs_file_system
  parent_id: '{file_system_id}'
  create: new
aws_efs_replication_configuration: {import_id: '{source_file_system_id}', parent: aws_efs_file_system}
aws_egress_only_internet_gateway:
  arn: [{format: 'ec2:egress-only-internet-gateway/{id}', import_id: '{id}'}]
  id_prefix: eigw
  unique: [[vpc_id]]
aws_eip:
  arn: [{format: 'ec2:elastic-ip/{allocation}', import_id: '{allocation}'}]
  id_prefix: eipalloc
  tag_update: plain
  id_alias: allocation_id
aws_eip_association:
  data_source: {name: aws_eip, arguments: '{"id":"{allocation_id}"}', import_id: '{association_id}'}
  parent: aws_eip
  parent_id: '{allocation_id}'
  create: idempotent
aws_eks_access_entry:
  arn:
    - format: 'eks:access-entry/{cluster}/{kind}/{owner}/{name}/{id}'
      import_id: '{cluster_name}:{principal_arn}'
      incomplete: 'it ends with the ARN of the principal, and the ARN of the entry holds its name without the path'
  tag_update: plain
  consumes: [cluster_name]
  list_resource: partial
aws_eks_access_policy_association:
  import_id: '{cluster_name}#{principal_arn}#{policy_arn}'
  parent: aws_eks_cluster
  create: idempotent
aws_eks_addon:
  arn: [{format: 'eks:addon/{cluster_name}/{addon_name}/{id}', import_id: '{cluster_name}:{addon_name}'}]
  tag_update: plain
  list_resource: partial
aws_eks_capability:
  arn:
    - format: 'eks:capability/{cluster_name}/{kind}/{capability_name}/{id}'
      import_id: '{cluster_name},{capability_name}'
aws_eks_cluster:
  arn: [{format: 'eks:cluster/{name}', import_id: '{name}'}]
  tag_update: plain
  candidates:
    - {name: aws_eks_clusters, arguments: '{}', for_each: names, import_id: '{names}', attributes: {name: '{names}'}}
aws_eks_fargate_profile:
  arn:
    - format: 'eks:fargateprofile/{cluster_name}/{fargate_profile_name}/{id}'
      import_id: '{cluster_name}:{fargate_profile_name}'
  tag_update: plain
aws_eks_identity_provider_config:
  arn: [{format: 'eks:identityproviderconfig/{cluster_name}/oidc/{config}/{id}', import_id: '{cluster_name}:{config}'}]
aws_eks_node_group:
  arn: [{format: 'eks:nodegroup/{cluster_name}/{node_group_name}/{id}', import_id: '{cluster_name}:{node_group_name}'}]
  tag_update: plain
  candidates:
    - name: aws_eks_node_groups
      arguments: '{"cluster_name":"{cluster_name}"}'
      for_each: names
      import_id: '{cluster_name}:{names}'
      attributes: {node_group_name: '{names}'}
aws_eks_pod_identity_association:
  arn: [{format: 'eks:podidentityassociation/{cluster}/{id}', import_id: '{cluster},{id}'}]
  unique: [[cluster_name, namespace, service_account]]
aws_elastic_beanstalk_application: {listed_id: '{name}'}
aws_elastic_beanstalk_application_version: {rejects_import: true}
aws_elasticache_cluster:
  arn: [{format: 'elasticache:cluster:{cluster_id}', import_id: '{cluster_id}'}]
  tag_update: plain
aws_elasticache_parameter_group:
  arn: [{format: 'elasticache:parametergroup:{name}', import_id: '{name}'}]
  tag_update: plain
aws_elasticache_replication_group:
  arn: [{format: 'elasticache:replicationgroup:{replication_group_id}', import_id: '{replication_group_id}'}]
  tag_update: plain
aws_elasticache_serverless_cache: {arn: [{format: 'elasticache:serverlesscache:{name}', import_id: '{name}'}]}
aws_elasticache_subnet_group:
  arn: [{format: 'elasticache:subnetgroup:{name}', import_id: '{name}'}]
  tag_update: plain
aws_elasticache_user: {arn: [{format: 'elasticache:user:{user_id}', import_id: '{user_id}'}]}
aws_elasticache_user_group: {arn: [{format: 'elasticache:usergroup:{user_group_id}', import_id: '{user_group_id}'}]}
aws_elasticache_user_group_association: {import_id: '{user_group_id},{user_id}'}
aws_elasticsearch_domain: {arn: [{format: 'es:domain/{domain_name}', import_id: '{domain_name}'}], tag_update: plain}
aws_elasticsearch_domain_policy: {state_id: 'esd-policy-{domain_name}'}
aws_elasticsearch_domain_saml_options: {import_id: '{domain_name}'}
aws_elb: {arn: [{format: 'elasticloadbalancing:loadbalancer/{name}', import_id: '{name}'}], list_resource: partial}
aws_elb_attachment: {state_id: '{elb}-{instance}'}
aws_emr_block_public_access_configuration: {import_id: current}
aws_emr_cluster: {arn: [{format: 'elasticmapreduce:cluster/{id}', import_id: '{id}'}]}
aws_emr_managed_scaling_policy: {import_id: '{cluster_id}'}
aws_emr_security_configuration: {import_id: '{name}'}
aws_emr_studio_session_mapping: {import_id: '{studio_id}:{identity_type}:{identity_id}'}
aws_emrcontainers_job_template: {tag_update: replaces}
aws_evidently_feature: {listed_id: '{name}:{project}'}
aws_evidently_launch: {listed_id: '{name}:{project}'}
aws_evidently_project: {listed_id: '{arn}'}
aws_evidently_segment: {listed_id: '{arn}'}
aws_finspace_kx_cluster: {listed_id: '{environment_id},{name}'}
aws_finspace_kx_database: {listed_id: '{environment_id},{name}'}
aws_finspace_kx_dataview: {listed_id: '{environment_id},{database_name},{name}'}
aws_finspace_kx_scaling_group: {listed_id: '{environment_id},{name}'}
aws_finspace_kx_user: {listed_id: '{environment_id},{name}'}
aws_finspace_kx_volume: {listed_id: '{environment_id},{name}'}
aws_fis_experiment_template: {tag_update: replaces}
aws_fis_target_account_configuration: {import_id: '{account_id},{experiment_template_id}'}
aws_flow_log: {arn: [{format: 'ec2:vpc-flow-log/{id}', import_id: '{id}'}], id_prefix: fl, tag_update: plain}
aws_fms_admin_account: {import_id: '{account_id}', defaults: {account_id: '{account}'}}
aws_fsx_lustre_file_system: {arn: [{format: 'fsx:file-system/{id}', import_id: '{id}'}]}
aws_fsx_ontap_file_system: {arn: [{format: 'fsx:file-system/{id}', import_id: '{id}'}]}
aws_fsx_openzfs_file_system: {arn: [{format: 'fsx:file-system/{id}', import_id: '{id}'}]}
aws_fsx_s3_access_point_attachment: {import_id: '{name}'}
aws_fsx_windows_file_system: {arn: [{format: 'fsx:file-system/{id}', import_id: '{id}'}]}
aws_gamelift_game_server_group: {listed_id: '{game_server_group_name}'}
aws_gamelift_game_session_queue: {listed_id: '{name}'}
aws_glacier_vault: {listed_id: '{name}'}
aws_glacier_vault_lock: {import_id: '{vault_name}'}
aws_globalaccelerator_accelerator: {listed_id: '{arn}'}
aws_globalaccelerator_cross_account_attachment: {listed_id: '{arn}'}
aws_globalaccelerator_custom_routing_accelerator: {listed_id: '{arn}'}
aws_globalaccelerator_endpoint_group:
  key: '{listener_arn}[ {endpoint_group_region}]'
  search: endpoint_groups
  recreated: AWS rejects a second group in the same region
aws_globalaccelerator_listener:
  search: accelerator_listeners
  parent: aws_globalaccelerator_accelerator
  parent_id: '{accelerator_arn}'
aws_glue_catalog: {listed_id: '{name}', list_resource: partial}
aws_glue_catalog_database:
  arn: [{format: 'glue:database/{name...}', import_id: '{account}:{name}'}]
  named_by: ['{catalog_id}:{name}']
  tag_update: plain
aws_glue_catalog_table:
  import_id: '{catalog_id}:{database_name}:{name}'
  defaults: {catalog_id: '{account}'}
  parent: aws_glue_catalog_database
  parent_id: '{catalog_id}:{database_name}'
aws_glue_catalog_table_optimizer:
  import_id: '{catalog_id},{database_name},{table_name},{type}'
  parent: aws_glue_catalog_database
  parent_id: '{catalog_id}:{database_name}'
  create: new
aws_glue_classifier: {import_id: '{name}'}
aws_glue_connection:
  arn: [{format: 'glue:connection/{name...}', import_id: '{account}:{name}'}]
  named_by: ['{catalog_id}:{name}']
  tag_update: plain
aws_glue_crawler: {arn: [{format: 'glue:crawler/{name...}', import_id: '{name}'}]}
aws_glue_data_catalog_encryption_settings: {import_id: '{catalog_id}', defaults: {catalog_id: '{account}'}}
aws_glue_data_quality_ruleset: {listed_id: '{name}'}
aws_glue_dev_endpoint: {listed_id: '{name}'}
aws_glue_job: {arn: [{format: 'glue:job/{name...}', import_id: '{name}'}], list_resource: complete}
aws_glue_partition_index:
  import_id: '{catalog_id}:{database_name}:{table_name}:{partition_index.index_name}'
  defaults: {catalog_id: '{account}'}
  parent: aws_glue_catalog_database
  parent_id: '{catalog_id}:{database_name}'
aws_glue_registry: {arn: [{format: 'glue:registry/{registry_name...}', import_id: '{arn}'}]}
aws_glue_schema: {listed_id: '{arn}'}
aws_glue_security_configuration: {import_id: '{name}'}
aws_glue_trigger: {arn: [{format: 'glue:trigger/{name...}', import_id: '{name}'}]}
aws_glue_user_defined_function:
  import_id: '{catalog_id}:{database_name}:{name}'
  defaults: {catalog_id: '{account}'}
  parent: aws_glue_catalog_database
  parent_id: '{catalog_id}:{database_name}'
aws_glue_workflow: {arn: [{format: 'glue:workflow/{name...}', import_id: '{name}'}]}
aws_grafana_license_association: {import_id: '{workspace_id}'}
aws_grafana_role_association:
  state_id: '{workspace_id}/{role}'
  parent: aws_grafana_workspace
  parent_id: '{workspace_id}'
  create: idempotent
aws_grafana_workspace: {arn: [{format: 'grafana:/workspaces/{id}', import_id: '{id}'}]}
aws_grafana_workspace_api_key: {parent: aws_grafana_workspace, parent_id: '{workspace_id}', create: new, secret: true}
aws_grafana_workspace_saml_configuration: {import_id: '{workspace_id}'}
aws_grafana_workspace_service_account_token: {secret: true}
aws_guardduty_detector:
  arn: [{format: 'guardduty:detector/{id}', import_id: '{id}'}]
  tag_update: plain
  candidates:
    - {name: aws_guardduty_detector, arguments: '{}', import_id: '{id}'}
aws_guardduty_detector_feature: {state_id: '{detector_id}/{name}'}
aws_guardduty_filter: {listed_id: '{detector_id}:{name}'}
aws_guardduty_invite_accepter: {import_id: '{detector_id}'}
aws_guardduty_ipset: {listed_id: '{detector_id}:{id}'}
aws_guardduty_malware_protection_plan: {arn: [{format: 'guardduty:malware-protection-plan/{id}', import_id: '{id}'}]}
aws_guardduty_member: {import_id: '{detector_id}:{account_id}'}
aws_guardduty_organization_admin_account: {import_id: '{admin_account_id}', create: new}
aws_guardduty_organization_configuration: {import_id: '{detector_id}'}
aws_guardduty_organization_configuration_feature: {state_id: '{detector_id}/{name}'}
aws_guardduty_publishing_destination: {listed_id: '{detector_id}:{id}', tag_update: replaces}
aws_guardduty_threatintelset: {listed_id: '{detector_id}:{id}'}
aws_iam_access_key:
  search: access_keys
  parent: aws_iam_user
  parent_id: '{user}'
  create: new
  recreated: 'another key is made, since AWS shows a secret only once; the old key stays valid until you delete it'
  secret: true
  generated_secrets: true
aws_iam_account_alias: {import_id: '{account_alias}', create: new}
aws_iam_account_password_policy: {import_id: iam-account-password-policy, create: idempotent}
aws_iam_group: {import_id: '{name}', create: new}
aws_iam_group_membership: {state_id: '{name}', key: '{group} {name}', create: idempotent, exclusive: true}
aws_iam_group_policies_exclusive: {import_id: '{group_name}', create: idempotent, exclusive: true}
aws_iam_group_policy:
  import_id: '{group}:{name}'
  search: group_policies
  create: idempotent
  roles: {arbitrary_name: [name]}
aws_iam_group_policy_attachment: {import_id: '{group}/{policy_arn}', create: idempotent, consumes: [policy_arn]}
aws_iam_group_policy_attachments_exclusive: {import_id: '{group_name}', create: idempotent, exclusive: true}
# Its update always waits for the profile, so tag_update is not plain.
aws_iam_instance_profile:
  arn: [{format: 'iam:instance-profile/{path/}{name}', import_id: '{name}'}]
  listing: iam_instance_profiles
  search: instance_profiles
  unique_with: name
aws_iam_openid_connect_provider: {arn: [{format: 'iam:oidc-provider/{url...}', import_id: '{arn}'}], tag_update: plain}
aws_iam_organizations_features: {data_source: {name: aws_organizations_organization, arguments: '{}', import_id: '{id}'}}
aws_iam_policy:
  arn: [{format: 'iam:policy/{path/}{name}', import_id: '{arn}'}]
  listing: iam_policies
  tag_update: plain
  search: policies
  import_first: true
  unique_with: name
  quick_import: true
aws_iam_policy_attachment:
  state_id: '{name}'
  key: '{name} {policy_arn}'
  parent: aws_iam_policy
  parent_id: '{policy_arn}'
  create: idempotent
  exclusive: true
aws_iam_role:
  arn: [{format: 'iam:role/{path/}{name}', import_id: '{name}'}]
  listing: iam_principals
  tag_update: plain
  search: roles
  unique_with: name
  quick_import: true
aws_iam_role_policies_exclusive: {import_id: '{role_name}', parent: aws_iam_role, create: idempotent, exclusive: true}
aws_iam_role_policy:
  import_id: '{role}:{name}'
  search: role_policies
  parent: aws_iam_role
  create: idempotent
  roles: {arbitrary_name: [name]}
aws_iam_role_policy_attachment:
  import_id: '{role}/{policy_arn}'
  parent: aws_iam_role
  create: idempotent
  consumes: [policy_arn]
aws_iam_role_policy_attachments_exclusive:
  import_id: '{role_name}'
  parent: aws_iam_role
  create: idempotent
  exclusive: true
aws_iam_saml_provider: {arn: [{format: 'iam:saml-provider/{name}', import_id: '{arn}'}], tag_update: plain}
aws_iam_server_certificate: {arn: [{format: 'iam:server-certificate/{path/}{name}', import_id: '{name}'}]}
aws_iam_service_linked_role:
  arn: [{format: 'iam:role/aws-service-role/{service}/{name}', import_id: '{arn}'}]
  listing: iam_principals
  tag_update: plain
  search: service_linked_roles
  unique: [[aws_service_name, custom_suffix]]
aws_iam_service_specific_credential: {parent: aws_iam_user, parent_id: '{user_name}', create: new, secret: true}
aws_iam_user:
  arn: [{format: 'iam:user/{path/}{name}', import_id: '{name}'}]
  listing: iam_principals
  tag_update: plain
  unique_with: name
  candidates:
    - {name: aws_iam_users, arguments: '{}', for_each: arns, arn: '{arns}'}
  quick_import: true
aws_iam_user_group_membership:
  state_id: '{user}/{groups}'
  key: '{user} {groups}'
  parent: aws_iam_user
  parent_id: '{user}'
  create: idempotent
aws_iam_user_login_profile: {import_id: '{user}', parent: aws_iam_user, create: new, generated_secrets: true}
aws_iam_user_policies_exclusive: {import_id: '{user_name}', parent: aws_iam_user, create: idempotent, exclusive: true}
aws_iam_user_policy:
  import_id: '{user}:{name}'
  search: user_policies
  parent: aws_iam_user
  create: idempotent
  roles: {arbitrary_name: [name]}
aws_iam_user_policy_attachment:
  import_id: '{user}/{policy_arn}'
  parent: aws_iam_user
  create: idempotent
  consumes: [policy_arn]
aws_iam_user_policy_attachments_exclusive:
  import_id: '{user_name}'
  parent: aws_iam_user
  create: idempotent
  exclusive: true
aws_iam_user_ssh_key: {search: ssh_keys, parent: aws_iam_user, parent_id: '{username}', create: new}
aws_iam_virtual_mfa_device: {listed_id: '{arn}'}
aws_identitystore_group:
  data_source:
    name: aws_identitystore_group
    arguments: '{"identity_store_id":"{identity_store_id}","alternate_identifier":[{"unique_attribute":[{"attribute_path":"DisplayName","attribute_value":"{display_name}"}]}]}'
    import_id: '{identity_store_id}/{group_id}'
  recreated: AWS rejects a second group with the same name
aws_identitystore_group_membership:
  key: '{group_id} {member_id}'
  data_source:
    name: aws_identitystore_group_memberships
    arguments: '{"identity_store_id":"{identity_store_id}","group_id":"{group_id}"}'
    for_each: group_memberships
    import_id: '{identity_store_id}/{group_memberships.membership_id}'
    where: {group_memberships.member_id.user_id: member_id}
aws_identitystore_user:
  data_source:
    name: aws_identitystore_user
    arguments: '{"identity_store_id":"{identity_store_id}","alternate_identifier":[{"unique_attribute":[{"attribute_path":"UserName","attribute_value":"{user_name}"}]}]}'
    import_id: '{identity_store_id}/{user_id}'
aws_imagebuilder_component: {listed_id: '{arn}'}
aws_imagebuilder_container_recipe: {listed_id: '{arn}'}
aws_imagebuilder_distribution_configuration: {listed_id: '{arn}'}
aws_imagebuilder_image: {listed_id: '{arn}'}
aws_imagebuilder_image_pipeline: {listed_id: '{arn}'}
aws_imagebuilder_image_recipe: {listed_id: '{arn}'}
aws_imagebuilder_infrastructure_configuration: {listed_id: '{arn}'}
aws_imagebuilder_lifecycle_policy: {listed_id: '{arn}'}
aws_imagebuilder_workflow: {listed_id: '{arn}'}
aws_inspector2_delegated_admin_account: {import_id: '{account_id}'}
aws_inspector2_filter: {listed_id: '{arn}'}
aws_inspector2_member_association: {import_id: '{account_id}'}
aws_inspector_assessment_template: {listed_id: '{arn}', max_tags: 10}
aws_inspector_resource_group: {tag_update: replaces}
# Its update also handles the tags of its volumes, so tag_update is not plain.
aws_instance: {arn: [{format: 'ec2:instance/{id}', import_id: '{id}'}], id_prefix: i, dead_if: {instance_state: [shutting-down]}}
aws_internet_gateway:
  arn: [{format: 'ec2:internet-gateway/{id}', import_id: '{id}'}]
  id_prefix: igw
  tag_update: plain
  unique: [[vpc_id]]
aws_internet_gateway_attachment:
  import_id: '{internet_gateway_id}:{vpc_id}'
  parent: aws_internet_gateway
  create: new
aws_internetmonitor_monitor: {listed_id: '{monitor_name}'}
aws_invoicing_invoice_unit: {listed_id: '{arn}'}
aws_iot_authorizer: {listed_id: '{name}'}
aws_iot_billing_group: {listed_id: '{name}'}
aws_iot_ca_certificate: {rejects_import: true}
aws_iot_domain_configuration: {listed_id: '{name}'}
aws_iot_logging_options: {state_id: '{region}'}
aws_iot_policy: {listed_id: '{name}'}
aws_iot_policy_attachment: {state_id: '{policy}|{target}'}
aws_iot_provisioning_template: {listed_id: '{name}'}
aws_iot_role_alias: {listed_id: '{alias}'}
aws_iot_thing: {import_id: '{name}'}
aws_iot_thing_group: {listed_id: '{name}'}
aws_iot_thing_group_membership: {import_id: '{thing_group_name}/{thing_name}'}
aws_iot_thing_principal_attachment: {state_id: '{thing}|{principal}'}
aws_iot_thing_type: {listed_id: '{name}'}
aws_iot_topic_rule: {listed_id: '{name}'}
aws_ivs_channel: {listed_id: '{arn}'}
aws_ivs_playback_key_pair: {listed_id: '{arn}', tag_update: replaces}
aws_ivs_recording_configuration: {listed_id: '{arn}', tag_update: replaces}
aws_ivschat_logging_configuration: {listed_id: '{arn}'}
aws_ivschat_room: {listed_id: '{arn}'}
aws_kendra_data_source: {listed_id: '{id}/{index_id}'}
aws_kendra_faq: {listed_id: '{id}/{index_id}'}
aws_kendra_query_suggestions_block_list: {listed_id: '{id}/{index_id}'}
aws_kendra_thesaurus: {listed_id: '{id}/{index_id}'}
aws_key_pair:
  arn:
    - format: 'ec2:key-pair/{id}'
      import_id: '{key_name}'
      incomplete: 'it is the name of the key pair, and the tagging API writes an ARN with its id'
  id_prefix: key
  tag_update: plain
  tag_id: key_pair_id
  search: key_pairs
  unique_with: key_name
aws_keyspaces_keyspace: {listed_id: '{name}'}
aws_keyspaces_table: {listed_id: '{keyspace_name}/{table_name}'}
aws_kinesis_analytics_application: {listed_id: '{arn}'}
aws_kinesis_firehose_delivery_stream:
  arn: [{format: 'firehose:deliverystream/{name}', import_id: '{arn}'}]
  tag_update: plain
  list_resource: partial
aws_kinesis_stream: {arn: [{format: 'kinesis:stream/{name}', import_id: '{name}'}], tag_update: plain}
aws_kinesis_stream_consumer: {listed_id: '{arn}'}
aws_kinesis_video_stream: {listed_id: '{arn}'}
aws_kinesisanalyticsv2_application: {listed_id: '{arn}'}
aws_kinesisanalyticsv2_application_snapshot: {import_id: '{application_name}/{snapshot_name}'}
aws_kms_alias:
  import_id: '{name}'
  search: kms_aliases
  parent: aws_kms_key
  parent_id: '{target_key_id}'
  create: new
aws_kms_ciphertext:
  parent: aws_kms_key
  parent_id: '{key_id}'
  create: new
  recreated: the plaintext is encrypted to another ciphertext
  unrecoverable: it stores the result of an action
aws_kms_custom_key_store:
  data_source:
    name: aws_kms_custom_key_store
    arguments: '{"custom_key_store_name":"{custom_key_store_name}"}'
    import_id: '{id}'
aws_kms_external_key: {arn: [{format: 'kms:key/{id}', import_id: '{id}'}], search: kms_external_keys}
aws_kms_grant:
  search: kms_grants
  parent: aws_kms_key
  parent_id: '{key_id}'
  create: new
  recreated: 'another grant is made, unless it has a name'
  consumes: [key_id]
aws_kms_key: {arn: [{format: 'kms:key/{id}', import_id: '{id}'}], tag_update: plain, search: kms_keys, id_alias: key_id}
aws_kms_key_policy: {import_id: '{key_id}', parent: aws_kms_key, create: idempotent}
aws_kms_replica_external_key: {same_arn_as: aws_kms_key, search: kms_replica_external_keys}
aws_kms_replica_key: {arn: [{format: 'kms:key/{id}', import_id: '{id}'}], tag_update: plain, search: kms_replica_keys}
aws_lakeformation_data_lake_settings: {state_id: 'data-lake-settings[-{catalog_id}]', create: idempotent}
aws_lakeformation_identity_center_configuration: {defaults: {catalog_id: '{account}'}}
aws_lakeformation_lf_tag: {unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'}
aws_lakeformation_lf_tag_expression:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_lakeformation_permissions: {state_id: '{principal}', create: harmless, recreated: what is granted stays so}
aws_lakeformation_resource: {state_id: '{arn}'}
aws_lambda_alias: {import_id: '{function_name}/{name}', parent: aws_lambda_function, create: new}
aws_lambda_capacity_provider: {listed_id: '{name}', list_resource: partial}
aws_lambda_code_signing_config: {listed_id: '{arn}'}
aws_lambda_event_source_mapping:
  arn: [{format: 'lambda:event-source-mapping:{id}', import_id: '{id}'}]
  tag_update: plain
  search: event_source_mappings
  consumes: [event_source_arn]
aws_lambda_function:
  arn: [{format: 'lambda:function:{function_name}', import_id: '{function_name}'}]
  tag_update: plain
  quick_import: true
aws_lambda_function_event_invoke_config:
  import_id: '{function_name}[:{qualifier}]'
  parent: aws_lambda_function
  create: idempotent
aws_lambda_function_recursion_config: {import_id: '{function_name}', parent: aws_lambda_function, create: idempotent}
aws_lambda_function_url: {import_id: '{function_name}[/{qualifier}]', parent: aws_lambda_function, create: new}
aws_lambda_invocation:
  parent: aws_lambda_function
  parent_id: '{function_name}'
  create: new
  recreated: the function is invoked again
  unrecoverable: it stores the result of an action
aws_lambda_layer_version: {search: layer_versions, create: new, recreated: another version of the layer is published}
aws_lambda_permission:
  import_id: '{function_name}[:{qualifier}]/{statement_id}'
  search: lambda_permissions
  parent: aws_lambda_function
  create: new
aws_lambda_provisioned_concurrency_config:
  import_id: '{function_name},{qualifier}'
  parent: aws_lambda_function
  create: idempotent
aws_lambda_runtime_management_config: {import_id: '{function_name},[{qualifier}]'}
# An update moves the default version if update_default_version is set.
aws_launch_template:
  arn: [{format: 'ec2:launch-template/{id}', import_id: '{id}'}]
  id_prefix: lt
  tag_update: direct_only
  unique_with: name
  unique: [[name]]
# Its update always waits for the load balancer, so tag_update is not plain.
aws_lb:
  arn: [{format: 'elasticloadbalancing:loadbalancer/{kind}/{name}/{id}', import_id: '{arn}'}]
  unique: [[name]]
  candidates:
    - {name: aws_lbs, arguments: '{}', for_each: arns, arn: '{arns}'}
aws_lb_cookie_stickiness_policy: {state_id: '{load_balancer}:{lb_port}:{name}'}
aws_lb_listener:
  arn: [{format: 'elasticloadbalancing:listener/{kind}/{balancer}/{balancer_id}/{id}', import_id: '{arn}'}]
  tag_update: plain
  unique: [[load_balancer_arn, port]]
  list_resource: complete
aws_lb_listener_certificate:
  import_id: '{listener_arn}_{certificate_arn}'
  parent: aws_lb_listener
  create: idempotent
aws_lb_listener_rule:
  arn:
    - {format: 'elasticloadbalancing:listener-rule/{kind}/{balancer}/{balancer_id}/{listener}/{id}', import_id: '{arn}'}
  tag_update: plain
  unique: [[listener_arn, priority]]
  roles: {contested: [priority]}
aws_lb_ssl_negotiation_policy: {state_id: '{load_balancer}:{lb_port}:{name}'}
# Its update resends settings, so tag_update is not plain.
aws_lb_target_group:
  arn: [{format: 'elasticloadbalancing:targetgroup/{name}/{id}', import_id: '{arn}'}]
  unique: [[name]]
  list_resource: complete
aws_lb_target_group_attachment:
  state_id: '{target_group_arn},{target_id}[,{port}][,{availability_zone}]'
  key: '{target_group_arn} {target_id}[ {port}]'
  parent: aws_lb_target_group
  parent_id: '{target_group_arn}'
  create: idempotent
aws_lb_trust_store:
  arn: [{format: 'elasticloadbalancing:truststore/{name}/{id}', import_id: '{arn}'}]
  unique: [[name]]
aws_lb_trust_store_revocation:
  parent: aws_lb_trust_store
  parent_id: '{trust_store_arn}'
  create: new
  recreated: the revocation list is added again
  unrecoverable: AWS does not return the file that it was created from
aws_lex_bot: {import_id: '{name}'}
aws_lex_bot_alias: {import_id: '{bot_name}:{name}'}
aws_lex_intent: {import_id: '{name}'}
aws_lex_slot_type: {import_id: '{name}'}
aws_lexv2models_bot_locale: {import_id: '{locale_id},{bot_id},{bot_version}'}
aws_licensemanager_association: {import_id: '{resource_arn},{license_configuration_arn}'}
aws_licensemanager_grant_accepter: {import_id: '{grant_arn}'}
aws_licensemanager_license_configuration: {listed_id: '{arn}'}
aws_lightsail_bucket: {listed_id: '{name}'}
aws_lightsail_bucket_access_key: {secret: true}
aws_lightsail_bucket_resource_access: {import_id: '{bucket_name},{resource_name}'}
aws_lightsail_certificate: {listed_id: '{name}'}
aws_lightsail_container_service: {listed_id: '{name}'}
aws_lightsail_database: {listed_id: '{relational_database_name}'}
aws_lightsail_disk: {listed_id: '{name}'}
aws_lightsail_disk_attachment: {import_id: '{disk_name},{instance_name}'}
aws_lightsail_distribution: {listed_id: '{name}'}
aws_lightsail_domain_entry: {import_id: '{name=},{domain_name},{type},{target}'}
aws_lightsail_instance: {listed_id: '{name}'}
aws_lightsail_key_pair: {rejects_import: true}
aws_lightsail_lb: {listed_id: '{name}'}
aws_lightsail_lb_attachment: {import_id: '{lb_name},{instance_name}'}
aws_lightsail_lb_certificate: {import_id: '{lb_name},{name}'}
aws_lightsail_lb_certificate_attachment: {import_id: '{lb_name},{certificate_name}'}
aws_lightsail_lb_https_redirection_policy: {import_id: '{lb_name}'}
aws_lightsail_lb_stickiness_policy: {import_id: '{lb_name}'}
aws_lightsail_static_ip: {import_id: '{name}'}
aws_lightsail_static_ip_attachment: {import_id: '{static_ip_name}'}
aws_load_balancer_policy: {state_id: '{load_balancer_name}:{policy_name}'}
aws_location_geofence_collection: {listed_id: '{collection_name}', tag_arn: '{collection_arn}'}
aws_location_map: {listed_id: '{map_name}', tag_arn: '{map_arn}'}
aws_location_place_index: {listed_id: '{index_name}', tag_arn: '{index_arn}'}
aws_location_route_calculator: {listed_id: '{calculator_name}', tag_arn: '{calculator_arn}'}
aws_location_tracker: {listed_id: '{tracker_name}', tag_arn: '{tracker_arn}'}
aws_location_tracker_association: {import_id: '{tracker_name}|{consumer_arn}'}
aws_macie2_account: {import_id: '{account}'}
aws_macie2_member: {listed_id: '{account_id}'}
aws_macie2_organization_admin_account: {import_id: '{admin_account_id}'}
aws_main_route_table_association: {unrecoverable: only the state has the route table to restore}
aws_media_convert_queue: {listed_id: '{name}'}
aws_media_package_channel: {listed_id: '{channel_id}'}
aws_media_packagev2_channel_group: {listed_id: '{name}'}
aws_media_store_container: {listed_id: '{name}'}
aws_media_store_container_policy:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_medialive_multiplex_program: {import_id: '{program_name}/{multiplex_id}'}
aws_memorydb_acl: {listed_id: '{name}'}
aws_memorydb_cluster: {arn: [{format: 'memorydb:cluster/{name}', import_id: '{name}'}]}
aws_memorydb_parameter_group: {listed_id: '{name}'}
aws_memorydb_snapshot: {listed_id: '{name}'}
aws_memorydb_subnet_group: {listed_id: '{name}'}
aws_memorydb_user: {listed_id: '{user_name}'}
aws_mq_broker:
  arn: [{format: 'mq:broker:{name}:{id}', import_id: '{id}'}]
  hides_denial: true
  unique: [[broker_name]]
aws_msk_cluster:
  arn: [{format: 'kafka:cluster/{cluster_name}/{id}', import_id: '{arn}'}]
  unique: [[cluster_name]]
  list_resource: partial
aws_msk_cluster_policy: {import_id: '{cluster_arn}'}
aws_msk_configuration: {data_source: {name: aws_msk_configuration, arguments: '{"name":"{name}"}', import_id: '{arn}'}}
aws_msk_replicator: {listed_id: '{arn}'}
aws_msk_scram_secret_association: {import_id: '{cluster_arn}'}
aws_msk_serverless_cluster: {arn: [{format: 'kafka:cluster/{cluster_name}/{id}', import_id: '{arn}'}], list_resource: partial}
aws_msk_single_scram_secret_association: {import_id: '{cluster_arn},{secret_arn}'}
aws_msk_vpc_connection: {listed_id: '{arn}'}
aws_mskconnect_connector: {listed_id: '{arn}'}
aws_mskconnect_custom_plugin: {listed_id: '{arn}'}
aws_mskconnect_worker_configuration: {listed_id: '{arn}'}
aws_mwaa_environment: {listed_id: '{name}'}
aws_nat_gateway:
  arn: [{format: 'ec2:natgateway/{id}', import_id: '{id}'}]
  id_prefix: nat
  unique: [[allocation_id]]
  hides_death: true
aws_nat_gateway_eip_association: {import_id: '{nat_gateway_id},{allocation_id}'}
aws_neptune_cluster: {arn: [{format: 'rds:cluster:{cluster_identifier}', import_id: '{cluster_identifier}'}]}
aws_neptune_cluster_endpoint: {listed_id: '{cluster_identifier}:{cluster_endpoint_identifier}'}
aws_neptune_cluster_instance: {arn: [{format: 'rds:db:{identifier}', import_id: '{identifier}'}]}
aws_neptune_cluster_parameter_group: {arn: [{format: 'rds:cluster-pg:{name}', import_id: '{name}'}]}
aws_neptune_cluster_snapshot: {import_id: '{db_cluster_snapshot_identifier}'}
aws_neptune_event_subscription: {arn: [{format: 'rds:es:{name}', import_id: '{name}'}]}
aws_neptune_global_cluster: {import_id: '{global_cluster_identifier}'}
aws_neptune_parameter_group: {arn: [{format: 'rds:pg:{name}', import_id: '{name}'}]}
aws_neptune_subnet_group: {arn: [{format: 'rds:subgrp:{name}', import_id: '{name}'}]}
aws_network_acl: {arn: [{format: 'ec2:network-acl/{id}', import_id: '{id}'}], id_prefix: acl}
aws_network_acl_association:
  key: '{network_acl_id} {subnet_id}'
  search: acl_associations
  parent: aws_subnet
  parent_id: '{subnet_id}'
aws_network_acl_rule:
  import_id: '{network_acl_id}:{rule_number}:{protocol}:{egress}'
  defaults: {egress: 'false'}
  parent: aws_network_acl
  create: new
aws_network_interface: {arn: [{format: 'ec2:network-interface/{id}', import_id: '{id}'}], id_prefix: eni}
aws_network_interface_attachment:
  data_source:
    name: aws_network_interface
    arguments: '{"id":"{network_interface_id}"}'
    import_id: '{attachment.attachment_id}'
aws_network_interface_sg_attachment: {import_id: '{network_interface_id}_{security_group_id}'}
aws_networkfirewall_firewall:
  listed_id: '{arn}'
  unique: [[name]]
aws_networkfirewall_firewall_policy:
  listed_id: '{arn}'
  unique: [[name]]
aws_networkfirewall_logging_configuration:
  import_id: '{firewall_arn}'
  parent: aws_networkfirewall_firewall
  create: idempotent
aws_networkfirewall_resource_policy: {import_id: '{resource_arn}'}
aws_networkfirewall_rule_group: {listed_id: '{arn}'}
aws_networkfirewall_tls_inspection_configuration: {listed_id: '{arn}'}
aws_networkfirewall_vpc_endpoint_association: {listed_id: '{arn}'}
aws_networkflowmonitor_monitor:
  arn: [{format: 'networkflowmonitor:monitor/{monitor_name}', import_id: '{monitor_name}'}]
aws_networkflowmonitor_scope: {arn: [{format: 'networkflowmonitor:scope/{id}', import_id: '{id}'}]}
aws_networkmanager_attachment_routing_policy_label: {import_id: '{core_network_id},{attachment_id}'}
aws_networkmanager_connection: {listed_id: '{arn}'}
aws_networkmanager_core_network_policy_attachment: {import_id: '{core_network_id}'}
aws_networkmanager_customer_gateway_association: {import_id: '{global_network_id},{customer_gateway_arn}'}
aws_networkmanager_device: {listed_id: '{arn}'}
aws_networkmanager_link: {listed_id: '{arn}'}
aws_networkmanager_link_association: {import_id: '{global_network_id},{link_id},{device_id}'}
aws_networkmanager_site: {listed_id: '{arn}'}
aws_networkmanager_transit_gateway_connect_peer_association:
  import_id: '{global_network_id},{transit_gateway_connect_peer_arn}'
aws_networkmanager_transit_gateway_registration: {import_id: '{global_network_id},{transit_gateway_arn}'}
aws_networkmonitor_monitor: {listed_id: '{monitor_name}'}
aws_networkmonitor_probe: {listed_id: '{monitor_name},{id}'}
aws_notifications_channel_association: {import_id: '{notification_configuration_arn},{arn}'}
aws_notifications_managed_notification_account_contact_association:
  import_id: '{managed_notification_configuration_arn},{contact_identifier}'
aws_notifications_managed_notification_additional_channel_association:
  import_id: '{managed_notification_arn},{channel_arn}'
aws_notifications_notification_configuration: {listed_id: '{arn}'}
aws_notifications_notification_hub: {import_id: '{notification_hub_region}'}
aws_notifications_organizational_unit_association:
  import_id: '{notification_configuration_arn},{organizational_unit_id}'
aws_notificationscontacts_email_contact: {listed_id: '{arn}'}
aws_oam_link: {listed_id: '{arn}'}
aws_oam_sink: {listed_id: '{arn}'}
aws_oam_sink_policy: {import_id: '{sink_identifier}'}
aws_observabilityadmin_centralization_rule_for_organization: {listed_id: '{rule_name}', tag_arn: '{rule_arn}'}
aws_observabilityadmin_telemetry_pipeline: {listed_id: '{arn}'}
aws_observabilityadmin_telemetry_rule: {listed_id: '{rule_name}'}
aws_observabilityadmin_telemetry_rule_for_organization: {listed_id: '{rule_name}', tag_arn: '{rule_arn}'}
aws_opensearch_authorize_vpc_endpoint_access: {import_id: '{domain_name},{account}'}
aws_opensearch_domain: {arn: [{format: 'es:domain/{domain_name}', import_id: '{domain_name}'}], tag_update: plain}
aws_opensearch_domain_policy: {state_id: 'esd-policy-{domain_name}'}
aws_opensearch_domain_saml_options: {import_id: '{domain_name}'}
aws_opensearchserverless_collection: {list_resource: partial}
aws_opensearchserverless_collection_group: {list_resource: partial}
aws_organizations_account:
  arn: [{format: 'organizations:account/{organization}/{id}', import_id: '{id}'}]
  tag_update: plain
  unique: [[email]]
  candidates:
    - name: aws_organizations_organization
      arguments: '{}'
      for_each: accounts
      import_id: '{accounts.id}'
      attributes: {name: '{accounts.name}', email: '{accounts.email}'}
      partial: true
aws_organizations_delegated_administrator: {import_id: '{account_id}/{service_principal}', create: new}
aws_organizations_organization:
  data_source: {name: aws_organizations_organization, arguments: '{}', import_id: '{id}'}
  recreated: AWS rejects a second organization
  shared_by_all: true
aws_organizations_organizational_unit:
  arn: [{format: 'organizations:ou/{organization}/{id}', import_id: '{id}'}]
  tag_update: plain
  unique: [[parent_id, name]]
  candidates:
    - name: aws_organizations_organizational_units
      arguments: '{"parent_id":"{parent_id}"}'
      for_each: children
      import_id: '{children.id}'
      attributes: {name: '{children.name}'}
aws_organizations_policy:
  unique: [[name]]
aws_organizations_tag: {import_id: '{resource_id},{key}'}
aws_paymentcryptography_key: {listed_id: '{arn}'}
aws_paymentcryptography_key_alias: {import_id: '{alias_name}'}
aws_pinpoint_adm_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_apns_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_apns_sandbox_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_apns_voip_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_apns_voip_sandbox_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_baidu_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_email_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_email_template: {listed_id: '{template_name}'}
aws_pinpoint_event_stream: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_gcm_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpoint_sms_channel: {import_id: '{application_id}', parent: aws_pinpoint_app}
aws_pinpointsmsvoicev2_configuration_set: {listed_id: '{name}'}
aws_pinpointsmsvoicev2_opt_out_list: {listed_id: '{name}'}
aws_pipes_pipe: {arn: [{format: 'pipes:pipe/{name}', import_id: '{name}'}]}
aws_placement_group:
  arn:
    - format: 'ec2:placement-group/{id}'
      import_id: '{name}'
      incomplete: 'it is the name of the group, and the tagging API writes an ARN with its id'
  id_prefix: pg
  tag_id: placement_group_id
aws_prometheus_alert_manager_definition: {import_id: '{workspace_id}'}
aws_prometheus_resource_policy: {import_id: '{workspace_id}'}
aws_prometheus_rule_group_namespace: {listed_id: '{arn}'}
aws_prometheus_scraper: {arn: [{format: 'aps:scraper/{id}', import_id: '{id}'}], list_resource: partial}
aws_prometheus_workspace:
  candidates:
    - {name: aws_prometheus_workspaces, arguments: '{}', for_each: workspace_ids, import_id: '{workspace_ids}'}
aws_prometheus_workspace_configuration: {import_id: '{workspace_id}'}
aws_qldb_ledger: {listed_id: '{name}'}
aws_qldb_stream: {rejects_import: true}
aws_quicksight_account_settings: {import_id: '{aws_account_id}', defaults: {aws_account_id: '{account}'}}
aws_quicksight_account_subscription: {import_id: '{aws_account_id}', defaults: {aws_account_id: '{account}'}}
aws_quicksight_analysis: {listed_id: '{account},{analysis_id}'}
aws_quicksight_custom_permissions: {listed_id: '{account},{custom_permissions_name}'}
aws_quicksight_dashboard: {listed_id: '{account},{dashboard_id}'}
aws_quicksight_data_set: {listed_id: '{account},{data_set_id}'}
aws_quicksight_data_source: {listed_id: '{account}/{data_source_id}'}
aws_quicksight_folder: {listed_id: '{account},{folder_id}'}
aws_quicksight_folder_membership:
  import_id: '{aws_account_id},{folder_id},{member_type},{member_id}'
  defaults: {aws_account_id: '{account}'}
aws_quicksight_group:
  import_id: '{aws_account_id}/{namespace}/{group_name}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_group_membership:
  import_id: '{aws_account_id}/{namespace}/{group_name}/{member_name}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_iam_policy_assignment:
  import_id: '{aws_account_id},{namespace},{assignment_name}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_ingestion:
  import_id: '{aws_account_id},{data_set_id},{ingestion_id}'
  defaults: {aws_account_id: '{account}'}
aws_quicksight_ip_restriction: {import_id: '{aws_account_id}', defaults: {aws_account_id: '{account}'}}
aws_quicksight_key_registration: {import_id: '{aws_account_id}', defaults: {aws_account_id: '{account}'}}
aws_quicksight_namespace: {listed_id: '{account},{namespace}'}
aws_quicksight_refresh_schedule:
  import_id: '{aws_account_id},{data_set_id},{schedule_id}'
  defaults: {aws_account_id: '{account}'}
aws_quicksight_role_custom_permission:
  import_id: '{aws_account_id},{namespace},{role}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_role_membership:
  import_id: '{aws_account_id},{namespace},{role},{member_name}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_template: {listed_id: '{account},{template_id}'}
aws_quicksight_template_alias:
  import_id: '{aws_account_id},{template_id},{alias_name}'
  defaults: {aws_account_id: '{account}'}
aws_quicksight_theme: {listed_id: '{account},{theme_id}'}
aws_quicksight_user_custom_permission:
  import_id: '{aws_account_id},{namespace},{user_name}'
  defaults: {aws_account_id: '{account}', namespace: default}
aws_quicksight_vpc_connection: {listed_id: '{account},{vpc_connection_id}'}
aws_ram_permission: {listed_id: '{arn}'}
aws_ram_principal_association:
  import_id: '{resource_share_arn},{principal}'
  parent: aws_ram_resource_share
  create: new
aws_ram_resource_association:
  import_id: '{resource_share_arn},{resource_arn}'
  parent: aws_ram_resource_share
  create: new
aws_ram_resource_share:
  listed_id: '{arn}'
  candidates:
    - name: aws_ram_resource_share
      arguments: '{"name":"{name}","resource_owner":"SELF","resource_share_status":"ACTIVE"}'
      arn: '{arn}'
      partial: true
aws_ram_resource_share_accepter: {import_id: '{share_arn}'}
aws_ram_resource_share_associations_exclusive:
  import_id: '{resource_share_arn}'
  parent: aws_ram_resource_share
  create: idempotent
  exclusive: true
aws_ram_sharing_with_organization: {import_id: '{account}'}
aws_rds_cluster:
  arn: [{format: 'rds:cluster:{cluster_identifier}', import_id: '{cluster_identifier}'}]
  tag_update: plain
  candidates:
    - {name: aws_rds_clusters, arguments: '{}', for_each: cluster_arns, arn: '{cluster_arns}'}
aws_rds_cluster_activity_stream: {import_id: '{resource_arn}'}
aws_rds_cluster_endpoint: {listed_id: '{cluster_endpoint_identifier}'}
aws_rds_cluster_instance:
  arn: [{format: 'rds:db:{identifier}', import_id: '{identifier}'}]
  tag_update: plain
  candidates:
    - name: aws_db_instances
      arguments: '{"filter":[{"name":"db-cluster-id","values":["{cluster_identifier}"]}]}'
      for_each: instance_arns
      arn: '{instance_arns}'
aws_rds_cluster_parameter_group: {arn: [{format: 'rds:cluster-pg:{name}', import_id: '{name}'}], tag_update: plain}
aws_rds_cluster_role_association: {import_id: '{db_cluster_identifier},{role_arn}', parent: aws_rds_cluster}
aws_rds_cluster_snapshot_copy: {same_arn_as: aws_db_cluster_snapshot, tag_arn: '{db_cluster_snapshot_arn}'}
aws_rds_custom_db_engine_version: {listed_id: '{engine}:{engine_version}'}
aws_rds_export_task: {import_id: '{export_task_identifier}'}
aws_rds_global_cluster:
  arn: [{format: 'rds:global-cluster:{global_cluster_identifier}', import_id: '{global_cluster_identifier}'}]
aws_rds_instance_state: {import_id: '{identifier}'}
aws_rds_integration: {listed_id: '{arn}'}
aws_rds_shard_group: {listed_id: '{db_shard_group_identifier}'}
aws_redshift_authentication_profile: {import_id: '{authentication_profile_name}'}
aws_redshift_cluster: {arn: [{format: 'redshift:cluster:{cluster_identifier}', import_id: '{cluster_identifier}'}]}
aws_redshift_cluster_iam_roles: {import_id: '{cluster_identifier}'}
aws_redshift_cluster_snapshot: {listed_id: '{snapshot_identifier}'}
aws_redshift_data_share_authorization: {import_id: '{data_share_arn},{consumer_identifier}'}
aws_redshift_endpoint_access: {import_id: '{endpoint_name}'}
aws_redshift_endpoint_authorization: {import_id: '{account}:{cluster_identifier}'}
aws_redshift_event_subscription: {listed_id: '{name}'}
aws_redshift_hsm_client_certificate: {listed_id: '{hsm_client_certificate_identifier}'}
aws_redshift_hsm_configuration: {listed_id: '{hsm_configuration_identifier}'}
aws_redshift_idc_application: {listed_id: '{arn}', tag_arn: '{redshift_idc_application_arn}'}
aws_redshift_integration: {listed_id: '{arn}'}
aws_redshift_logging: {import_id: '{cluster_identifier}'}
aws_redshift_namespace_registration:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_redshift_parameter_group: {arn: [{format: 'redshift:parametergroup:{name}', import_id: '{name}'}]}
aws_redshift_partner: {import_id: '{account_id}:{cluster_identifier}:{database_name}:{partner_name}'}
aws_redshift_resource_policy: {import_id: '{resource_arn}'}
aws_redshift_scheduled_action: {import_id: '{name}'}
aws_redshift_snapshot_copy: {import_id: '{cluster_identifier}'}
aws_redshift_snapshot_copy_grant: {listed_id: '{snapshot_copy_grant_name}'}
aws_redshift_snapshot_schedule: {listed_id: '{identifier}'}
aws_redshift_snapshot_schedule_association: {import_id: '{cluster_identifier}/{schedule_identifier}'}
aws_redshift_subnet_group: {arn: [{format: 'redshift:subnetgroup:{name}', import_id: '{name}'}]}
aws_redshiftdata_statement: {unrecoverable: it stores the result of an action}
aws_redshiftserverless_custom_domain_association: {import_id: '{workgroup_name},{custom_domain_name}'}
aws_redshiftserverless_endpoint_access: {import_id: '{endpoint_name}'}
aws_redshiftserverless_namespace: {listed_id: '{namespace_name}'}
aws_redshiftserverless_resource_policy: {import_id: '{resource_arn}'}
aws_redshiftserverless_snapshot: {import_id: '{snapshot_name}'}
aws_redshiftserverless_workgroup: {listed_id: '{workgroup_name}'}
aws_rekognition_collection: {listed_id: '{collection_id}', list_resource: partial}
aws_rekognition_project: {listed_id: '{name}'}
aws_rekognition_stream_processor: {listed_id: '{name}'}
aws_resiliencehub_resiliency_policy: {listed_id: '{arn}'}
aws_resourceexplorer2_index: {listed_id: '{arn}'}
aws_resourceexplorer2_view: {listed_id: '{arn}', hides_denial: true}
aws_resourcegroups_group: {arn: [{format: 'resource-groups:group/{name}', import_id: '{name}'}], tag_update: plain}
aws_resourcegroups_resource: {import_id: '{group_arn},{resource_arn}'}
aws_rolesanywhere_profile: {arn: [{format: 'rolesanywhere:profile/{id}', import_id: '{id}'}]}
aws_rolesanywhere_trust_anchor: {arn: [{format: 'rolesanywhere:trust-anchor/{id}', import_id: '{id}'}]}
aws_route:
  import_id: '{route_table_id}_[{destination_cidr_block}][{destination_ipv6_cidr_block}][{destination_prefix_list_id}]'
  parent: aws_route_table
  create: new
aws_route53_cidr_location: {unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'}
aws_route53_delegation_set: {search: delegation_sets, recreated: another set of name servers is created}
aws_route53_health_check:
  arn: [{format: 'route53:healthcheck/{id}', import_id: '{id}'}]
  tag_update: plain
  max_tags: 10
aws_route53_hosted_zone_dnssec: {import_id: '{hosted_zone_id}', parent: aws_route53_zone, create: idempotent}
aws_route53_key_signing_key: {import_id: '{hosted_zone_id},{name}', parent: aws_route53_zone, create: new}
aws_route53_query_log: {search: query_logs, parent: aws_route53_zone, parent_id: '{zone_id}'}
aws_route53_record: {import_id: '{zone_id}_{name=}_{type}[_{set_identifier}]', parent: aws_route53_zone, create: new}
aws_route53_records_exclusive: {import_id: '{zone_id}', parent: aws_route53_zone, create: idempotent, exclusive: true}
aws_route53_resolver_endpoint: {arn: [{format: 'route53resolver:resolver-endpoint/{id}', import_id: '{id}'}]}
aws_route53_resolver_firewall_domain_list:
  arn: [{format: 'route53resolver:firewall-domain-list/{id}', import_id: '{id}'}]
aws_route53_resolver_firewall_rule:
  import_id: '{firewall_rule_group_id}:{firewall_domain_list_id}'
  parent: aws_route53_resolver_firewall_rule_group
  create: new
aws_route53_resolver_firewall_rule_group:
  arn: [{format: 'route53resolver:firewall-rule-group/{id}', import_id: '{id}'}]
aws_route53_resolver_query_log_config_association:
  key: '{resource_id} {resolver_query_log_config_id}'
  search: query_log_associations
  parent: aws_vpc
  parent_id: '{resource_id}'
aws_route53_resolver_rule: {arn: [{format: 'route53resolver:resolver-rule/{id}', import_id: '{id}'}]}
aws_route53_resolver_rule_association: {key: '{vpc_id} {resolver_rule_id}', parent: aws_vpc, parent_id: '{vpc_id}', list_resource: partial}
aws_route53_vpc_association_authorization:
  import_id: '{zone_id}:{vpc_id}'
  parent: aws_route53_zone
  create: idempotent
aws_route53_zone:
  arn: [{format: 'route53:hostedzone/{id}', import_id: '{id}'}]
  tag_update: plain
  max_tags: 10
  search: hosted_zones
  id_alias: zone_id
aws_route53_zone_association:
  import_id: '{zone_id}:{vpc_id}[:{vpc_region}]'
  key: '{zone_id}:{vpc_id}'
  parent: aws_route53_zone
  create: new
  consumes: [zone_id]
aws_route53domains_domain: {listed_id: '{domain_name}', no_arn: true}
aws_route53domains_registered_domain: {named_by: ['{domain_name}'], no_arn: true}
aws_route53recoverycontrolconfig_cluster: {listed_id: '{arn}'}
aws_route53recoverycontrolconfig_control_panel: {listed_id: '{arn}'}
aws_route53recoverycontrolconfig_safety_rule: {listed_id: '{arn}'}
aws_route53recoveryreadiness_cell: {listed_id: '{cell_name}'}
aws_route53recoveryreadiness_readiness_check: {listed_id: '{readiness_check_name}'}
aws_route53recoveryreadiness_recovery_group: {listed_id: '{recovery_group_name}'}
aws_route53recoveryreadiness_resource_set: {listed_id: '{resource_set_name}'}
aws_route_table: {arn: [{format: 'ec2:route-table/{id}', import_id: '{id}'}], id_prefix: rtb, tag_update: plain}
aws_route_table_association:
  import_id: '[{subnet_id}][{gateway_id}]/{route_table_id}'
  parent: aws_route_table
  parent_id: '{route_table_id}'
  create: new
aws_rum_app_monitor: {listed_id: '{name}'}
aws_rum_metrics_destination: {import_id: '{app_monitor_name}'}
aws_s3_access_point: {listed_id: '{account}:{name}'}
aws_s3_account_public_access_block: {import_id: '{account_id}', search: account_setting, create: idempotent}
aws_s3_bucket: {arn: [{format: 's3:{bucket}', import_id: '{bucket}'}], tag_update: plain, search: buckets, hides_denial: true}
aws_s3_bucket_abac: {import_id: '{bucket}[,{expected_bucket_owner}]'}
aws_s3_bucket_accelerate_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_acl: {import_id: '{bucket}[,{expected_bucket_owner}][,{acl}]', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_analytics_configuration: {import_id: '{bucket}:{name}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_cors_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_intelligent_tiering_configuration:
  import_id: '{bucket}:{name}'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_inventory: {import_id: '{bucket}:{name}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_lifecycle_configuration: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_logging: {import_id: '{bucket}[,{expected_bucket_owner}]', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_metadata_configuration: {import_id: '{bucket}', parent: aws_s3_bucket, create: new}
aws_s3_bucket_metric: {import_id: '{bucket}:{name}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_notification: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_object: {named_by: ['{bucket}/{key}'], import_first: true, max_tags: 10, s3_object: true, confidential: key}
aws_s3_bucket_object_lock_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_ownership_controls: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_policy: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_public_access_block: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_replication_configuration: {import_id: '{bucket}', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_request_payment_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_server_side_encryption_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_bucket_versioning: {import_id: '{bucket}[,{expected_bucket_owner}]', parent: aws_s3_bucket, create: idempotent}
aws_s3_bucket_website_configuration:
  import_id: '{bucket}[,{expected_bucket_owner}]'
  parent: aws_s3_bucket
  create: idempotent
aws_s3_directory_bucket: {named_by: ['{bucket}']}
# Its data source downloads the content, which a refresh does not.
aws_s3_object: {named_by: ['{bucket}/{key}'], import_first: true, tag_update: plain, max_tags: 10, s3_object: true, confidential: key, roles: {fixed: [key]}}
aws_s3_object_copy: {named_by: ['{bucket}/{key}'], max_tags: 10, s3_object: true, no_import: true, confidential: key}
aws_s3control_access_grant: {listed_id: '{account},{id}'}
aws_s3control_access_grants_instance: {listed_id: '{account}'}
aws_s3control_access_grants_instance_resource_policy: {import_id: '{account_id}', defaults: {account_id: '{account}'}}
aws_s3control_access_grants_location: {listed_id: '{account},{id}'}
aws_s3control_access_point_policy: {import_id: '{access_point_arn}'}
aws_s3control_bucket: {listed_id: '{arn}'}
aws_s3control_bucket_lifecycle_configuration: {import_id: '{bucket}'}
aws_s3control_bucket_policy: {import_id: '{bucket}'}
aws_s3control_directory_bucket_access_point_scope: {import_id: '{name},{account_id}'}
aws_s3control_multi_region_access_point: {import_id: '{account_id}:{details.name}', defaults: {account_id: '{account}'}}
aws_s3control_multi_region_access_point_policy:
  import_id: '{account_id}:{details.name}'
  defaults: {account_id: '{account}'}
aws_s3control_object_lambda_access_point: {import_id: '{account_id}:{name}', defaults: {account_id: '{account}'}}
aws_s3control_object_lambda_access_point_policy: {import_id: '{account_id}:{name}', defaults: {account_id: '{account}'}}
aws_s3control_storage_lens_configuration: {named_by: ['{account_id}:{config_id}', '{account}:{config_id}']}
aws_s3files_access_point: {list_resource: partial}
aws_s3files_file_system: {list_resource: partial}
aws_s3files_mount_target: {list_resource: partial}
aws_s3tables_namespace: {import_id: '{table_bucket_arn};{namespace}', parent: aws_s3tables_table_bucket, create: new}
aws_s3tables_table: {named_by: ['{table_bucket_arn};{namespace};{name}']}
aws_s3tables_table_bucket: {arn: [{format: 's3tables:bucket/{name}', import_id: '{arn}'}]}
aws_s3tables_table_bucket_policy:
  import_id: '{table_bucket_arn}'
  parent: aws_s3tables_table_bucket
  create: idempotent
aws_s3tables_table_policy:
  import_id: '{table_bucket_arn};{namespace};{name}'
  parent: aws_s3tables_table
  parent_id: '{table_bucket_arn};{namespace};{name}'
  create: idempotent
aws_s3vectors_index: {arn: [{format: 's3vectors:bucket/{vector_bucket_name}/index/{index_name}', import_id: '{arn}'}]}
aws_s3vectors_vector_bucket: {arn: [{format: 's3vectors:bucket/{vector_bucket_name}', import_id: '{arn}'}]}
aws_s3vectors_vector_bucket_policy:
  import_id: '{vector_bucket_arn}'
  parent: aws_s3vectors_vector_bucket
  create: idempotent
aws_sagemaker_algorithm: {listed_id: '{algorithm_name}'}
aws_sagemaker_app: {listed_id: '{arn}'}
aws_sagemaker_app_image_config: {listed_id: '{app_image_config_name}'}
aws_sagemaker_code_repository: {listed_id: '{code_repository_name}'}
aws_sagemaker_data_quality_job_definition: {listed_id: '{name}'}
aws_sagemaker_device: {import_id: '{device_fleet_name}/{device.device_name}'}
aws_sagemaker_device_fleet: {listed_id: '{device_fleet_name}'}
aws_sagemaker_endpoint: {listed_id: '{name}'}
aws_sagemaker_endpoint_configuration: {listed_id: '{name}'}
aws_sagemaker_feature_group: {listed_id: '{feature_group_name}'}
aws_sagemaker_flow_definition: {listed_id: '{flow_definition_name}'}
aws_sagemaker_hub: {listed_id: '{hub_name}'}
aws_sagemaker_human_task_ui: {listed_id: '{human_task_ui_name}'}
aws_sagemaker_hyper_parameter_tuning_job: {listed_id: '{name}', list_resource: partial}
aws_sagemaker_image: {listed_id: '{image_name}'}
aws_sagemaker_labeling_job: {listed_id: '{labeling_job_name}', tag_update: replaces}
aws_sagemaker_mlflow_app: {listed_id: '{arn}'}
aws_sagemaker_model: {listed_id: '{name}'}
aws_sagemaker_model_card: {listed_id: '{model_card_name}'}
aws_sagemaker_model_package_group: {listed_id: '{model_package_group_name}'}
aws_sagemaker_model_package_group_policy: {import_id: '{model_package_group_name}'}
aws_sagemaker_monitoring_schedule: {listed_id: '{name}'}
aws_sagemaker_notebook_instance: {listed_id: '{name}'}
aws_sagemaker_notebook_instance_lifecycle_configuration: {listed_id: '{name}'}
aws_sagemaker_pipeline: {listed_id: '{pipeline_name}'}
aws_sagemaker_project: {listed_id: '{project_name}'}
aws_sagemaker_space: {listed_id: '{arn}'}
aws_sagemaker_studio_lifecycle_config: {listed_id: '{studio_lifecycle_config_name}'}
aws_sagemaker_training_job: {listed_id: '{training_job_name}', list_resource: partial}
aws_sagemaker_user_profile: {listed_id: '{arn}'}
aws_sagemaker_workforce: {import_id: '{workforce_name}'}
aws_sagemaker_workteam: {listed_id: '{workteam_name}'}
aws_scheduler_schedule:
  import_id: '{group_name}/{name}'
  search: schedule
  parent: aws_scheduler_schedule_group
  create: new
aws_scheduler_schedule_group:
  arn: [{format: 'scheduler:schedule-group/{name}', import_id: '{name}'}]
  tag_update: plain
aws_schemas_discoverer:
  arn: [{format: 'schemas:discoverer/{id}', import_id: '{id}'}]
  unique: [[source_arn]]
aws_schemas_registry: {listed_id: '{name}'}
aws_schemas_registry_policy: {import_id: '{registry_name}'}
aws_schemas_schema: {listed_id: '{name}/{registry_name}'}
aws_secretsmanager_secret:
  arn: [{format: 'secretsmanager:secret:{id...}', import_id: '{arn}'}]
  tag_update: plain
  unique: [[name]]
  confidential: name
  roles: {fixed: [name]}
aws_secretsmanager_secret_policy: {import_id: '{secret_arn}', parent: aws_secretsmanager_secret, create: idempotent}
aws_secretsmanager_secret_rotation:
  import_id: '{secret_id}'
  parent: aws_secretsmanager_secret
  create: idempotent
  recreated: the secret is rotated unless rotate_immediately is false
# The data source of a single version reads the secret, and waits minutes for one that does not exist.
aws_secretsmanager_secret_version:
  data_source:
    name: aws_secretsmanager_secret_versions
    arguments: '{"secret_id":"{secret_id}"}'
    for_each: versions
    having: {version_stages: AWSCURRENT}
    import_id: '{secret_id}|{versions.version_id}'
    earlier:
      name: aws_secretsmanager_secret_version
      arguments: '{"secret_id":"{secret_id}"}'
      import_id: '{secret_id}|{version_id}'
  parent: aws_secretsmanager_secret
  parent_id: '{secret_id}'
  create: idempotent
  recreated: 'another version is made, and is the current one from then on'
aws_secretsmanager_tag: {import_id: '{secret_id},{key}'}
aws_security_group:
  arn: [{format: 'ec2:security-group/{id}', import_id: '{id}'}]
  id_prefix: sg
  tag_update: plain
  unique_with: name
  unique: [[vpc_id, name]]
aws_security_group_rule:
  import_id: '{security_group_id}_{type}_{protocol}_{from_port}_{to_port}[_{cidr_blocks}][_{ipv6_cidr_blocks}][_{prefix_list_ids}][_{source_security_group_id}][_{self?}]'
  parent: aws_security_group
  create: new
  consumes: [security_group_id, source_security_group_id]
aws_securityhub_account: {import_id: '{account}'}
aws_securityhub_account_v2: {listed_id: '{arn}'}
aws_securityhub_action_target: {import_id: 'arn:{partition}:securityhub:{region}:{account}:action/custom/{identifier}'}
aws_securityhub_aggregator_v2: {listed_id: '{arn}'}
aws_securityhub_automation_rule: {listed_id: '{arn}'}
aws_securityhub_automation_rule_v2: {listed_id: '{arn}', list_resource: partial}
aws_securityhub_connector_v2: {list_resource: partial}
aws_securityhub_insight: {list_resource: partial}
aws_securityhub_invite_accepter: {import_id: '{account}'}
aws_securityhub_member: {import_id: '{account_id}'}
aws_securityhub_organization_configuration: {import_id: '{account}'}
aws_securityhub_standards_subscription: {key: '{standards_arn}', search: standards_subscription}
aws_securitylake_custom_log_source: {import_id: '{source_name}'}
aws_securitylake_data_lake: {listed_id: '{arn}'}
aws_serverlessapplicationrepository_cloudformation_stack:
  same_arn_as: aws_cloudformation_stack
  tag_update: create_only
aws_service_discovery_http_namespace:
  arn: [{format: 'servicediscovery:namespace/{id}', import_id: '{id}'}]
  unique: [[name]]
aws_service_discovery_instance: {import_id: '{service_id}/{instance_id}'}
# No read returns its VPC, so a namespace with the configured name may be that of another.
aws_service_discovery_private_dns_namespace:
  arn:
    - {format: 'servicediscovery:namespace/{id}', import_id: '{id}:{vpc}', incomplete: it ends with the id of the VPC}
  tag_update: plain
  candidates:
    - name: aws_service_discovery_dns_namespace
      arguments: '{"name":"{name}","type":"DNS_PRIVATE"}'
      arn: '{arn}'
      partial: true
aws_service_discovery_public_dns_namespace:
  arn: [{format: 'servicediscovery:namespace/{id}', import_id: '{id}'}]
  unique: [[name]]
  candidates:
    - {name: aws_service_discovery_dns_namespace, arguments: '{"name":"{name}","type":"DNS_PUBLIC"}', arn: '{arn}'}
aws_service_discovery_service:
  arn: [{format: 'servicediscovery:service/{id}', import_id: '{id}'}]
  unique: [[namespace_id, name]]
aws_servicecatalog_budget_resource_association: {import_id: '{budget_name}:{resource_id}'}
aws_servicecatalog_portfolio: {arn: [{format: 'catalog:portfolio/{id}', import_id: '{id}'}], max_tags: 20}
aws_servicecatalog_portfolio_share: {import_id: '{portfolio_id}:{type}:{principal_id}'}
aws_servicecatalog_principal_portfolio_association:
  import_id: '{accept_language},{principal_arn},{portfolio_id},{principal_type}'
  defaults: {accept_language: en, principal_type: IAM}
aws_servicecatalog_product: {arn: [{format: 'catalog:product/{id}', import_id: '{id}'}], max_tags: 20}
aws_servicecatalog_product_portfolio_association:
  import_id: '{accept_language}:{portfolio_id}:{product_id}'
  defaults: {accept_language: en}
aws_servicecatalog_provisioned_product: {tag_update: create_only}
aws_servicecatalog_tag_option_resource_association: {import_id: '{tag_option_id}:{resource_id}'}
aws_servicecatalogappregistry_attribute_group_association: {import_id: '{application_id},{attribute_group_id}'}
aws_servicequotas_service_quota: {import_id: '{service_code}/{quota_code}'}
aws_servicequotas_template_association:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_ses_active_receipt_rule_set: {import_id: '{rule_set_name}'}
aws_ses_configuration_set: {import_id: '{name}'}
aws_ses_domain_dkim: {import_id: '{domain}', create: idempotent}
aws_ses_domain_identity: {import_id: '{domain}', create: idempotent}
aws_ses_domain_identity_verification: {state_id: '{domain}', create: harmless}
aws_ses_domain_mail_from: {import_id: '{domain}', create: idempotent}
aws_ses_email_identity: {import_id: '{email}', create: idempotent}
aws_ses_event_destination: {import_id: '{configuration_set_name}/{name}'}
aws_ses_identity_notification_topic: {import_id: '{identity}|{notification_type}', create: idempotent}
aws_ses_identity_policy: {import_id: '{identity}|{name}'}
aws_ses_receipt_filter: {import_id: '{name}'}
aws_ses_receipt_rule: {import_id: '{rule_set_name}:{name}'}
aws_ses_receipt_rule_set: {import_id: '{rule_set_name}'}
aws_ses_template: {import_id: '{name}'}
aws_sesv2_account_suppression_attributes: {import_id: '{account}'}
aws_sesv2_account_vdm_attributes: {import_id: ses-account-vdm-attributes}
aws_sesv2_configuration_set:
  arn: [{format: 'ses:configuration-set/{configuration_set_name}', import_id: '{configuration_set_name}'}]
  tag_update: plain
aws_sesv2_configuration_set_event_destination: {import_id: '{configuration_set_name}|{event_destination_name}'}
aws_sesv2_dedicated_ip_assignment: {import_id: '{ip},{destination_pool_name}'}
aws_sesv2_dedicated_ip_pool: {listed_id: '{pool_name}'}
aws_sesv2_email_identity: {listed_id: '{email_identity}'}
aws_sesv2_email_identity_feedback_attributes: {import_id: '{email_identity}'}
aws_sesv2_email_identity_mail_from_attributes: {import_id: '{email_identity}'}
aws_sesv2_email_identity_policy: {import_id: '{email_identity}|{policy_name}'}
aws_sesv2_tenant: {listed_id: '{tenant_name}'}
aws_sesv2_tenant_resource_association: {import_id: '{tenant_name}|{resource_arn}'}
aws_sfn_activity: {arn: [{format: 'states:activity:{name}', import_id: '{arn}'}]}
aws_sfn_state_machine: {arn: [{format: 'states:stateMachine:{name}', import_id: '{arn}'}], tag_update: plain, list_resource: partial, import_first: true}
aws_shield_application_layer_automatic_response: {import_id: '{resource_arn}', create: new}
aws_shield_drt_access_log_bucket_association: {import_id: '{log_bucket}'}
aws_shield_drt_access_role_arn_association: {import_id: '{account}', create: harmless, recreated: an account has one}
aws_shield_proactive_engagement: {import_id: '{account}'}
aws_shield_protection:
  arn: [{format: 'shield:protection/{id}', import_id: '{id}'}]
  unique: [[resource_arn]]
aws_shield_protection_group: {listed_id: '{protection_group_id}'}
aws_shield_protection_health_check_association: {import_id: '{shield_protection_id}+{health_check_arn}'}
aws_shield_subscription: {import_id: '{account}'}
aws_signer_signing_job:
  parent: aws_signer_signing_profile
  parent_id: '{profile_name}'
  create: new
  recreated: the code is signed again
  unrecoverable: it stores the result of an action
aws_signer_signing_profile: {named_by: ['{name}']}
aws_signer_signing_profile_permission: {import_id: '{profile_name}/{statement_id}'}
aws_snapshot_create_volume_permission: {state_id: '{snapshot_id}-{account_id}'}
aws_sns_platform_application: {import_id: 'arn:{partition}:sns:{region}:{account}:app/{platform}/{name}'}
aws_sns_topic: {arn: [{format: 'sns:{name}', import_id: '{arn}'}], tag_update: plain, import_first: true}
aws_sns_topic_data_protection_policy: {import_id: '{arn}', parent: aws_sns_topic, create: idempotent}
aws_sns_topic_policy: {import_id: '{arn}', parent: aws_sns_topic, create: idempotent}
aws_sns_topic_subscription:
  key: '{topic_arn} {protocol} {endpoint}'
  search: subscriptions
  parent: aws_sns_topic
  parent_id: '{topic_arn}'
  create: idempotent
  recreated: SNS returns the existing subscription
  consumes: [topic_arn]
aws_spot_datafeed_subscription: {import_id: spot-datafeed-subscription}
aws_spot_instance_request: {tag_id: id, dead_if: {spot_request_state: [failed]}}
aws_sqs_queue:
  arn: [{format: 'sqs:{name}', import_id: 'https://sqs.{region}.{domain}/{account}/{name}'}]
  tag_update: plain
  id_alias: url
  candidates:
    - name: aws_sqs_queues
      arguments: '{"queue_name_prefix":"{name_prefix}"}'
      for_each: queue_urls
      import_id: '{queue_urls}'
      partial: true
    - {name: aws_sqs_queues, arguments: '{}', for_each: queue_urls, import_id: '{queue_urls}', partial: true}
aws_sqs_queue_policy: {import_id: '{queue_url}', parent: aws_sqs_queue, create: idempotent}
aws_sqs_queue_redrive_allow_policy: {import_id: '{queue_url}', parent: aws_sqs_queue, create: idempotent}
aws_sqs_queue_redrive_policy: {import_id: '{queue_url}', parent: aws_sqs_queue, create: idempotent}
aws_ssm_activation: {tag_update: replaces}
aws_ssm_association: {arn: [{format: 'ssm:association/{id}', import_id: '{id}'}], tag_update: plain, list_resource: partial}
aws_ssm_default_patch_baseline: {import_id: '{operating_system}'}
aws_ssm_document: {arn: [{format: 'ssm:document/{name}', import_id: '{name}'}], tag_update: plain, list_resource: partial}
aws_ssm_maintenance_window:
  arn: [{format: 'ssm:maintenancewindow/{id}', import_id: '{id}'}]
  tag_arn: 'ssm:maintenancewindow/{id}'
  candidates:
    - {name: aws_ssm_maintenance_windows, arguments: '{}', for_each: ids, import_id: '{ids}'}
aws_ssm_parameter:
  arn:
    - format: 'ssm:parameter/{name}'
      import_id: '{name}'
      incomplete: 'it is the name of the parameter, which may be written with or without a slash in front'
    - {format: 'ssm:parameter/{first}/{rest...}', import_id: '/{first}/{rest}'}
  roles: {may_hold_secret: [value], fixed: [name]}
  tag_update: plain
  confidential: name
aws_ssm_patch_baseline: {arn: [{format: 'ssm:patchbaseline/{id}', import_id: '{id}'}]}
aws_ssm_resource_data_sync: {import_id: '{name}'}
aws_ssm_service_setting: {import_id: '{setting_id}'}
aws_ssmcontacts_contact: {listed_id: '{arn}'}
aws_ssmcontacts_plan: {import_id: '{contact_id}'}
aws_ssmcontacts_rotation: {listed_id: '{arn}'}
aws_ssmincidents_response_plan: {listed_id: '{arn}'}
aws_ssmquicksetup_configuration_manager: {listed_id: '{arn}'}
aws_ssoadmin_account_assignment:
  import_id: '{principal_id},{principal_type},{target_id},{target_type},{permission_set_arn},{instance_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
  create: new
aws_ssoadmin_application: {listed_id: '{arn}'}
aws_ssoadmin_application_access_scope: {import_id: '{application_arn},{scope}'}
aws_ssoadmin_application_assignment: {import_id: '{application_arn},{principal_id},{principal_type}'}
aws_ssoadmin_customer_managed_policy_attachment:
  import_id: '{customer_managed_policy_reference.name},{customer_managed_policy_reference.path},{permission_set_arn},{instance_arn}'
  defaults: {customer_managed_policy_reference.path: '/'}
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
aws_ssoadmin_customer_managed_policy_attachments_exclusive:
  import_id: '{instance_arn},{permission_set_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
  create: idempotent
  exclusive: true
aws_ssoadmin_instance_access_control_attributes: {import_id: '{instance_arn}'}
aws_ssoadmin_managed_policy_attachment:
  import_id: '{managed_policy_arn},{permission_set_arn},{instance_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
aws_ssoadmin_managed_policy_attachments_exclusive:
  import_id: '{instance_arn},{permission_set_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
  create: idempotent
  exclusive: true
aws_ssoadmin_permission_set:
  arn: [{format: 'sso:permissionSet/{instance}/{id}', import_id: '{arn},arn:{partition}:sso:::instance/{instance}'}]
  unique: [[instance_arn, name]]
aws_ssoadmin_permission_set_inline_policy:
  import_id: '{permission_set_arn},{instance_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
aws_ssoadmin_permissions_boundary_attachment:
  import_id: '{permission_set_arn},{instance_arn}'
  parent: aws_ssoadmin_permission_set
  parent_id: '{permission_set_arn},{instance_arn}'
aws_ssoadmin_trusted_token_issuer: {listed_id: '{arn}'}
aws_storagegateway_cache: {import_id: '{gateway_arn}:{disk_id}'}
aws_storagegateway_cached_iscsi_volume: {listed_id: '{arn}'}
aws_storagegateway_file_system_association: {listed_id: '{arn}'}
aws_storagegateway_gateway: {listed_id: '{arn}'}
aws_storagegateway_nfs_file_share: {listed_id: '{arn}'}
aws_storagegateway_smb_file_share: {listed_id: '{arn}'}
aws_storagegateway_stored_iscsi_volume: {listed_id: '{arn}'}
aws_storagegateway_tape_pool: {listed_id: '{arn}'}
aws_storagegateway_upload_buffer: {import_id: '{gateway_arn}:{disk_id}'}
aws_storagegateway_working_storage: {import_id: '{gateway_arn}:{disk_id}'}
# Its update can change an IPv6 block that is not in the configuration, so tag_update is not plain.
aws_subnet:
  arn: [{format: 'ec2:subnet/{id}', import_id: '{id}'}]
  id_prefix: subnet
  unique_with: cidr_block
  unique: [[vpc_id, cidr_block], [vpc_id, ipv6_cidr_block]]
aws_swf_domain: {listed_id: '{name}'}
aws_synthetics_canary: {listed_id: '{name}'}
aws_synthetics_group: {listed_id: '{name}'}
aws_synthetics_group_association: {import_id: '{canary_arn},{group_name}'}
aws_timestreamquery_scheduled_query: {listed_id: '{arn}'}
aws_timestreamwrite_database: {listed_id: '{database_name}'}
aws_timestreamwrite_table: {listed_id: '{table_name}:{database_name}'}
aws_transcribe_language_model: {listed_id: '{model_name}'}
aws_transcribe_medical_vocabulary: {listed_id: '{vocabulary_name}'}
aws_transcribe_vocabulary: {listed_id: '{vocabulary_name}'}
aws_transcribe_vocabulary_filter: {listed_id: '{vocabulary_filter_name}'}
aws_transfer_access: {import_id: '{server_id}/{external_id}'}
aws_transfer_agreement: {listed_id: '{server_id}/{id}'}
aws_transfer_host_key: {listed_id: '{server_id},{id}'}
aws_transfer_server: {arn: [{format: 'transfer:server/{id}', import_id: '{id}'}], tag_update: plain}
aws_transfer_ssh_key:
  search: transfer_keys
  parent: aws_transfer_user
  parent_id: '{server_id}/{user_name}'
  recreated: the same key may be there twice
aws_transfer_tag: {import_id: '{resource_arn},{key}'}
aws_transfer_user:
  arn: [{format: 'transfer:user/{server_id}/{user_name}', import_id: '{server_id}/{user_name}'}]
  tag_update: plain
aws_transfer_web_app_customization: {import_id: '{web_app_id}'}
aws_verifiedaccess_instance_logging_configuration: {import_id: '{verifiedaccess_instance_id}'}
aws_verifiedaccess_instance_trust_provider_attachment:
  import_id: '{verifiedaccess_instance_id}/{verifiedaccess_trust_provider_id}'
aws_verifiedpermissions_schema: {import_id: '{policy_store_id}'}
aws_volume_attachment:
  import_id: '{device_name}:{volume_id}:{instance_id}'
  parent: aws_ebs_volume
  parent_id: '{volume_id}'
  create: idempotent
aws_vpc: {arn: [{format: 'ec2:vpc/{id}', import_id: '{id}'}], id_prefix: vpc, tag_update: plain}
aws_vpc_block_public_access_options: {state_id: '{region}', create: idempotent}
aws_vpc_dhcp_options: {arn: [{format: 'ec2:dhcp-options/{id}', import_id: '{id}'}], id_prefix: dopt}
aws_vpc_dhcp_options_association: {import_id: '{vpc_id}', parent: aws_vpc, create: idempotent}
# Its update may accept a pending connection, so tag_update is not plain.
aws_vpc_endpoint:
  arn: [{format: 'ec2:vpc-endpoint/{id}', import_id: '{id}'}]
  id_prefix: vpce
  dead_if: {state: [failed, expired, deleting]}
aws_vpc_endpoint_connection_accepter: {import_id: '{vpc_endpoint_service_id}_{vpc_endpoint_id}'}
aws_vpc_endpoint_policy: {import_id: '{vpc_endpoint_id}', parent: aws_vpc_endpoint, create: idempotent}
aws_vpc_endpoint_private_dns: {import_id: '{vpc_endpoint_id}'}
aws_vpc_endpoint_route_table_association:
  import_id: '{vpc_endpoint_id}/{route_table_id}'
  parent: aws_vpc_endpoint
  create: idempotent
aws_vpc_endpoint_security_group_association: {import_id: '{vpc_endpoint_id}/{security_group_id}'}
aws_vpc_endpoint_service: {arn: [{format: 'ec2:vpc-endpoint-service/{id}', import_id: '{id}'}], id_prefix: vpce-svc}
aws_vpc_endpoint_service_allowed_principal: {state_id: '{vpc_endpoint_service_id}-{principal_arn}'}
aws_vpc_endpoint_subnet_association: {import_id: '{vpc_endpoint_id}/{subnet_id}', parent: aws_vpc_endpoint, create: new}
aws_vpc_ipam_organization_admin_account: {import_id: '{delegated_admin_account_id}'}
aws_vpc_ipam_pool_cidr:
  import_id: '{cidr}_{ipam_pool_id}'
  parent: aws_vpc_ipam_pool
  parent_id: '{ipam_pool_id}'
  create: new
aws_vpc_ipam_preview_next_cidr:
  parent: aws_vpc_ipam_pool
  parent_id: '{ipam_pool_id}'
  create: new
  recreated: another CIDR block is returned
  unrecoverable: it stores the result of an action
aws_vpc_ipv4_cidr_block_association: {search: ipv4_associations, parent: aws_vpc, parent_id: '{vpc_id}', create: new}
aws_vpc_ipv6_cidr_block_association: {search: ipv6_associations, parent: aws_vpc, parent_id: '{vpc_id}', create: new}
# Its update can accept the peering, so tag_update is not plain.
aws_vpc_peering_connection:
  arn: [{format: 'ec2:vpc-peering-connection/{id}', import_id: '{id}'}]
  id_prefix: pcx
  unique: [[vpc_id, peer_vpc_id]]
  consumes: [peer_vpc_id]
aws_vpc_peering_connection_accepter:
  arn: [{format: 'ec2:vpc-peering-connection/{id}', import_id: '{id}'}]
  id_prefix: pcx
  named_by: ['{vpc_peering_connection_id}']
  tag_update: shared
aws_vpc_peering_connection_options: {import_id: '{vpc_peering_connection_id}'}
aws_vpc_route_server_propagation:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_vpc_route_server_vpc_association:
  unrecoverable: 'a read through hashicorp/aws does not reliably tell whether it exists'
aws_vpc_security_group_egress_rule:
  arn: [{format: 'ec2:security-group-rule/{id}', import_id: '{id}'}]
  id_prefix: sgr
  tag_update: plain
  unique_with: security_group_id
  unique:
    - [security_group_id, ip_protocol, from_port, to_port, cidr_ipv4]
    - [security_group_id, ip_protocol, from_port, to_port, cidr_ipv6]
    - [security_group_id, ip_protocol, from_port, to_port, prefix_list_id]
    - [security_group_id, ip_protocol, from_port, to_port, referenced_security_group_id]
  consumes: [security_group_id, referenced_security_group_id]
aws_vpc_security_group_ingress_rule:
  arn: [{format: 'ec2:security-group-rule/{id}', import_id: '{id}'}]
  id_prefix: sgr
  tag_update: plain
  unique_with: security_group_id
  unique:
    - [security_group_id, ip_protocol, from_port, to_port, cidr_ipv4]
    - [security_group_id, ip_protocol, from_port, to_port, cidr_ipv6]
    - [security_group_id, ip_protocol, from_port, to_port, prefix_list_id]
    - [security_group_id, ip_protocol, from_port, to_port, referenced_security_group_id]
  consumes: [security_group_id, referenced_security_group_id]
aws_vpc_security_group_rules_exclusive:
  import_id: '{security_group_id}'
  parent: aws_security_group
  create: idempotent
  exclusive: true
aws_vpc_security_group_vpc_association:
  import_id: '{security_group_id},{vpc_id}'
  parent: aws_security_group
  create: new
aws_vpclattice_auth_policy: {import_id: '{resource_identifier}'}
aws_vpclattice_listener: {listed_id: '{service_identifier}/{id}'}
aws_vpclattice_listener_rule: {listed_id: '{service_identifier}/{listener_identifier}/{id}'}
aws_vpclattice_resource_policy: {import_id: '{resource_arn}'}
aws_vpclattice_service: {arn: [{format: 'vpc-lattice:service/{id}', import_id: '{id}'}]}
aws_vpclattice_service_network: {arn: [{format: 'vpc-lattice:servicenetwork/{id}', import_id: '{id}'}]}
aws_vpclattice_target_group: {arn: [{format: 'vpc-lattice:targetgroup/{id}', import_id: '{id}'}]}
aws_vpn_concentrator: {tag_arn: 'ec2:vpn-concentrator/{vpn_concentrator_id}'}
aws_vpn_connection: {arn: [{format: 'ec2:vpn-connection/{id}', import_id: '{id}'}], id_prefix: vpn}
aws_vpn_connection_route: {state_id: '{destination_cidr_block}:{vpn_connection_id}'}
aws_vpn_gateway:
  arn: [{format: 'ec2:vpn-gateway/{id}', import_id: '{id}'}]
  id_prefix: vgw
  unique: [[vpc_id]]
aws_vpn_gateway_attachment:
  state_id: 'vpn-attachment-{vpc_id}-{vpn_gateway_id}'
  key: '{vpn_gateway_id} {vpc_id}'
  parent: aws_vpn_gateway
  parent_id: '{vpn_gateway_id}'
  create: new
aws_vpn_gateway_route_propagation:
  state_id: '{vpn_gateway_id}_{route_table_id}'
  key: '{route_table_id} {vpn_gateway_id}'
  parent: aws_route_table
  parent_id: '{route_table_id}'
  create: idempotent
aws_waf_ipset: {data_source: {name: aws_waf_ipset, arguments: '{"name":"{name}"}', import_id: '{id}'}}
aws_wafregional_ipset: {data_source: {name: aws_wafregional_ipset, arguments: '{"name":"{name}"}', import_id: '{id}'}}
aws_wafregional_web_acl_association: {import_id: '{web_acl_id}:{resource_arn}'}
aws_wafv2_ip_set:
  arn:
    - {format: 'wafv2:regional/ipset/{name}/{id}', import_id: '{id}/{name}/REGIONAL'}
    - {format: 'wafv2:global/ipset/{name}/{id}', import_id: '{id}/{name}/CLOUDFRONT'}
  tag_update: plain
  unique: [[scope, name]]
aws_wafv2_regex_pattern_set:
  arn:
    - {format: 'wafv2:regional/regexpatternset/{name}/{id}', import_id: '{id}/{name}/REGIONAL'}
    - {format: 'wafv2:global/regexpatternset/{name}/{id}', import_id: '{id}/{name}/CLOUDFRONT'}
  tag_update: plain
  unique: [[scope, name]]
aws_wafv2_rule_group:
  arn:
    - {format: 'wafv2:regional/rulegroup/{name}/{id}', import_id: '{id}/{name}/REGIONAL'}
    - {format: 'wafv2:global/rulegroup/{name}/{id}', import_id: '{id}/{name}/CLOUDFRONT'}
  tag_update: plain
  unique: [[scope, name]]
aws_wafv2_web_acl:
  arn:
    - {format: 'wafv2:regional/webacl/{name}/{id}', import_id: '{id}/{name}/REGIONAL'}
    - {format: 'wafv2:global/webacl/{name}/{id}', import_id: '{id}/{name}/CLOUDFRONT'}
  tag_update: plain
  unique: [[scope, name]]
aws_wafv2_web_acl_association: {import_id: '{web_acl_arn},{resource_arn}', create: idempotent}
aws_wafv2_web_acl_logging_configuration: {import_id: '{resource_arn}', create: idempotent}
aws_wafv2_web_acl_rule_group_association:
  import_id: '{web_acl_arn},{rule_name}[,custom,{rule_group_reference.arn}][,managed,{managed_rule_group.vendor_name}][:{managed_rule_group.name}][:{managed_rule_group.version}]'
aws_workmail_group: {list_resource: partial}
aws_workmail_organization: {list_resource: partial}
aws_workmail_user: {list_resource: partial}
aws_workspaces_connection_alias: {tag_arn: 'workspaces:connectionalias/{id}'}
aws_workspaces_directory: {listed_id: '{directory_id}', tag_arn: 'workspaces:directory/{id}'}
aws_workspaces_ip_group: {tag_arn: 'workspaces:workspaceipgroup/{id}'}
aws_workspaces_workspace: {tag_arn: 'workspaces:workspace/{id}'}
aws_workspacesweb_browser_settings: {listed_id: '{arn}'}
aws_workspacesweb_browser_settings_association: {import_id: '{browser_settings_arn},{portal_arn}'}
aws_workspacesweb_data_protection_settings: {listed_id: '{arn}'}
aws_workspacesweb_identity_provider: {listed_id: '{arn}'}
aws_workspacesweb_ip_access_settings: {listed_id: '{arn}'}
aws_workspacesweb_network_settings: {listed_id: '{arn}'}
aws_workspacesweb_portal: {listed_id: '{arn}'}
aws_workspacesweb_session_logger: {listed_id: '{arn}'}
aws_workspacesweb_session_logger_association: {import_id: '{session_logger_arn},{portal_arn}'}
aws_workspacesweb_trust_store: {listed_id: '{arn}'}
aws_workspacesweb_trust_store_association: {import_id: '{trust_store_arn},{portal_arn}'}
aws_workspacesweb_user_access_logging_settings: {listed_id: '{arn}'}
aws_workspacesweb_user_settings: {listed_id: '{arn}'}
aws_xray_group: {listed_id: '{arn}'}
aws_xray_sampling_rule: {listed_id: '{rule_name}'}
