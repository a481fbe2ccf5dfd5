"""Makes production and staging with the same wizards, in one account. The configuration describes staging.

Staging lacks the dead-letter queue and the bucket's CORS rule, and some of its names have the short form "stg".
"""

import json
from pathlib import Path

import boto3
from console import Truth, allow, arn, named, policy, trust
from wizard import Network, amazon_image, ec2, security_group

iam, s3, dynamodb, sqs, logs, ssm, cognito, sns, cloudwatch = map(
    boto3.client, "iam s3 dynamodb sqs logs ssm cognito-idp sns cloudwatch".split()
)


def make_network(name: str, truth: Truth) -> Network:
    net = Network(name)
    truth.exists("aws_vpc.main", net.vpc)
    truth.exists("aws_internet_gateway.main", net.gateway)
    truth.exists("aws_route_table.public", net.tables["public1"])
    for index in (0, 1):
        truth.exists(f"aws_route_table.private[{index}]", net.private_tables[index])
        for tier in ("public", "private"):
            truth.exists(f"aws_subnet.{tier}[{index}]", net.subnets[f"{tier}{index + 1}"])
            truth.exists(f"aws_route_table_association.{tier}[{index}]", *net.association(f"{tier}{index + 1}"))
    return net


def make_data(environment: str, short: str, truth: Truth) -> None:
    name = "ledger-" + environment
    s3.create_bucket(Bucket=name + "-uploads")
    queue = {"VisibilityTimeout": "120"}
    if environment == "prod":
        s3.put_bucket_cors(Bucket=name + "-uploads", CORSConfiguration={"CORSRules": [{"AllowedMethods": ["PUT"], "AllowedOrigins": ["*"]}]})
        sqs.create_queue(QueueName=name + "-jobs-dlq")
        queue["RedrivePolicy"] = json.dumps({"deadLetterTargetArn": arn("sqs", name + "-jobs-dlq"), "maxReceiveCount": 5})
    url = sqs.create_queue(QueueName=name + "-jobs", Attributes=queue)["QueueUrl"]
    dynamodb.create_table(
        TableName=f"ledger-{short}-sessions",
        KeySchema=[{"AttributeName": "token", "KeyType": "HASH"}],
        AttributeDefinitions=[{"AttributeName": "token", "AttributeType": "S"}],
        BillingMode="PAY_PER_REQUEST",
    )
    logs.create_log_group(logGroupName=f"/ledger/{environment}/app")
    ssm.put_parameter(Name=f"/ledger/{environment}/queue-url", Type="String", Value=url)
    truth.exists("aws_s3_bucket.uploads", name + "-uploads")
    truth.new("aws_s3_bucket_cors_configuration.uploads", "aws_sqs_queue.failed")
    truth.queue("aws_sqs_queue.jobs", url)
    truth.exists("aws_dynamodb_table.sessions", f"ledger-{short}-sessions")
    truth.exists("aws_cloudwatch_log_group.app", f"/ledger/{environment}/app")
    truth.exists("aws_ssm_parameter.queue_url", f"/ledger/{environment}/queue-url")
    truth.exists("aws_cognito_user_pool.users", cognito.create_user_pool(PoolName=name + "-users")["UserPool"]["Id"])


def make_server(environment: str, short: str, net: Network, group_name: str, truth: Truth) -> None:
    name = "ledger-" + environment
    role = name + "-app"
    iam.create_role(
        RoleName=role, Description="Allows EC2 instances to call AWS services on your behalf.", AssumeRolePolicyDocument=trust("ec2")
    )
    iam.create_instance_profile(InstanceProfileName=role)
    iam.add_role_to_instance_profile(InstanceProfileName=role, RoleName=role)
    access = policy(
        allow(["s3:PutObject", "s3:GetObject"], f"arn:aws:s3:::{name}-uploads/*", Sid="VisualEditor0"),
        allow("sqs:*", arn("sqs", name + "-jobs"), Sid="VisualEditor1"),
    )
    iam.put_role_policy(RoleName=role, PolicyName="app-access", PolicyDocument=access)
    description = group_name + " created 2025-02-11T08:40:03.771Z"
    group, _ = security_group(net.vpc, group_name, description, (22, "203.0.113.7/32"), (443, "0.0.0.0/0"))
    server = ec2.run_instances(
        ImageId=amazon_image(),
        InstanceType="t3.small",
        MinCount=1,
        MaxCount=1,
        SubnetId=net.subnets["public1"],
        SecurityGroupIds=[group],
        IamInstanceProfile={"Name": role},
        TagSpecifications=named("instance", f"Ledger app ({short})"),
    )["Instances"][0]["InstanceId"]
    address = ec2.allocate_address(Domain="vpc")["AllocationId"]
    ec2.associate_address(AllocationId=address, InstanceId=server)
    topic = sns.create_topic(Name=name + "-alerts")["TopicArn"]
    alarm = f"awsec2-{server}-GreaterThanOrEqualToThreshold-CPUUtilization"
    cloudwatch.put_metric_alarm(
        AlarmName=alarm,
        AlarmDescription=f"Alarm on instance {server}: Triggered when CPUUtilization >= 80 for 1 consecutive 5-minute periods.",
        Namespace="AWS/EC2",
        MetricName="CPUUtilization",
        Dimensions=[{"Name": "InstanceId", "Value": server}],
        Statistic="Average",
        Period=300,
        EvaluationPeriods=1,
        Threshold=80,
        ComparisonOperator="GreaterThanOrEqualToThreshold",
        AlarmActions=[topic],
    )
    truth.exists("aws_iam_role.app", role)
    truth.exists("aws_iam_instance_profile.app", role)
    truth.exists("aws_iam_role_policy.app", role + ":app-access")
    truth.exists("aws_security_group.app", group)
    truth.exists("aws_security_group_rule.https", group + "_ingress_tcp_443_443_0.0.0.0/0")
    truth.exists("aws_instance.app", server)
    truth.exists("aws_eip.app", address)
    truth.exists("aws_sns_topic.alerts", topic)
    truth.exists("aws_cloudwatch_metric_alarm.cpu", alarm)


def make(environment: str, short: str, group_name: str) -> Truth:
    truth = Truth()
    make_data(environment, short, truth)
    make_server(environment, short, make_network("ledger-" + environment, truth), group_name, truth)
    return truth


make("prod", "prod", "launch-wizard-1")
make("staging", "stg", "launch-wizard-2").write()
Path("terraform.tfvars").write_text(f'ami = "{amazon_image(1)}"\n')  # A newer image than the servers have.
