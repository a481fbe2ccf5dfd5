"""Adds the tags and the switches of registered domains.

Source: botocore's model of route53domains.
"""

from typing import Any

from moto.route53domains.responses import Route53DomainsResponse as Response
from moto.route53domains.validators import Route53Domain, Route53DomainsOperation

from operations import Document, operation, stored
from patching import Method, wrap
from tagged import as_dict, as_pairs

LOCKED = "clientTransferProhibited"


def domain(response: Any, request: Document) -> Any:
    return response.route53domains_backend.get_domain(request["DomainName"])


def finished(response: Any, request: Document, kind: str) -> Document:
    """Records an operation for GetOperationDetail."""
    done = Route53DomainsOperation.validate(request["DomainName"], "SUCCESSFUL", kind)
    response.route53domains_backend._Route53DomainsBackend__operations[done.id] = done
    return {"OperationId": done.id}


@wrap(Route53Domain)
def to_json(self: Any, original: Method) -> Document:
    return original() | {"BillingPrivacy": True} | stored(self, "switches")


@operation(Response)
def list_tags_for_domain(self: Any, request: Document) -> Document:
    return {"TagList": as_pairs(stored(domain(self, request), "tags"))}


@operation(Response)
def update_tags_for_domain(self: Any, request: Document) -> None:
    stored(domain(self, request), "tags").update(as_dict(request.get("TagsToUpdate")))


@operation(Response)
def delete_tags_for_domain(self: Any, request: Document) -> None:
    for key in request["TagsToDelete"]:
        stored(domain(self, request), "tags").pop(key, None)


@operation(Response)
def enable_domain_transfer_lock(self: Any, request: Document) -> Document:
    domain(self, request).status_list = [LOCKED]
    return finished(self, request, "DOMAIN_LOCK")


@operation(Response)
def disable_domain_transfer_lock(self: Any, request: Document) -> Document:
    domain(self, request).status_list = ["ok"]
    return finished(self, request, "DOMAIN_LOCK")


@operation(Response)
def enable_domain_auto_renew(self: Any, request: Document) -> None:
    domain(self, request).auto_renew = True


@operation(Response)
def disable_domain_auto_renew(self: Any, request: Document) -> None:
    domain(self, request).auto_renew = False


@operation(Response)
def update_domain_contact_privacy(self: Any, request: Document) -> Document:
    stored(domain(self, request), "switches").update(request)
    return finished(self, request, "CHANGE_PRIVACY_PROTECTION")
