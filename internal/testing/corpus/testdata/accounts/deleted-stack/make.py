"""Makes what a serverless CloudFormation stack leaves when it is deleted and retains its resources.

The emulator's CloudFormation cannot make most of these resources with their settings. So the stack has only the topic and the
bucket, and the script makes the others with the names and tags that the stack would have given them.
"""

import json

import boto3
from console import SYMMETRIC_KEY, Truth, allow, arn, function_package, policy, trust
from stack import Stack, resource

kms, dynamodb, s3, ssm, sns, sqs, iam, functions, logs, events = map(
    boto3.client, "kms dynamodb s3 ssm sns sqs iam lambda logs events".split()
)
truth = Truth()
TABLE, BUCKET = "tickets-TicketsTable-1KD8W3ZP6RQ2M", "tickets-exportsbucket-x9f2lq7c4hvd"
WORK, FAILED = "tickets-WorkQueue-Jp4sN8eYv1Ca", "tickets-DeadLetterQueue-u5TcE0nXg7Wf"
LOGGING = "arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"

stack = Stack(
    "tickets",
    {
        "EventsTopic": resource("SNS::Topic", TopicName="tickets-EventsTopic-b7GmK2xT9wLs"),
        "ExportsBucket": resource("S3::Bucket", BucketName=BUCKET),
    },
    retain=True,
)
topic = stack["EventsTopic"]
sns.tag_resource(ResourceArn=topic, Tags=stack.tag_list("EventsTopic"))
stack.tag_bucket("ExportsBucket")
truth.exists("aws_sns_topic.events", topic)
truth.exists("aws_s3_bucket.exports", BUCKET)
blocked = dict.fromkeys(("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets"), True)
s3.put_public_access_block(Bucket=BUCKET, PublicAccessBlockConfiguration=blocked)
truth.exists("aws_s3_bucket_public_access_block.exports", BUCKET)

key_tags = [{"TagKey": name, "TagValue": value} for name, value in stack.tags("DataKey").items()]
key = kms.create_key(Description="Tickets data key", Tags=key_tags, **SYMMETRIC_KEY)["KeyMetadata"]
kms.enable_key_rotation(KeyId=key["KeyId"])
kms.create_alias(AliasName="alias/tickets", TargetKeyId=key["KeyId"])
table = dynamodb.create_table(
    TableName=TABLE,
    KeySchema=[{"AttributeName": "pk", "KeyType": "HASH"}, {"AttributeName": "sk", "KeyType": "RANGE"}],
    AttributeDefinitions=[{"AttributeName": name, "AttributeType": "S"} for name in ("pk", "sk")],
    BillingMode="PAY_PER_REQUEST",
    Tags=stack.tag_list("TicketsTable"),
)["TableDescription"]["TableArn"]
ssm.put_parameter(Name="/tickets/table-name", Type="String", Value=TABLE, Tags=stack.tag_list("TableNameParameter"))
truth.exists("aws_kms_key.data", key["KeyId"], key["Arn"])
truth.exists("aws_kms_alias.data", "alias/tickets")
truth.exists("aws_dynamodb_table.tickets", TABLE)
truth.exists("aws_ssm_parameter.table", "/tickets/table-name")

failed = sqs.create_queue(QueueName=FAILED, Attributes={"MessageRetentionPeriod": "1209600"}, tags=stack.tags("DeadLetterQueue"))
from_topic = allow(
    "sqs:SendMessage", arn("sqs", WORK), Principal={"Service": "sns.amazonaws.com"}, Condition={"ArnEquals": {"aws:SourceArn": topic}}
)
redrive = json.dumps({"deadLetterTargetArn": arn("sqs", FAILED), "maxReceiveCount": 3})
work = sqs.create_queue(QueueName=WORK, Attributes={"VisibilityTimeout": "180", "RedrivePolicy": redrive}, tags=stack.tags("WorkQueue"))
sqs.set_queue_attributes(QueueUrl=work["QueueUrl"], Attributes={"Policy": policy(from_topic)})
subscription = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn("sqs", WORK), Attributes={"RawMessageDelivery": "true"})
truth.queue("aws_sqs_queue.failed", failed["QueueUrl"])
truth.queue("aws_sqs_queue.work", work["QueueUrl"])
truth.queue("aws_sqs_queue_policy.work", work["QueueUrl"])
truth.exists("aws_sns_topic_subscription.work", subscription["SubscriptionArn"])

names = {}
for label, suffix, role_suffix, timeout in (("notify", "Hs3Vd9QeL0tB", "F7yCk1oWb4Nz", 30), ("export", "m2RaZ6wKp8Ux", "q8LeS5jDh0Vi", 120)):
    logical_id = label.title() + "Function"
    names[label], role, inline = f"tickets-{logical_id}-{suffix}", f"tickets-{logical_id}Role-{role_suffix}", logical_id + "RolePolicy0"
    made = iam.create_role(RoleName=role, AssumeRolePolicyDocument=trust("lambda"), Tags=stack.tag_list(logical_id + "Role"))
    iam.attach_role_policy(RoleName=role, PolicyArn=LOGGING)
    reads = ["dynamodb:" + action for action in ("GetItem", "Scan", "Query", "BatchGetItem", "DescribeTable")]
    iam.put_role_policy(RoleName=role, PolicyName=inline, PolicyDocument=policy(allow(reads, [table, table + "/index/*"])))
    functions.create_function(
        FunctionName=names[label],
        Runtime="python3.11",
        Handler="index.handler",
        Role=made["Role"]["Arn"],
        Code={"ZipFile": function_package()},
        Timeout=timeout,
        Environment={"Variables": {"TABLE_NAME": TABLE}},
        Tags={"lambda:createdBy": "SAM", **stack.tags(logical_id)},
    )
    logs.create_log_group(logGroupName="/aws/lambda/" + names[label])  # Lambda makes it, so it has no tags.
    truth.exists(f'aws_iam_role.function["{label}"]', role)
    truth.exists(f'aws_iam_role_policy_attachment.logs["{label}"]', f"{role}/{LOGGING}")
    truth.exists(f'aws_iam_role_policy.table["{label}"]', f"{role}:{inline}")
    truth.exists(f'aws_lambda_function.this["{label}"]', names[label])
    truth.exists(f'aws_cloudwatch_log_group.function["{label}"]', "/aws/lambda/" + names[label])
mapping = functions.create_event_source_mapping(
    EventSourceArn=arn("sqs", WORK), FunctionName=names["notify"], BatchSize=5, Tags=stack.tags("NotifyFunctionWork")
)
truth.exists("aws_lambda_event_source_mapping.work", mapping["UUID"])

RULE, TARGET = "tickets-ExportFunctionDaily-Y3nB7fRz2KoE", "ExportFunctionDailyLambdaTarget"
STATEMENT = "tickets-ExportFunctionDailyPermission-d6WqM1vAx9Tg"
rule = events.put_rule(Name=RULE, ScheduleExpression="cron(30 3 * * ? *)", Tags=stack.tag_list("ExportFunctionDaily"))["RuleArn"]
events.put_targets(Rule=RULE, Targets=[{"Id": TARGET, "Arn": arn("lambda", "function:" + names["export"])}])
functions.add_permission(
    FunctionName=names["export"], StatementId=STATEMENT, Action="lambda:InvokeFunction", Principal="events.amazonaws.com", SourceArn=rule
)
truth.on_default_bus("aws_cloudwatch_event_rule.export", RULE)
truth.on_default_bus("aws_cloudwatch_event_target.export", f"{RULE}/{TARGET}")
truth.permission("aws_lambda_permission.export", names["export"], STATEMENT)
stack.delete()
truth.new("aws_sns_topic.alarms", "aws_cloudwatch_metric_alarm.failed")
truth.write()

# Resources that the configuration does not describe.
source_bucket = resource("S3::Bucket", BucketName="aws-sam-cli-managed-default-samclisourcebucket-k2v7")
Stack("aws-sam-cli-managed-default", {"SamCliSourceBucket": source_bucket}).tag_bucket("SamCliSourceBucket")
sqs.create_queue(QueueName="scratch")
events.put_rule(Name="weekly-report", ScheduleExpression="rate(7 days)")
iam.create_role(RoleName="hello-role-z4p8c2nd", Path="/service-role/", AssumeRolePolicyDocument=trust("lambda"))
