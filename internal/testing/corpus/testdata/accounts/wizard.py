"""Imitates the "VPC and more" wizard and the security groups of the EC2 console."""

from typing import Any

import boto3
from console import REGION, named

ec2 = boto3.client("ec2")


class Network:
    """A VPC with a public and a private subnet in two zones. Each private subnet has its own route table.

    The subnets, tables and associations have the keys public1, public2, private1 and private2.
    """

    def __init__(self, name: str, prefix: str = "10.0", nat: bool = False, **tags: str) -> None:
        def tagged(kind: str, suffix: str) -> list[dict[str, Any]]:
            return named(kind, f"{name}-{suffix}", **tags)

        self.vpc: str = ec2.create_vpc(CidrBlock=prefix + ".0.0/16", TagSpecifications=tagged("vpc", "vpc"))["Vpc"]["VpcId"]
        ec2.modify_vpc_attribute(VpcId=self.vpc, EnableDnsHostnames={"Value": True})
        gateway = ec2.create_internet_gateway(TagSpecifications=tagged("internet-gateway", "igw"))
        self.gateway: str = gateway["InternetGateway"]["InternetGatewayId"]
        ec2.attach_internet_gateway(InternetGatewayId=self.gateway, VpcId=self.vpc)

        def table(suffix: str) -> str:
            return ec2.create_route_table(VpcId=self.vpc, TagSpecifications=tagged("route-table", suffix))["RouteTable"]["RouteTableId"]

        public = table("rtb-public")
        ec2.create_route(RouteTableId=public, DestinationCidrBlock="0.0.0.0/0", GatewayId=self.gateway)
        self.subnets: dict[str, str] = {}
        self.tables: dict[str, str] = {}
        self.associations: dict[str, str] = {}
        for key, block, zone in (("public1", 0, "a"), ("public2", 16, "b"), ("private1", 128, "a"), ("private2", 144, "b")):
            self.subnets[key] = ec2.create_subnet(
                VpcId=self.vpc,
                CidrBlock=f"{prefix}.{block}.0/20",
                AvailabilityZone=REGION + zone,
                TagSpecifications=tagged("subnet", f"subnet-{key}-{REGION}{zone}"),
            )["Subnet"]["SubnetId"]
            self.tables[key] = public if key.startswith("public") else table(f"rtb-{key}-{REGION}{zone}")
            self.associations[key] = ec2.associate_route_table(RouteTableId=self.tables[key], SubnetId=self.subnets[key])["AssociationId"]
        self.private_tables = [self.tables["private1"], self.tables["private2"]]
        if nat:
            self.address: str = ec2.allocate_address(Domain="vpc", TagSpecifications=tagged("elastic-ip", f"eip-{REGION}a"))["AllocationId"]
            self.nat: str = ec2.create_nat_gateway(
                SubnetId=self.subnets["public1"], AllocationId=self.address, TagSpecifications=tagged("natgateway", f"nat-public1-{REGION}a")
            )["NatGateway"]["NatGatewayId"]
            for private in self.private_tables:
                ec2.create_route(RouteTableId=private, DestinationCidrBlock="0.0.0.0/0", NatGatewayId=self.nat)

    def association(self, key: str) -> tuple[str, str]:
        """Return the import ID and the ID of a subnet's association with its route table."""
        return f"{self.subnets[key]}/{self.tables[key]}", self.associations[key]


def security_group(vpc: str, name: str, description: str, *rules: tuple[int, str]) -> tuple[str, list[str]]:
    """Make a group that opens TCP ports, each to a range or to another group. Return its ID and those of these rules."""
    group = ec2.create_security_group(GroupName=name, Description=description, VpcId=vpc)["GroupId"]
    rule_ids = []
    for port, source in rules:
        peer = {"UserIdGroupPairs": [{"GroupId": source}]} if source.startswith("sg-") else {"IpRanges": [{"CidrIp": source}]}
        made = ec2.authorize_security_group_ingress(
            GroupId=group, IpPermissions=[{"IpProtocol": "tcp", "FromPort": port, "ToPort": port, **peer}]
        )
        rule_ids.append(made["SecurityGroupRules"][0]["SecurityGroupRuleId"])
    return group, rule_ids


def amazon_image(index: int = 0) -> str:
    return sorted(image["ImageId"] for image in ec2.describe_images(Owners=["amazon"])["Images"])[index]
