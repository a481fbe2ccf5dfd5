"""Corrections to IAM Identity Center.

Source: botocore's model of sso-admin, for the operations, their errors and the pattern of PermissionSetArn.
"""

import json
from typing import Any

from moto.ssoadmin.exceptions import ConflictException, ResourceNotFoundException
from moto.ssoadmin.models import PermissionSet, SSOAdminBackend
from moto.ssoadmin.responses import SSOAdminResponse as Response

from patching import Method, define, wrap
from tagged import as_dict, as_pairs

PROVISIONINGS: dict[str, Any] = {}


@wrap(PermissionSet, "__init__")
def create(self: Any, original: Method, *args: Any) -> None:
    original(*args)
    self.arn = self.permission_set_arn = self.permission_set_arn.replace(":instance/", ":permissionSet/")
    self.tags = self.tags or []
    self.boundary = None


@wrap(SSOAdminBackend)
def create_permission_set(self: Any, original: Method, **request: Any) -> Any:
    if all(instance.instance_arn != request["instance_arn"] for instance in self.instances):
        raise ResourceNotFoundException(f"Could not find the instance {request['instance_arn']}")
    if any(existing.name == request["name"] for existing in self.permission_sets):
        raise ConflictException(f"PermissionSet with name {request['name']} already exists.")
    if not isinstance(request["session_duration"], str):
        request["session_duration"] = "PT1H"
    return original(**request)


def permission_set(response: Any, parameter: str = "PermissionSetArn") -> Any:
    for candidate in response.ssoadmin_backend.permission_sets:
        if candidate.arn == response._get_param(parameter) and response._get_param("InstanceArn") in (None, candidate.instance_arn):
            return candidate
    raise ResourceNotFoundException(f"Could not find PermissionSet {response._get_param(parameter)}")


@define(Response)
def list_tags_for_resource(self: Any) -> str:
    return json.dumps({"Tags": permission_set(self, "ResourceArn").tags})


@define(Response)
def tag_resource(self: Any) -> str:
    model = permission_set(self, "ResourceArn")
    model.tags = as_pairs(as_dict(model.tags + self._get_param("Tags")))
    return "{}"


@define(Response)
def untag_resource(self: Any) -> str:
    model = permission_set(self, "ResourceArn")
    model.tags = [tag for tag in model.tags if tag["Key"] not in self._get_param("TagKeys")]
    return "{}"


@wrap(Response)
def provision_permission_set(self: Any, original: Method) -> str:
    body = original()
    PROVISIONINGS[json.loads(body)["PermissionSetProvisioningStatus"]["RequestId"]] = body
    return body


@define(Response)
def describe_permission_set_provisioning_status(self: Any) -> str:
    if (request := self._get_param("ProvisionPermissionSetRequestId")) not in PROVISIONINGS:
        raise ResourceNotFoundException(f"Could not find the request {request}")
    return PROVISIONINGS[request]


@wrap(Response, "create_account_assignment", "list_account_assignments")
def require_permission_set(self: Any, original: Method) -> str:
    permission_set(self)
    return original()


@wrap(SSOAdminBackend)
def _find_managed_policy(self: Any, original: Method, arn: str) -> Any:
    """Accepts a policy with a path, such as job-function/Billing. moto looks for the path under the wrong key."""
    name = arn.split("/")[-1]
    policy = original(f"arn:{self.partition}:iam::aws:policy/{name}")
    if arn != f"arn:{self.partition}:iam::aws:policy{self.aws_managed_policies[name]['Path']}{name}":
        raise ResourceNotFoundException(f"Policy does not exist with ARN: {arn}")
    policy.arn = arn
    return policy


@define(Response)
def put_permissions_boundary_to_permission_set(self: Any) -> str:
    permission_set(self).boundary = self._get_param("PermissionsBoundary")
    return "{}"


@define(Response)
def get_permissions_boundary_for_permission_set(self: Any) -> str:
    if not (boundary := permission_set(self).boundary):
        raise ResourceNotFoundException("The permission set has no permissions boundary")
    return json.dumps({"PermissionsBoundary": boundary})


@define(Response)
def delete_permissions_boundary_from_permission_set(self: Any) -> str:
    permission_set(self).boundary = None
    return "{}"
