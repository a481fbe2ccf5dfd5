# Types for which the comparison with the documentation gives a wrong verdict, with the reason.

aws_api_gateway_account: the import accepts any ID
aws_appconfig_extension: its ARN ends with a version, not with its ID
aws_cloudwatch_contributor_managed_insight_rule: the example is a placeholder, and the import needs two parts
aws_cloudwatch_event_target: the example omits the default bus, which the table names
aws_codepipeline_custom_action_type: the example has colons, and the import accepts only slashes
aws_elastic_beanstalk_environment: its ARN ends with its name, not with its ID
aws_paymentcryptography_key_alias: the description is an example of alias_name
aws_redshift_idc_application: the example is a placeholder for an ARN
aws_sqs_queue: the example has the legacy host name
