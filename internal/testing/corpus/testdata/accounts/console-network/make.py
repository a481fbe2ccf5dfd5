"""Makes what the VPC, EC2 and RDS wizards make."""

from pathlib import Path

import boto3
from console import Truth, named
from wizard import Network, amazon_image, ec2, security_group

truth = Truth()
net = Network("shop", nat=True)
in_vpc = [{"Name": "vpc-id", "Values": [net.vpc]}]
main_table = ec2.describe_route_tables(Filters=[*in_vpc, {"Name": "association.main", "Values": ["true"]}])["RouteTables"][0]
truth.exists("module.vpc.aws_vpc.this[0]", net.vpc)
truth.exists("module.vpc.aws_default_route_table.default[0]", net.vpc, main_table["RouteTableId"])
truth.exists("module.vpc.aws_default_network_acl.this[0]", ec2.describe_network_acls(Filters=in_vpc)["NetworkAcls"][0]["NetworkAclId"])
truth.exists("module.vpc.aws_default_security_group.this[0]", ec2.describe_security_groups(Filters=in_vpc)["SecurityGroups"][0]["GroupId"])
truth.exists("module.vpc.aws_internet_gateway.this[0]", net.gateway)
truth.exists("module.vpc.aws_eip.nat[0]", net.address)
truth.exists("module.vpc.aws_nat_gateway.this[0]", net.nat)
for tier in ("public", "private"):
    for index in (0, 1):
        truth.exists(f"module.vpc.aws_subnet.{tier}[{index}]", net.subnets[f"{tier}{index + 1}"])
        truth.exists(f"module.vpc.aws_route_table_association.{tier}[{index}]", *net.association(f"{tier}{index + 1}"))
truth.exists("module.vpc.aws_route_table.public[0]", net.tables["public1"])
truth.exists("module.vpc.aws_route.public_internet_gateway[0]", net.tables["public1"] + "_0.0.0.0/0")
# The module has one private route table where the wizard has made two, so either is right.
truth.exists("module.vpc.aws_route_table.private[0]", *net.private_tables)
truth.exists("module.vpc.aws_route.private_nat_gateway[0]", *(table + "_0.0.0.0/0" for table in net.private_tables))

endpoint = ec2.create_vpc_endpoint(
    VpcId=net.vpc,
    ServiceName="com.amazonaws.us-east-1.s3",
    VpcEndpointType="Gateway",
    RouteTableIds=net.private_tables,
    TagSpecifications=named("vpc-endpoint", "shop-vpce-s3"),
)
truth.exists("aws_vpc_endpoint.s3", endpoint["VpcEndpoint"]["VpcEndpointId"])

web, _ = security_group(
    net.vpc,
    "launch-wizard-1",
    "launch-wizard-1 created 2025-03-04T09:12:45.118Z",
    (22, "203.0.113.7/32"),
    (80, "0.0.0.0/0"),
    (443, "0.0.0.0/0"),
)
ec2.create_key_pair(KeyName="shop-key")
image = amazon_image()
Path("terraform.tfvars").write_text(f'ami = "{image}"\n')
server = ec2.run_instances(
    ImageId=image,
    InstanceType="t3.micro",
    KeyName="shop-key",
    MinCount=1,
    MaxCount=1,
    NetworkInterfaces=[{"DeviceIndex": 0, "SubnetId": net.subnets["public1"], "AssociatePublicIpAddress": True, "Groups": [web]}],
    MetadataOptions={"HttpTokens": "required", "HttpEndpoint": "enabled", "HttpPutResponseHopLimit": 2},
    TagSpecifications=named("instance", "Shop Web Server"),
)
truth.exists("aws_security_group.web", web)
truth.exists("aws_instance.web", server["Instances"][0]["InstanceId"])

db_group, db_rules = security_group(net.vpc, "shop-db", "Created by RDS management console", (5432, web))
rds = boto3.client("rds")
rds.create_db_subnet_group(
    DBSubnetGroupName="default-" + net.vpc,
    DBSubnetGroupDescription="Created from the RDS Management Console",
    SubnetIds=list(net.subnets.values()),
)
database = rds.create_db_instance(
    DBInstanceIdentifier="database-1",
    Engine="postgres",
    EngineVersion="16.3",
    DBInstanceClass="db.t4g.micro",
    AllocatedStorage=20,
    MaxAllocatedStorage=1000,
    StorageType="gp2",
    StorageEncrypted=True,
    MasterUsername="postgres",
    MasterUserPassword="made-by-hand-1",
    DBSubnetGroupName="default-" + net.vpc,
    VpcSecurityGroupIds=[db_group],
    CopyTagsToSnapshot=True,
    BackupRetentionPeriod=1,
)
truth.exists("aws_security_group.db", db_group)
truth.exists("aws_vpc_security_group_ingress_rule.db", db_rules[0])
truth.exists("aws_db_subnet_group.db", "default-" + net.vpc)
truth.exists("aws_db_instance.db", "database-1", database["DBInstance"]["DbiResourceId"])
truth.write()
