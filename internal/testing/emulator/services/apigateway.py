"""Corrections to REST APIs in API Gateway.

Source: botocore's model of apigateway.
"""

import importlib
from typing import Any

from moto.apigateway import urls
from moto.apigateway.models import APIGatewayBackend, DomainName, Integration
from moto.apigateway.responses import APIGatewayResponse as Response
from moto.core.exceptions import ServiceException

from operations import route, tag_operations
from patching import Method, wrap

importlib.import_module("services.apigatewayv2")  # Both versions have one endpoint.
route(urls, Response, "/tags")
tag_operations(Response, "backend", "NotFoundException", "resourceArn", "tags", "tagKeys", listing="get_tags")


@wrap(APIGatewayBackend)
def create_domain_name(self: Any, original: Method, name: str, *args: Any) -> Any:
    if name in self.domain_names:
        raise ServiceException("BadRequestException", "The domain name you provided already exists.")
    domain = original(name, *args)
    domain.arn = f"arn:{self.partition}:apigateway:{self.region_name}::/domainnames/{name}"
    return domain


@wrap(DomainName)
def to_json(self: Any, original: Method) -> Any:
    endpoint = {"types": ["EDGE"], "ipAddressType": "ipv4"} | (self.endpoint_configuration or {})
    defaults = {"routingMode": "BASE_PATH_MAPPING_ONLY", "securityPolicy": "TLS_1_2"}
    return defaults | original() | {"domainNameArn": self.arn, "endpointConfiguration": endpoint}


@wrap(Response)
def put_integration(self: Any, original: Method) -> Any:
    """Keeps the ID of a VPC link."""
    result = original()
    _, _, api, _, resource, _, method = self.path.split("/")[:7]
    self.backend.get_integration(api, resource, method).connection_id = self._get_param("connectionId")
    return result


@wrap(Integration, "to_json")
def describe_integration(self: Any, original: Method) -> Any:
    return original() | {"connectionId": getattr(self, "connection_id", None)}
