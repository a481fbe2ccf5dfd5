"""Corrections to Elastic Load Balancing."""

from typing import Any

from moto.elbv2.exceptions import TooManyTagsError, ValidationError
from moto.elbv2.models import ELBv2Backend, FakeLoadBalancer
from moto.elbv2.responses import ELBV2Response, transform_certificates

from patching import Method, define, keep, wrap


def availability_zones(self: Any) -> list[dict[str, Any]]:
    mappings = [mapping for mapping in getattr(self, "SubnetMappings", []) if len(mapping) > 1]
    return [
        {
            "ZoneName": subnet.availability_zone,
            "SubnetId": subnet.id,
            "LoadBalancerAddresses": [mapping for mapping in mappings if mapping["SubnetId"] == subnet.id],
        }
        for subnet in self.subnets
    ]


FakeLoadBalancer.AvailabilityZones = property(availability_zones)

# In botocore's model of elbv2, a listener's Certificates has only its default certificate, which moto keeps first.
for output in ("DescribeListenersOutput", "ModifyListenerOutput"):
    path = f"{output}.Listeners.Listener.Certificates"
    ELBV2Response.RESPONSE_KEY_PATH_TO_TRANSFORMER[path] = lambda arns: transform_certificates(arns[:1])


@wrap(ELBV2Response)
def create_load_balancer(self: Any, original: Method) -> Any:
    created = original()
    keep(self, created.result["LoadBalancers"][0], "SubnetMappings")
    return created


@wrap(ELBV2Response)
def set_security_groups(self: Any, original: Method) -> Any:
    result = original()
    balancer = self.elbv2_backend.load_balancers[self._get_param("LoadBalancerArn")]
    keep(self, balancer, "EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic")
    return result


@wrap(ELBv2Backend)
def describe_tags(self: Any, original: Method, resource_arns: list[str]) -> Any:
    """Allows 20 resources, as the documentation of DescribeTagsInput in botocore's model of elbv2 says."""
    if len(resource_arns) > 20:
        raise ValidationError("Only 20 resources can be described at a time")
    return original(resource_arns)


@define(ELBv2Backend)
def add_tags(self: Any, resource_arns: list[str], tags: list[dict[str, str]]) -> None:
    """Allows 50 tags, where moto allows 10."""
    for arn in resource_arns:
        self._get_resource_by_arn(arn)
        if len(self.tagging_service.get_tag_dict_for_resource(arn).keys() | {tag["Key"] for tag in tags}) > 50:
            raise TooManyTagsError()
        self.tagging_service.tag_resource(arn, tags)
