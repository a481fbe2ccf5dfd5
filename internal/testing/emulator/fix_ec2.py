"""Corrections to EC2."""

from copy import copy
from typing import Any

from moto.ec2.models import EC2Backend
from moto.ec2.models.instances import Instance
from moto.ec2.models.launch_templates import LaunchTemplate
from moto.ec2.models.security_groups import SecurityGroupRule
from moto.ec2.responses import EC2Response
from moto.ec2.utils import EC2_PREFIX_TO_RESOURCE

from patching import Method, keep, wrap

# moto copies a launch template's tags at creation, and misses later changes.
LaunchTemplate.tags = property(lambda self: self.get_tags(), lambda self, tags: None)

# The type that DescribeTags returns: see the values of resourceType on the page TagDescription of EC2's API reference.
EC2_PREFIX_TO_RESOURCE["eipalloc"] = "elastic-ip"

SecurityGroupRule.description = property(lambda self: (self.ip_range or self.source_group).get("Description"))


@wrap(EC2Backend)
def create_launch_template(self: Any, original: Method, name: str, description: str, data: Any, tags: Any) -> Any:
    """Keeps the template's own tags out of the tags for what it launches."""
    specifications = data.get("TagSpecifications", [])
    data["TagSpecifications"] = [s for s in specifications if s.get("ResourceType") != "launch-template"]
    return original(name, description, data, tags)


@wrap(EC2Response)
def run_instances(self: Any, original: Method) -> Any:
    created = original()
    for instance in created.result.instances:
        instance.EnclaveOptions = {"Enabled": self._get_param("EnclaveOptions.Enabled", False)}
        keep(self, instance, "CpuOptions", "CreditSpecification", "MaintenanceOptions")
        if not instance.security_groups and self._get_param("NetworkInterfaces"):
            instance.security_groups = list(instance.nics[0].group_set)
        for mapping in self._get_param("BlockDeviceMappings", []):
            if throughput := mapping.get("Ebs", {}).get("Throughput"):
                volume_id = instance.block_device_mapping[mapping["DeviceName"]].volume_id
                self.ec2_backend.get_volume(volume_id).throughput = throughput
    return created


@wrap(EC2Response)
def describe_instance_credit_specifications(self: Any, original: Method) -> Any:
    described = original()
    for entry in described.result["InstanceCreditSpecifications"]:
        entry.update(getattr(self.ec2_backend.get_instance(entry["InstanceId"]), "CreditSpecification", {}))
    return described


@wrap(EC2Response)
def create_customer_gateway(self: Any, original: Method) -> Any:
    created = original()
    keep(self, created.result["CustomerGateway"], "DeviceName")
    return created


@wrap(EC2Response)
def create_vpc_endpoint(self: Any, original: Method) -> Any:
    created = original()
    keep(self, created.result["VpcEndpoint"], "DnsOptions")
    return created


@wrap(Instance)
def terminate(self: Any, original: Method) -> Any:
    """Detaches the network interfaces that outlive the instance."""
    previous = original()
    for index, interface in list(self.nics.items()):
        if not interface.delete_on_termination:
            attached = copy(interface)
            self.detach_eni(interface)
            self.nics[index] = attached  # moto cannot describe an instance without interfaces.
    return previous


@wrap(EC2Backend)
def create_transit_gateway_route(self: Any, original: Method, *args: Any, **kwargs: Any) -> Any:
    """Makes a route's attachments a list. Source: the shape TransitGatewayRoute in botocore's model of ec2."""
    route = original(*args, **kwargs)
    if attachment := route.get("transitGatewayAttachments"):
        route["transitGatewayAttachments"] = [attachment]
    return route


@wrap(EC2Backend)
def create_nat_gateway(self: Any, original: Method, *args: Any, **kwargs: Any) -> Any:
    """Reports the default mode and connectivity, and the primary address, without which hashicorp/aws reads no allocation.

    Source: the shapes CreateNatGatewayRequest, NatGateway and NatGatewayAddress in botocore's model of ec2.
    """
    gateway = original(*args, **kwargs)
    gateway.availability_mode = "zonal"
    gateway.connectivity_type = gateway.connectivity_type or "public"
    gateway.address_set[0].update(isPrimary=True, status="succeeded")
    return gateway


@wrap(EC2Response)
def copy_image(self: Any, original: Method) -> Any:
    """Gives the copy an empty description if the request has one, as that of hashicorp/aws does. moto takes the source's then.

    Source: the shape CopyImageRequest in botocore's model of ec2, whose Description is that of the new image.
    """
    copied = original()
    if self.querystring.get("Description") == [""]:
        self.ec2_backend.amis[copied.result["ImageId"]].description = None
    return copied
