"""Corrections to AWS Budgets.

Source: botocore's model of budgets.
"""

from typing import Any

from moto.budgets.models import Budget
from moto.budgets.responses import BudgetsResponse as Response
from moto.core.exceptions import ServiceException

from operations import Document, find, operation, tag_operations
from patching import Method, define, wrap
from tagged import as_dict, as_pairs, of_backend

MISSING = "NotFoundException"

tag_operations(Response, "backend", MISSING, "ResourceARN", "ResourceTags", "ResourceTagKeys")


def budget(response: Any, name: str) -> Any:
    return find(response.backend.budgets[response._get_param("AccountId")], name, MISSING)


@wrap(Response)
def create_budget(self: Any, original: Method) -> Any:
    result = original()
    budget(self, self._get_param("Budget")["BudgetName"]).tags = as_dict(self._get_param("ResourceTags"))
    return result


@define(Response)
def update_budget(self: Any) -> str:
    new = self._get_param("NewBudget")
    budget(self, new["BudgetName"]).budget = Budget(new, []).budget
    return "{}"


@operation(Response)
def list_tags_for_resource(self: Any, request: Document) -> Document:
    return {"ResourceTags": as_pairs(find({r.arn: r.tags for r in of_backend(self.backend)}, request["ResourceARN"], MISSING))}


@operation(Response)
def describe_subscribers_for_notification(self: Any, request: Document) -> Document:
    for notification in budget(self, request["BudgetName"]).notifications:
        if all(request["Notification"].get(name) == value for name, value in notification.details.items()):
            return {"Subscribers": notification.subscribers}
    raise ServiceException(MISSING, "The notification does not exist.")
