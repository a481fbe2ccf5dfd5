"""Makes CloudFormation stacks on the emulator."""

import json
from typing import Any

import boto3
from console import ACCOUNT, tag_list

cloudformation = boto3.client("cloudformation")


def resource(kind: str, **properties: Any) -> dict[str, Any]:
    """Return a template's resource, for a kind such as "EC2::VPC"."""
    return {"Type": "AWS::" + kind, "Properties": properties}


def ref(logical_id: str) -> dict[str, str]:
    return {"Ref": logical_id}


def arn_of(logical_id: str) -> dict[str, list[str]]:
    return {"Fn::GetAtt": [logical_id, "Arn"]}


class Stack:
    """A stack that keeps its resources when it is deleted, if retain is set."""

    def __init__(self, name: str, resources: dict[str, dict[str, Any]], retain: bool = False) -> None:
        kept = {"DeletionPolicy": "Retain"} if retain else {}
        template = {"Resources": {logical_id: {**one, **kept} for logical_id, one in resources.items()}}
        self.name = name
        self.id = cloudformation.create_stack(StackName=name, TemplateBody=json.dumps(template), Capabilities=["CAPABILITY_NAMED_IAM"])["StackId"]
        made = cloudformation.describe_stack_resources(StackName=name)["StackResources"]
        self.physical = {one["LogicalResourceId"]: one.get("PhysicalResourceId", "") for one in made}

    def __getitem__(self, logical_id: str) -> str:
        return self.physical[logical_id]

    def tags(self, logical_id: str) -> dict[str, str]:
        """Return the tags that CloudFormation gives a resource. The emulator itself adds them only in EC2."""
        values = {"stack-name": self.name, "stack-id": self.id, "logical-id": logical_id}
        return {"aws:cloudformation:" + key: value for key, value in values.items()}

    def tag_list(self, logical_id: str) -> list[dict[str, str]]:
        return tag_list(**self.tags(logical_id))

    def tag_bucket(self, logical_id: str) -> None:
        """Give a bucket the stack's tags. The emulator accepts them only through S3 Control."""
        bucket = "arn:aws:s3:::" + self[logical_id]
        boto3.client("s3control").tag_resource(AccountId=ACCOUNT, ResourceArn=bucket, Tags=self.tag_list(logical_id))

    def delete(self) -> None:
        cloudformation.delete_stack(StackName=self.name)
