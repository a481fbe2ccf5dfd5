"""Makes two functions with their triggers, as the Lambda console does."""

import boto3
from console import Truth, allow, arn, function_package, policy, trust

iam, functions, logs, dynamodb, sqs, events, gateway, sns, cloudwatch = map(
    boto3.client, "iam lambda logs dynamodb sqs events apigatewayv2 sns cloudwatch".split()
)
truth = Truth()
API_ROLE, WORKER_ROLE = "orders-api-role-x7k2m9qa", "orders-worker-role-p04hd8zt"

table = dynamodb.create_table(
    TableName="Orders",
    KeySchema=[{"AttributeName": "id", "KeyType": "HASH"}],
    AttributeDefinitions=[{"AttributeName": "id", "AttributeType": "S"}],
    BillingMode="PAY_PER_REQUEST",
)["TableDescription"]["TableArn"]
truth.exists("aws_dynamodb_table.orders", "Orders")

arns, log_policies = {}, {}
for label, role, suffix in (
    ("api", API_ROLE, "3f1c2b7e-5a44-4d0b-9c11-8e2f6a7b9d01"),
    ("worker", WORKER_ROLE, "a90b41d2-77c3-4e58-b1aa-02c9e4f3d6b8"),
):
    name = "orders-" + label
    role_arn = iam.create_role(RoleName=role, Path="/service-role/", AssumeRolePolicyDocument=trust("lambda"))["Role"]["Arn"]
    log_policies[label] = iam.create_policy(
        PolicyName="AWSLambdaBasicExecutionRole-" + suffix,
        Path="/service-role/",
        PolicyDocument=policy(
            allow("logs:CreateLogGroup", arn("logs", "*")),
            allow(["logs:CreateLogStream", "logs:PutLogEvents"], [arn("logs", f"log-group:/aws/lambda/{name}:*")]),
        ),
    )["Policy"]["Arn"]
    iam.attach_role_policy(RoleName=role, PolicyArn=log_policies[label])
    arns[label] = functions.create_function(
        FunctionName=name,
        Runtime="python3.12",
        Handler="lambda_function.lambda_handler",
        Role=role_arn,
        Code={"ZipFile": function_package()},
        Timeout=30 if label == "worker" else 3,
        Environment={"Variables": {"TABLE": "Orders"}},
    )["FunctionArn"]
    logs.create_log_group(logGroupName="/aws/lambda/" + name)
    truth.exists(f"aws_iam_role.{label}", role)
    truth.exists(f"aws_lambda_function.{label}", name)
    truth.exists(f'aws_cloudwatch_log_group.fn["{name}"]', "/aws/lambda/" + name)
truth.new("aws_iam_role_policy_attachment.api_logs")  # The role has the console's own policy instead of AWS's.
truth.exists("aws_iam_policy.worker_logs", log_policies["worker"])
truth.exists("aws_iam_role_policy_attachment.worker_logs", f"{WORKER_ROLE}/{log_policies['worker']}")

iam.put_role_policy(
    RoleName=API_ROLE,
    PolicyName="DynamoAccess",
    PolicyDocument=policy(allow(["dynamodb:PutItem", "dynamodb:GetItem"], table, Sid="VisualEditor0")),
)
truth.exists("aws_iam_role_policy.api_table", API_ROLE + ":DynamoAccess")
SQS_ACCESS = "arn:aws:iam::aws:policy/AmazonSQSFullAccess"
iam.attach_role_policy(RoleName=WORKER_ROLE, PolicyArn=SQS_ACCESS)
truth.exists("aws_iam_role_policy_attachment.worker_sqs", f"{WORKER_ROLE}/{SQS_ACCESS}")

truth.queue("aws_sqs_queue.orders", sqs.create_queue(QueueName="orders", Attributes={"VisibilityTimeout": "60"})["QueueUrl"])
mapping = functions.create_event_source_mapping(EventSourceArn=arn("sqs", "orders"), FunctionName="orders-worker", BatchSize=10)
truth.exists("aws_lambda_event_source_mapping.orders", mapping["UUID"])

TARGET, RULE_STATEMENT = "Id5c1e0f6a-2b7d-4c39-8a10-6d4e9f2b7c35", "lambda-8d2f6c1a-40be-4b7e-9f53-1a7c3e5d9b20"
rule = events.put_rule(Name="orders-nightly", ScheduleExpression="rate(1 day)", State="ENABLED")["RuleArn"]
events.put_targets(Rule="orders-nightly", Targets=[{"Id": TARGET, "Arn": arns["worker"]}])
functions.add_permission(
    FunctionName="orders-worker",
    StatementId=RULE_STATEMENT,
    Action="lambda:InvokeFunction",
    Principal="events.amazonaws.com",
    SourceArn=rule,
)
truth.on_default_bus("aws_cloudwatch_event_rule.nightly", "orders-nightly")
truth.on_default_bus("aws_cloudwatch_event_target.nightly", "orders-nightly/" + TARGET)
truth.permission("aws_lambda_permission.nightly", "orders-worker", RULE_STATEMENT)

API_STATEMENT = "lambda-0b9e7a44-6c12-4f8d-a3e5-7d21c8f0b6e9"
api = gateway.create_api(Name="orders-api-API", ProtocolType="HTTP", Description="Created by AWS Lambda")["ApiId"]
integration = gateway.create_integration(
    ApiId=api,
    IntegrationType="AWS_PROXY",
    IntegrationUri=arns["api"],
    IntegrationMethod="POST",
    PayloadFormatVersion="2.0",
    TimeoutInMillis=30000,
)["IntegrationId"]
route = gateway.create_route(ApiId=api, RouteKey="ANY /orders-api", Target="integrations/" + integration)["RouteId"]
gateway.create_stage(ApiId=api, StageName="default", AutoDeploy=True, Description="Created by AWS Lambda")
functions.add_permission(
    FunctionName="orders-api",
    StatementId=API_STATEMENT,
    Action="lambda:InvokeFunction",
    Principal="apigateway.amazonaws.com",
    SourceArn=arn("execute-api", f"{api}/*/*/orders-api"),
)
truth.exists("aws_apigatewayv2_api.http", api)
truth.exists("aws_apigatewayv2_integration.api", f"{api}/{integration}")
truth.exists("aws_apigatewayv2_route.api", f"{api}/{route}")
truth.exists("aws_apigatewayv2_stage.default", f"{api}/default")
truth.permission("aws_lambda_permission.http", "orders-api", API_STATEMENT)

topic = sns.create_topic(Name="Default_CloudWatch_Alarms_Topic")["TopicArn"]
cloudwatch.put_metric_alarm(
    AlarmName="Orders API errors",
    Namespace="AWS/Lambda",
    MetricName="Errors",
    Dimensions=[{"Name": "FunctionName", "Value": "orders-api"}],
    Statistic="Sum",
    Period=300,
    EvaluationPeriods=1,
    DatapointsToAlarm=1,
    Threshold=1,
    ComparisonOperator="GreaterThanOrEqualToThreshold",
    AlarmActions=[topic],
    TreatMissingData="missing",
)
truth.exists("aws_sns_topic.alarms", topic)
truth.exists("aws_cloudwatch_metric_alarm.errors", "Orders API errors")
truth.write()
