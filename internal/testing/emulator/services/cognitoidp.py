"""Corrections to Cognito user pools.

Source: botocore's model of cognito-idp.
"""

from typing import Any

from moto.cognitoidp.models import CognitoIdpUserPoolDomain
from moto.cognitoidp.responses import CognitoIdpResponse as Response

from operations import Document, find, operation, remove, tag_operations
from patching import Method, wrap

MISSING = "ResourceNotFoundException"

tag_operations(Response, "backend", MISSING, "ResourceArn", "Tags", "TagKeys", listing="list_tags_for_resource")


def pool(response: Any, request: Document) -> Any:
    return find(response.backend.user_pools, request["UserPoolId"], MISSING)


@operation(Response)
def update_resource_server(self: Any, request: Document) -> Document:
    server = find(pool(self, request).resource_servers, request["Identifier"], MISSING)
    server.name, server.scopes = request["Name"], request.get("Scopes")
    return {"ResourceServer": server.to_json()}


@operation(Response)
def delete_resource_server(self: Any, request: Document) -> None:
    remove(pool(self, request).resource_servers, request["Identifier"], MISSING)


@wrap(CognitoIdpUserPoolDomain)
def to_json(self: Any, original: Method, extended: bool = True) -> Document:
    return original(extended) | ({"CustomDomainConfig": self.custom_domain_config} if extended else {})
