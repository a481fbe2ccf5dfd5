"""Corrections to HTTP and WebSocket APIs in API Gateway.

Source: botocore's model of apigatewayv2.
"""

import json
from typing import Any
from uuid import uuid4

from moto.apigateway import urls
from moto.apigatewayv2.models import DomainName
from moto.apigatewayv2.responses import ApiGatewayV2Response as Response
from moto.core.utils import camelcase_to_underscores

from operations import Document, find, operation, remove, route, stored, tag_operations
from patching import Method, define, wrap

MISSING = "NotFoundException"

route(urls, Response, "/v2")
tag_operations(Response, "apigatewayv2_backend", MISSING, "ResourceArn", "Tags", "TagKeys", listing="get_tags")


def api(response: Any) -> Any:
    return response.apigatewayv2_backend.get_api(response.path.split("/")[3])


@define(Response)
def get_authorizers(self: Any) -> str:
    return json.dumps({"items": [authorizer.to_json() for authorizer in api(self).authorizers.values()]})


@define(Response)
def get_models(self: Any) -> str:
    return json.dumps({"items": [model.to_json() for model in api(self).models.values()]})


@define(Response)
def update_stage(self: Any) -> str:
    stage = api(self).get_stage(self.uri_match["stageName"])
    for name, value in json.loads(self.body).items():
        setattr(stage, camelcase_to_underscores(name), value)
    return json.dumps(stage.to_json())


@wrap(DomainName)
def to_json(self: Any, original: Method) -> Document:
    """Adds the endpoint that an alias record points to, and the status that clients wait for."""
    region = self.domain_name_arn.split(":")[3]
    endpoint = {
        "apiGatewayDomainName": f"d-{vars(self).setdefault('endpoint', uuid4().hex[:10])}.execute-api.{region}.amazonaws.com",
        "domainNameStatus": "AVAILABLE",
        "hostedZoneId": "Z1UJRXOUMOOFQ8",  # That of us-east-1. AWS has one for each region.
        "ipAddressType": "ipv4",
    }
    return original() | {
        "domainNameConfigurations": [endpoint | configuration for configuration in self.domain_name_configurations],
        "mutualTlsAuthentication": self.mutual_tls_authentication or None,
        "routingMode": "API_MAPPING_ONLY",
    }


@operation(Response)
def create_deployment(self: Any, request: Document) -> Document:
    deployment = request | {"DeploymentId": uuid4().hex[:6], "DeploymentStatus": "DEPLOYED", "AutoDeployed": False}
    stored(api(self), "deployments")[deployment["DeploymentId"]] = deployment
    return deployment


@operation(Response)
def get_deployment(self: Any, request: Document) -> Document:
    return find(stored(api(self), "deployments"), request["DeploymentId"], MISSING)


@operation(Response)
def get_deployments(self: Any, request: Document) -> Document:
    return {"Items": list(stored(api(self), "deployments").values())}


@operation(Response)
def delete_deployment(self: Any, request: Document) -> None:
    remove(stored(api(self), "deployments"), request["DeploymentId"], MISSING)
