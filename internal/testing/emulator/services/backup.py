"""Corrections to AWS Backup.

Source: botocore's model of backup.
"""

from typing import Any
from uuid import uuid4

from moto.backup import urls
from moto.backup.models import BackupBackend, Plan
from moto.backup.responses import BackupResponse as Response
from moto.core.exceptions import ServiceException
from moto.core.utils import utcnow

from operations import Document, find, operation, remove, route, stored, tag_operations
from patching import define

MISSING = "ResourceNotFoundException"

route(urls, Response)
tag_operations(Response, "backup_backend", MISSING, "ResourceArn", "Tags", "TagKeyList", listing="list_tags")


def plan(response: Any, request: Document) -> Any:
    plans = {name: plan for name, plan in response.backup_backend.plans.items() if not plan.deletion_date}
    return find(plans, request["BackupPlanId"], MISSING)


@define(BackupBackend)
def create_backup_plan(self: Any, backup_plan: Document, backup_plan_tags: Document, creator_request_id: str) -> Any:
    """Rejects only a copy of a plan that exists. moto also rejects the name of a deleted plan."""
    request = repr(backup_plan)
    if any(other.request == request and not other.deletion_date for other in self.plans.values()):
        raise ServiceException("AlreadyExistsException", "Backup plan with the same plan document already exists")
    created = Plan(backup_plan, creator_request_id, self)
    created.request = request
    self.plans[created.backup_plan_id] = created
    self.tag_resource(created.backup_plan_arn, backup_plan_tags)
    return created


@operation(Response)
def update_backup_plan(self: Any, request: Document) -> Document:
    current, request_text = plan(self, request), repr(request["BackupPlan"])
    new = Plan(request["BackupPlan"], current.creator_request_id, self.backup_backend)
    current.backup_plan, current.version_id, current.request = new.backup_plan, new.version_id, request_text
    return current.to_dict()


@operation(Response)
def create_backup_selection(self: Any, request: Document) -> Document:
    lists: Document = {"ListOfTags": [], "NotResources": [], "Resources": []}
    selection = request | {"BackupSelection": lists | request["BackupSelection"]}
    selection |= {"SelectionId": str(uuid4()), "CreationDate": utcnow()}
    stored(plan(self, request), "selections")[selection["SelectionId"]] = selection
    return selection


@operation(Response)
def get_backup_selection(self: Any, request: Document) -> Document:
    return find(stored(plan(self, request), "selections"), request["SelectionId"], MISSING)


@operation(Response)
def list_backup_selections(self: Any, request: Document) -> Document:
    return {"BackupSelectionsList": [s | s["BackupSelection"] for s in stored(plan(self, request), "selections").values()]}


@operation(Response)
def delete_backup_selection(self: Any, request: Document) -> None:
    remove(stored(plan(self, request), "selections"), request["SelectionId"], MISSING)


def vault_setting(name: str) -> None:
    """Adds the operations that put, get and delete one setting of a vault."""

    def vault(response: Any, request: Document) -> Any:
        return find(response.backup_backend.vaults, request["BackupVaultName"], MISSING)

    @operation(Response, f"put_backup_vault_{name}")
    def put(self: Any, request: Document) -> None:
        stored(vault(self, request), "settings")[name] = request | {"BackupVaultArn": vault(self, request).backup_vault_arn}

    @operation(Response, f"get_backup_vault_{name}")
    def get(self: Any, request: Document) -> Document:
        return find(stored(vault(self, request), "settings"), name, MISSING)

    @operation(Response, f"delete_backup_vault_{name}")
    def delete(self: Any, request: Document) -> None:
        remove(stored(vault(self, request), "settings"), name, MISSING)


vault_setting("access_policy")
vault_setting("notifications")


def account_settings(name: str) -> None:
    """Adds the operations for maps of settings, of which an update changes only the keys that it has."""

    @operation(Response, f"update_{name}")
    def update(self: Any, request: Document) -> None:
        for member, settings in request.items():
            stored(self.backup_backend, name).setdefault(member, {}).update(settings)

    operation(Response, f"describe_{name}")(lambda self, request: stored(self.backup_backend, name))


account_settings("global_settings")
account_settings("region_settings")
