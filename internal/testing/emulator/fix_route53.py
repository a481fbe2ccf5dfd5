"""Corrections to Route 53 and its resolver."""

import json
from typing import Any

from moto.route53.responses import Route53
from moto.route53resolver.models import ResolverEndpoint
from moto.route53resolver.responses import Route53ResolverResponse

from patching import Method, keep, wrap

ENDPOINT_DEFAULTS = {"Protocols": ["Do53"], "ResolverEndpointType": "IPV4"}


@wrap(Route53)
def create_hosted_zone(self: Any, original: Method) -> Any:
    """Makes a zone with a VPC private, even if the request does not say so."""
    if self._get_param("VPC.VPCId"):
        self.params.setdefault("HostedZoneConfig", {})["PrivateZone"] = True
    return original()


@wrap(Route53ResolverResponse, "create_resolver_endpoint", "update_resolver_endpoint")
def write_endpoint(self: Any, original: Method) -> str:
    endpoint = self.route53resolver_backend.resolver_endpoints[json.loads(original())["ResolverEndpoint"]["Id"]]
    keep(self, endpoint, *ENDPOINT_DEFAULTS)
    return json.dumps({"ResolverEndpoint": endpoint.description()})


@wrap(ResolverEndpoint)
def description(self: Any, original: Method) -> dict[str, Any]:
    return original() | {name: getattr(self, name, default) for name, default in ENDPOINT_DEFAULTS.items()}
