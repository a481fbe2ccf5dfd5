"""Corrections to Resource Access Manager.

Source: botocore's model of ram, whose EnableSharingWithAwsOrganization also names the role.
"""

import json
from typing import Any

from moto.iam.models import iam_backends
from moto.ram import urls
from moto.ram.models import ResourceAccessManagerBackend, ResourceShare
from moto.ram.responses import ResourceAccessManagerResponse as Response

from operations import Document, find, operation, route
from patching import Method, wrap

route(urls, Response)


def share(response: Any, request: Document) -> Any:
    shares = {share.arn: share for share in response.ram_backend.resource_shares if share.status != "DELETED"}
    return find(shares, request["resourceShareArn"], "UnknownResourceException")


def as_dict(pairs: list[dict[str, str]]) -> dict[str, str]:
    return {pair["key"]: pair.get("value", "") for pair in pairs}


@wrap(ResourceShare, "__init__")
def create(self: Any, original: Method, *args: Any, **request: Any) -> None:
    original(*args, **request)
    self.tags = as_dict(request.get("tags", []))


@wrap(ResourceShare)
def describe(self: Any, original: Method) -> Document:
    return original() | {"tags": [{"key": key, "value": value} for key, value in self.tags.items()]}


@wrap(ResourceAccessManagerBackend)
def enable_sharing_with_aws_organization(self: Any, original: Method) -> Any:
    """Enables trusted access, and creates the service-linked role."""
    result = original()
    service, name = "ram.amazonaws.com", "AWSServiceRoleForResourceAccessManager"
    self.organizations_backend.enable_aws_service_access(ServicePrincipal=service)
    iam = iam_backends[self.account_id][self.partition]
    if all(role.name != name for role in iam.roles.values()):
        statement = {"Effect": "Allow", "Principal": {"Service": service}, "Action": "sts:AssumeRole"}
        policy = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
        iam.create_role(name, policy, f"/aws-service-role/{service}/", None, "", [], "3600", linked_service=service)
    return result


@operation(Response)
def get_resource_shares(self: Any, request: Document) -> Document:
    """Applies the filters, which moto ignores."""

    def matches(found: Document) -> bool:
        return (
            found["resourceShareArn"] in request.get("resourceShareArns", [found["resourceShareArn"]])
            and request.get("name") in (None, found["name"])
            and request.get("resourceShareStatus") in (None, found["status"])
        )

    shares = self.ram_backend.get_resource_shares(request["resourceOwner"])["resourceShares"]
    return {"resourceShares": list(filter(matches, shares))}


@operation(Response)
def tag_resource(self: Any, request: Document) -> None:
    share(self, request).tags.update(as_dict(request["tags"]))


@operation(Response)
def untag_resource(self: Any, request: Document) -> None:
    for key in request["tagKeys"]:
        share(self, request).tags.pop(key, None)


@operation(Response)
def list_resource_share_permissions(self: Any, request: Document) -> Document:
    """Returns none: the emulator does not attach the default permission of a resource type."""
    share(self, request)
    return {"permissions": []}


@operation(Response)
def associate_resource_share(self: Any, request: Document) -> Document:
    found = share(self, request)
    found.add_principals([principal for principal in request.get("principals", []) if principal not in found.principals])
    found.add_resources([arn for arn in request.get("resourceArns", []) if arn not in found.resource_arns])
    return associations(request, "ASSOCIATING")


@operation(Response)
def disassociate_resource_share(self: Any, request: Document) -> Document:
    found = share(self, request)
    found.principals = [principal for principal in found.principals if principal not in request.get("principals", [])]
    found.resource_arns = [arn for arn in found.resource_arns if arn not in request.get("resourceArns", [])]
    return associations(request, "DISASSOCIATING")


def associations(request: Document, status: str) -> Document:
    return {
        "resourceShareAssociations": [
            request | {"associatedEntity": entity, "associationType": kind, "status": status}
            for kind, member in (("PRINCIPAL", "principals"), ("RESOURCE", "resourceArns"))
            for entity in request.get(member, [])
        ]
    }


@operation(Response)
def list_resources(self: Any, request: Document) -> Document:
    """Applies only the filter by share."""
    shares = [share(self, {"resourceShareArn": arn}) for arn in request.get("resourceShareArns", [])]
    return {"resources": [{"arn": arn, "resourceShareArn": found.arn} for found in shares for arn in found.resource_arns]}
