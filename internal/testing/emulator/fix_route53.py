"""Corrections to Route 53 and its resolver."""

import json
from typing import Any

from moto.route53.models import HealthCheck
from moto.route53.responses import Route53
from moto.route53resolver.models import ResolverEndpoint
from moto.route53resolver.responses import Route53ResolverResponse

from patching import Method, keep, wrap

ENDPOINT_DEFAULTS = {"Protocols": ["Do53"], "ResolverEndpointType": "IPV4"}
ALARM_SETTINGS = ("AlarmIdentifier", "InsufficientDataHealthStatus")
ENDPOINT_SETTINGS = ("Port", "RequestInterval", "FailureThreshold", "MeasureLatency")


@wrap(Route53)
def create_hosted_zone(self: Any, original: Method) -> Any:
    """Makes a zone with a VPC private, even if the request does not say so."""
    if self._get_param("VPC.VPCId"):
        self.params.setdefault("HostedZoneConfig", {})["PrivateZone"] = True
    return original()


@wrap(Route53, "create_health_check", "update_health_check")
def write_health_check(self: Any, original: Method) -> Any:
    written = original()
    for name in ALARM_SETTINGS:
        if value := self._get_param("HealthCheckConfig", {}).get(name) or self._get_param(name):
            setattr(written.result["HealthCheck"], name, value)
    return written


def health_check_config(check: Any, original: Method = vars(HealthCheck)["health_check_config"].fget) -> dict[str, Any]:
    """Describes a check of an alarm by that alarm, and without the defaults for checking an endpoint.

    Source: "Response Syntax for CLOUDWATCH_METRIC Health Checks", under CreateHealthCheck in Route 53's API reference.
    """
    config: dict[str, Any] = original(check)
    if check.type_ != "CLOUDWATCH_METRIC":
        return config
    return config | dict.fromkeys(ENDPOINT_SETTINGS) | {name: getattr(check, name, None) for name in ALARM_SETTINGS}


HealthCheck.health_check_config = property(health_check_config)


@wrap(Route53ResolverResponse, "create_resolver_endpoint", "update_resolver_endpoint")
def write_endpoint(self: Any, original: Method) -> str:
    endpoint = self.route53resolver_backend.resolver_endpoints[json.loads(original())["ResolverEndpoint"]["Id"]]
    keep(self, endpoint, *ENDPOINT_DEFAULTS)
    return json.dumps({"ResolverEndpoint": endpoint.description()})


@wrap(ResolverEndpoint)
def description(self: Any, original: Method) -> dict[str, Any]:
    return original() | {name: getattr(self, name, default) for name, default in ENDPOINT_DEFAULTS.items()}
