"""Corrections to ECS."""

from typing import Any

from moto.ecs.models import EC2ContainerServiceBackend
from moto.ecs.responses import EC2ContainerServiceResponse

from patching import Method, keep, wrap


@wrap(EC2ContainerServiceResponse, "create_service", "update_service")
def write_service(self: Any, original: Method) -> Any:
    written = original()
    service = written.result["service"]
    keep(self, service, "deploymentConfiguration", "enableECSManagedTags", "enableExecuteCommand")
    if connect := self._get_param("serviceConnectConfiguration"):
        for deployment in service.deployments:
            deployment["serviceConnectConfiguration"] = connect
    return written


@wrap(EC2ContainerServiceBackend)
def delete_service(self: Any, original: Method, cluster: str, service: str, force: bool) -> Any:
    """Accepts a service ARN of the old format, which has no cluster."""
    return original(cluster, service.split("/")[-1], force)
