"""Corrections to EFS.

Sources: botocore's model of efs, and published CloudTrail events of CreateNetworkInterface for the description of a mount
target's interface. The reference of CreateMountTarget has an older text.
"""

from typing import Any

from moto.efs import urls
from moto.efs.models import EFSBackend
from moto.efs.responses import EFSResponse as Response

from operations import Document, find, operation, route
from patching import Method, wrap

route(urls, Response)


def file_system(response: Any, request: Document) -> Any:
    return find(response.efs_backend.file_systems_by_id, request["FileSystemId"], "FileSystemNotFound")


@wrap(EFSBackend)
def create_mount_target(self: Any, original: Method, *args: Any, **kwargs: Any) -> Any:
    target = original(*args, **kwargs)
    interface = self.ec2_backend.get_network_interface(target.network_interface_id)
    interface.description = f"EFS mount target for {target.file_system_id} ({target.mount_target_id})"
    return target


@operation(Response)
def put_backup_policy(self: Any, request: Document) -> Document:
    file_system(self, request).backup_status = request["BackupPolicy"]
    return request


@operation(Response)
def describe_backup_policy(self: Any, request: Document) -> Document:
    found = file_system(self, request)
    return {"BackupPolicy": getattr(found, "backup_status", None) or self.efs_backend.describe_backup_policy(found.file_system_id)}


@operation(Response)
def delete_file_system_policy(self: Any, request: Document) -> None:
    file_system(self, request).file_system_policy = None
