"""Makes a server and its database with a CloudFormation stack that still exists, beside a second, unrelated stack.

The template spells out names of the form that CloudFormation generates, so that the configuration can copy some.
"""

import json
from pathlib import Path

import boto3
from console import Truth, allow, arn, policy, tag_list, trust
from stack import Stack, ref, resource
from wizard import amazon_image, ec2

iam, rds, logs, sns = map(boto3.client, "iam rds logs sns".split())
ROLE, PROFILE = "wiki-WebRole-8HF3N6VYC0PA", "wiki-WebInstanceProfile-Zk4uT7bqL1Wd"
BUCKET, DATABASE, SUBNET_GROUP = "wiki-attachmentsbucket-1m4c8zq2vh7ys", "wiki-database-t5rw0jqk8xne", "wiki-dbsubnetgroup-g9e2xa6dmu3f"
SSM = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"
ZONES = {"a": "10.42.0.0/24", "b": "10.42.1.0/24"}
image = amazon_image()
Path("terraform.tfvars").write_text(f'ami = "{image}"\n')

template = {
    "VPC": resource("EC2::VPC", CidrBlock="10.42.0.0/16", Tags=tag_list(Name="wiki")),
    "InternetGateway": resource("EC2::InternetGateway", Tags=tag_list(Name="wiki")),
    "GatewayAttachment": resource("EC2::VPCGatewayAttachment", VpcId=ref("VPC"), InternetGatewayId=ref("InternetGateway")),
    "PublicRouteTable": resource("EC2::RouteTable", VpcId=ref("VPC"), Tags=tag_list(Name="wiki Public Routes")),
    "DefaultRoute": resource(
        "EC2::Route", RouteTableId=ref("PublicRouteTable"), DestinationCidrBlock="0.0.0.0/0", GatewayId=ref("InternetGateway")
    ),
    "WebSecurityGroup": resource(
        "EC2::SecurityGroup",
        GroupName="wiki-WebSecurityGroup-1QX7K2M9ZD4TB",
        GroupDescription="Enable HTTP and HTTPS access",
        VpcId=ref("VPC"),
        SecurityGroupIngress=[{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": "0.0.0.0/0"} for port in (80, 443)],
    ),
    "DBSecurityGroup": resource(
        "EC2::SecurityGroup",
        GroupName="wiki-DBSecurityGroup-W5B8RJ0YE3LN",
        GroupDescription="Open database for access",
        VpcId=ref("VPC"),
        SecurityGroupIngress=[{"IpProtocol": "tcp", "FromPort": 3306, "ToPort": 3306, "SourceSecurityGroupId": ref("WebSecurityGroup")}],
    ),
    "AttachmentsBucket": resource("S3::Bucket", BucketName=BUCKET),
    "WebRole": resource("IAM::Role", RoleName=ROLE, Path="/", AssumeRolePolicyDocument=json.loads(trust("ec2"))),
    "WebInstanceProfile": resource("IAM::InstanceProfile", InstanceProfileName=PROFILE, Path="/", Roles=[ref("WebRole")]),
    "WebServer": resource(
        "EC2::Instance",
        ImageId=image,
        InstanceType="t3.medium",
        SubnetId=ref("PublicSubnetA"),
        SecurityGroupIds=[ref("WebSecurityGroup")],
        Tags=tag_list(Name="wiki-web"),
    ),
    "WebAddress": resource("EC2::EIP", Domain="vpc", InstanceId=ref("WebServer")),
    "IndexVolume": resource("EC2::Volume", AvailabilityZone="us-east-1a", Size=50, VolumeType="gp3"),
    "IndexAttachment": resource("EC2::VolumeAttachment", Device="/dev/sdf", InstanceId=ref("WebServer"), VolumeId=ref("IndexVolume")),
    "DBSubnetGroup": resource(
        "RDS::DBSubnetGroup",
        DBSubnetGroupName=SUBNET_GROUP,
        DBSubnetGroupDescription="Subnets available for the RDS DB Instance",
        SubnetIds=[ref("PublicSubnetA"), ref("PublicSubnetB")],
    ),
    "Database": resource(
        "RDS::DBInstance",
        DBInstanceIdentifier=DATABASE,
        Engine="mysql",
        DBInstanceClass="db.t3.small",
        AllocatedStorage=20,
        MasterUsername="wiki",
        MasterUserPassword="made-by-hand-1",
        DBSubnetGroupName=ref("DBSubnetGroup"),
        VPCSecurityGroups=[ref("DBSecurityGroup")],
    ),
    "WebLogs": resource("Logs::LogGroup", LogGroupName="/wiki/web", RetentionInDays=30),
    "AlarmTopic": resource("SNS::Topic", TopicName="wiki-AlarmTopic-c6PnV2sHx9Ga"),
}
for zone, block in ZONES.items():
    subnet = "PublicSubnet" + zone.upper()
    template[subnet] = resource(
        "EC2::Subnet",
        VpcId=ref("VPC"),
        CidrBlock=block,
        AvailabilityZone="us-east-1" + zone,
        Tags=tag_list(Name=f"wiki Public Subnet ({zone.upper()})"),
    )
    template[subnet + "Routes"] = resource("EC2::SubnetRouteTableAssociation", SubnetId=ref(subnet), RouteTableId=ref("PublicRouteTable"))
stack = Stack("wiki", template)

# The emulator's CloudFormation leaves out these settings and tags.
ec2.modify_vpc_attribute(VpcId=stack["VPC"], EnableDnsHostnames={"Value": True})
ec2.associate_iam_instance_profile(InstanceId=stack["WebServer"], IamInstanceProfile={"Name": PROFILE})
ec2.modify_instance_attribute(InstanceId=stack["WebServer"], Groups=[stack["WebSecurityGroup"]])
ec2.modify_volume(VolumeId=stack["IndexVolume"], VolumeType="gp3")
for logical_id, one in template.items():
    if tags := one["Properties"].get("Tags"):
        ec2.create_tags(Resources=[stack[logical_id]], Tags=tags)
stack.tag_bucket("AttachmentsBucket")
iam.attach_role_policy(RoleName=ROLE, PolicyArn=SSM)
iam.put_role_policy(
    RoleName=ROLE, PolicyName="attachments", PolicyDocument=policy(allow(["s3:GetObject", "s3:PutObject"], f"arn:aws:s3:::{BUCKET}/*"))
)
address = ec2.describe_addresses()["Addresses"][0]["AllocationId"]
ec2.create_tags(Resources=[address], Tags=stack.tag_list("WebAddress"))
rds.add_tags_to_resource(ResourceName=arn("rds", "db:" + DATABASE), Tags=stack.tag_list("Database"))
rds.add_tags_to_resource(ResourceName=arn("rds", "subgrp:" + SUBNET_GROUP), Tags=stack.tag_list("DBSubnetGroup"))
logs.tag_log_group(logGroupName="/wiki/web", tags=stack.tags("WebLogs"))
sns.tag_resource(ResourceArn=stack["AlarmTopic"], Tags=stack.tag_list("AlarmTopic"))

truth = Truth()
table = stack["PublicRouteTable"]
truth.exists("aws_vpc.main", stack["VPC"])
truth.exists("aws_internet_gateway.main", stack["InternetGateway"])
truth.exists("aws_route_table.public", table)
truth.exists("aws_route.internet", table + "_0.0.0.0/0")
for zone in ZONES:
    subnet = "PublicSubnet" + zone.upper()
    ec2.modify_subnet_attribute(SubnetId=stack[subnet], MapPublicIpOnLaunch={"Value": True})
    association = ec2.associate_route_table(RouteTableId=table, SubnetId=stack[subnet])["AssociationId"]
    truth.exists(f'aws_subnet.public["{zone}"]', stack[subnet])
    truth.exists(f'aws_route_table_association.public["{zone}"]', f"{stack[subnet]}/{table}", association)
truth.exists("aws_security_group.web", stack["WebSecurityGroup"])
truth.exists("aws_security_group.database", stack["DBSecurityGroup"])
truth.exists("aws_iam_role.web", ROLE)
truth.exists("aws_iam_role_policy.attachments", ROLE + ":attachments")
truth.exists("aws_iam_role_policy_attachment.ssm", f"{ROLE}/{SSM}")
truth.exists("aws_iam_instance_profile.web", PROFILE)
truth.exists("aws_instance.web", stack["WebServer"])
truth.exists("aws_eip.web", address)
truth.exists("aws_ebs_volume.index", stack["IndexVolume"])
truth.exists("aws_volume_attachment.index", f"/dev/sdf:{stack['IndexVolume']}:{stack['WebServer']}")
truth.exists("aws_db_subnet_group.main", SUBNET_GROUP)
truth.exists("aws_db_instance.main", DATABASE, rds.describe_db_instances()["DBInstances"][0]["DbiResourceId"])
truth.exists("aws_s3_bucket.attachments", BUCKET)
truth.exists("aws_cloudwatch_log_group.web", "/wiki/web")
truth.exists("aws_sns_topic.alarms", stack["AlarmTopic"])
truth.new("aws_vpc_endpoint.s3", "aws_cloudwatch_metric_alarm.status")
truth.write()

other = Stack(
    "build-agents",
    {
        "VPC": resource("EC2::VPC", CidrBlock="10.50.0.0/16", Tags=tag_list(Name="build-agents")),
        "Subnet": resource("EC2::Subnet", VpcId=ref("VPC"), CidrBlock="10.50.0.0/24", AvailabilityZone="us-east-1a"),
        "Agent": resource("EC2::Instance", ImageId=image, InstanceType="t3.medium", SubnetId=ref("Subnet")),
        "Notifications": resource("SNS::Topic", TopicName="build-agents-Notifications-r3DmY8kEw5Qj"),
    },
)
sns.tag_resource(ResourceArn=other["Notifications"], Tags=other.tag_list("Notifications"))
