"""Makes a stream, a data lake and a nightly job, as the consoles of Kinesis, Lambda, Glue and Step Functions do."""

import json

import boto3
from console import ACCOUNT, REGION, SYMMETRIC_KEY, Truth, allow, arn, function_package, policy, trust

kms, s3, kinesis, firehose, iam, logs, functions, sqs = map(boto3.client, "kms s3 kinesis firehose iam logs lambda sqs".split())
glue, states, scheduler, sns, events, cloudwatch = map(boto3.client, "glue stepfunctions scheduler sns events cloudwatch".split())
truth = Truth()


def service_role(name: str, service: str) -> str:
    return iam.create_role(RoleName=name, Path="/service-role/", AssumeRolePolicyDocument=trust(service))["Role"]["Arn"]


def attach_own_policy(role: str, name: str, document: str) -> str:
    made = iam.create_policy(PolicyName=name, Path="/service-role/", PolicyDocument=document)["Policy"]["Arn"]
    iam.attach_role_policy(RoleName=role, PolicyArn=made)
    return made


key = kms.create_key(Description="", **SYMMETRIC_KEY)["KeyMetadata"]
kms.create_alias(AliasName="alias/clickstream", TargetKeyId=key["KeyId"])
truth.exists("aws_kms_key.lake", key["KeyId"], key["Arn"])
truth.exists("aws_kms_alias.lake", "alias/clickstream")
buckets = {zone: f"clickstream-{zone}-{ACCOUNT}" for zone in ("raw", "curated")}
for zone, bucket in buckets.items():
    s3.create_bucket(Bucket=bucket)
    encryption = {"ApplyServerSideEncryptionByDefault": {"SSEAlgorithm": "aws:kms", "KMSMasterKeyID": key["Arn"]}, "BucketKeyEnabled": True}
    s3.put_bucket_encryption(Bucket=bucket, ServerSideEncryptionConfiguration={"Rules": [encryption]})
    truth.exists(f'aws_s3_bucket.lake["{zone}"]', bucket)
    truth.exists(f'aws_s3_bucket_server_side_encryption_configuration.lake["{zone}"]', bucket)
raw = "arn:aws:s3:::" + buckets["raw"]
truth.new("aws_s3_bucket_lifecycle_configuration.raw", "aws_cloudwatch_metric_alarm.rejected")

DELIVERY = "KDS-S3-q7Lx2"
DELIVERY_ROLE = f"KinesisFirehoseServiceRole-{DELIVERY}-{REGION}-1741180455210"
kinesis.create_stream(StreamName="clickstream-events", StreamModeDetails={"StreamMode": "ON_DEMAND"})
stream = arn("kinesis", "stream/clickstream-events")
delivery_role = service_role(DELIVERY_ROLE, "firehose")
attach_own_policy(
    DELIVERY_ROLE,
    f"KinesisFirehoseServicePolicy-{DELIVERY}-{REGION}",
    policy(allow(["s3:GetObject", "s3:ListBucket", "s3:PutObject"], [raw, raw + "/*"]), allow("kinesis:GetRecords", stream)),
)
logs.create_log_group(logGroupName="/aws/kinesisfirehose/" + DELIVERY)
delivery = firehose.create_delivery_stream(
    DeliveryStreamName=DELIVERY,
    DeliveryStreamType="KinesisStreamAsSource",
    KinesisStreamSourceConfiguration={"KinesisStreamARN": stream, "RoleARN": delivery_role},
    ExtendedS3DestinationConfiguration={
        "BucketARN": raw,
        "RoleARN": delivery_role,
        "Prefix": "events/",
        "CompressionFormat": "GZIP",
        "BufferingHints": {"SizeInMBs": 5, "IntervalInSeconds": 300},
        "CloudWatchLoggingOptions": {"Enabled": True, "LogGroupName": "/aws/kinesisfirehose/" + DELIVERY, "LogStreamName": "DestinationDelivery"},
    },
)["DeliveryStreamARN"]
truth.exists("aws_kinesis_stream.events", "clickstream-events", stream)
truth.exists("aws_iam_role.firehose", DELIVERY_ROLE)
truth.exists("aws_cloudwatch_log_group.firehose", "/aws/kinesisfirehose/" + DELIVERY)
truth.exists("aws_kinesis_firehose_delivery_stream.raw", delivery)

STATEMENT = "lambda-5e7c09d3-1b6a-4f20-8c4d-93a2e6f1b078"
truth.queue("aws_sqs_queue.rejected", sqs.create_queue(QueueName="clickstream-validate-dlq")["QueueUrl"])
function = functions.create_function(
    FunctionName="clickstream-validate",
    Runtime="python3.12",
    Handler="lambda_function.lambda_handler",
    Role=service_role("clickstream-validate-role-u6d2r8wk", "lambda"),
    Code={"ZipFile": function_package()},
    Timeout=60,
    MemorySize=256,
    DeadLetterConfig={"TargetArn": arn("sqs", "clickstream-validate-dlq")},
)["FunctionArn"]
functions.add_permission(
    FunctionName="clickstream-validate",
    StatementId=STATEMENT,
    Action="lambda:InvokeFunction",
    Principal="s3.amazonaws.com",
    SourceArn=raw,
    SourceAccount=ACCOUNT,
)
trigger = {
    "Id": "c2d94f60-7a1e-4b35-9e08-5f6b3a7d1c42",
    "LambdaFunctionArn": function,
    "Events": ["s3:ObjectCreated:*"],
    "Filter": {"Key": {"FilterRules": [{"Name": "prefix", "Value": "events/"}]}},
}
s3.put_bucket_notification_configuration(Bucket=buckets["raw"], NotificationConfiguration={"LambdaFunctionConfigurations": [trigger]})
truth.exists("aws_iam_role.validate", "clickstream-validate-role-u6d2r8wk")
truth.exists("aws_lambda_function.validate", "clickstream-validate")
truth.permission("aws_lambda_permission.raw", "clickstream-validate", STATEMENT)
truth.exists("aws_s3_bucket_notification.raw", buckets["raw"])

GLUE_ROLE, GLUE_POLICY = "AWSGlueServiceRole-clickstream", "arn:aws:iam::aws:policy/service-role/AWSGlueServiceRole"
ASSETS = f"aws-glue-assets-{ACCOUNT}-{REGION}"
glue_role = service_role(GLUE_ROLE, "glue")
iam.attach_role_policy(RoleName=GLUE_ROLE, PolicyArn=GLUE_POLICY)
lake_policy = attach_own_policy(
    GLUE_ROLE,
    GLUE_ROLE + "-EZCRC-s3Policy",
    policy(allow(["s3:GetObject", "s3:PutObject"], [f"arn:aws:s3:::{bucket}/*" for bucket in buckets.values()])),
)
s3.create_bucket(Bucket=ASSETS)
glue.create_database(DatabaseInput={"Name": "clickstream"})
glue.create_crawler(
    Name="clickstream-raw-crawler",
    Role=glue_role,
    DatabaseName="clickstream",
    Targets={"S3Targets": [{"Path": f"s3://{buckets['raw']}/events/"}]},
)
for job in ("Sessionize events", "Untitled job"):
    glue.create_job(
        Name=job,
        Role=glue_role,
        GlueVersion="4.0",
        WorkerType="G.1X",
        NumberOfWorkers=10,
        Timeout=2880,
        Command={"Name": "glueetl", "ScriptLocation": f"s3://{ASSETS}/scripts/{job}.py", "PythonVersion": "3"},
        DefaultArguments={"--job-language": "python", "--enable-metrics": "true", "--TempDir": f"s3://{ASSETS}/temporary/"},
    )
truth.exists("aws_iam_role.glue", GLUE_ROLE)
truth.exists("aws_iam_role_policy_attachment.glue", f"{GLUE_ROLE}/{GLUE_POLICY}")
truth.exists("aws_iam_policy.glue_lake", lake_policy)
truth.exists("aws_iam_role_policy_attachment.glue_lake", f"{GLUE_ROLE}/{lake_policy}")
truth.exists("aws_glue_catalog_database.lake", ACCOUNT + ":clickstream")
truth.exists("aws_glue_crawler.raw", "clickstream-raw-crawler")
truth.exists("aws_glue_job.sessionize", "Sessionize events")

WORKFLOW_ROLE, SCHEDULER_ROLE = "StepFunctions-clickstream-nightly-role-h3v8c1m2p", "Amazon_EventBridge_Scheduler_SFN_7be41c09d5"
step = {"Type": "Task", "Resource": "arn:aws:states:::glue:startJobRun.sync", "Parameters": {"JobName": "Sessionize events"}, "End": True}
machine = states.create_state_machine(
    name="clickstream-nightly",
    roleArn=service_role(WORKFLOW_ROLE, "states"),
    definition=json.dumps({"Comment": "A description of my state machine", "StartAt": "Glue StartJobRun", "States": {"Glue StartJobRun": step}}),
)["stateMachineArn"]
scheduler.create_schedule(
    Name="clickstream-nightly",
    ScheduleExpression="cron(0 2 * * ? *)",
    ScheduleExpressionTimezone="Europe/Berlin",
    FlexibleTimeWindow={"Mode": "OFF"},
    Target={"Arn": machine, "RoleArn": service_role(SCHEDULER_ROLE, "scheduler")},
)
truth.exists("aws_iam_role.workflow", WORKFLOW_ROLE)
truth.exists("aws_sfn_state_machine.nightly", machine)
truth.exists("aws_iam_role.scheduler", SCHEDULER_ROLE)
truth.exists("aws_scheduler_schedule.nightly", "default/clickstream-nightly")

TARGET = "Id9a3f7d52-64c8-4e1b-b027-8d5c1e4a6f93"
topic = sns.create_topic(Name="data-alerts")["TopicArn"]
pattern = {"source": ["aws.glue"], "detail-type": ["Glue Job State Change"], "detail": {"state": ["FAILED"]}}
events.put_rule(Name="glue-job-failed", EventPattern=json.dumps(pattern), State="ENABLED")
events.put_targets(Rule="glue-job-failed", Targets=[{"Id": TARGET, "Arn": topic}])
truth.exists("aws_sns_topic.alerts", topic)
truth.on_default_bus("aws_cloudwatch_event_rule.job_failed", "glue-job-failed")
truth.on_default_bus("aws_cloudwatch_event_target.job_failed", "glue-job-failed/" + TARGET)

# Resources that the configuration does not describe.
kms.create_alias(AliasName="alias/backups", TargetKeyId=kms.create_key(Description="", **SYMMETRIC_KEY)["KeyMetadata"]["KeyId"])
glue.create_database(DatabaseInput={"Name": "sampledb"})
service_role("test-function-role-b1k9s4ye", "lambda")
cloudwatch.put_metric_alarm(
    AlarmName="Billing above 500",
    Namespace="AWS/Billing",
    MetricName="EstimatedCharges",
    Dimensions=[{"Name": "Currency", "Value": "USD"}],
    Statistic="Maximum",
    Period=21600,
    EvaluationPeriods=1,
    Threshold=500,
    ComparisonOperator="GreaterThanThreshold",
    AlarmActions=[topic],
)
truth.write()
