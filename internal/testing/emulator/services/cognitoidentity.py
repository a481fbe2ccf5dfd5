"""Corrections to Cognito identity pools.

Source: botocore's model of cognito-identity.
"""

from typing import Any

from moto.cognitoidentity.responses import CognitoIdentityResponse as Response

from operations import Document, find, operation, stored, tag_operations

MISSING = "ResourceNotFoundException"

tag_operations(Response, "backend", MISSING, "ResourceArn", "Tags", "TagKeys", listing="list_tags_for_resource")


def pool(response: Any, request: Document) -> Any:
    return find(response.backend.identity_pools, request["IdentityPoolId"], MISSING)


@operation(Response)
def set_identity_pool_roles(self: Any, request: Document) -> None:
    pool(self, request).roles = request


@operation(Response)
def get_identity_pool_roles(self: Any, request: Document) -> Document:
    return request | stored(pool(self, request), "roles")
