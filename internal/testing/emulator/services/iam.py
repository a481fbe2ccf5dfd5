"""Adds the central management of root access to IAM.

Source: botocore's model of iam.
"""

from typing import Any

from moto.backends import get_backend
from moto.core.exceptions import ServiceException
from moto.iam.responses import IamResponse as Response

from operations import Document, operation, stored


def features(response: Any, **changes: bool) -> Document:
    organizations = get_backend("organizations")[response.current_account][response.partition]
    if not organizations.org:
        raise ServiceException("OrganizationNotFoundException", "The account has no organization.")
    if all(service["ServicePrincipal"] != "iam.amazonaws.com" for service in organizations.services):
        raise ServiceException("ServiceAccessNotEnabledException", "Trusted access for IAM is not enabled.")
    enabled = stored(organizations.org, "iam_features")
    enabled.update(changes)
    return {"OrganizationId": organizations.org.id, "EnabledFeatures": [name for name in enabled if enabled[name]]}


def switch(name: str, feature: str) -> None:
    operation(Response, f"enable_organizations_{name}")(lambda self, _: features(self, **{feature: True}))
    operation(Response, f"disable_organizations_{name}")(lambda self, _: features(self, **{feature: False}))


switch("root_credentials_management", "RootCredentialsManagement")
switch("root_sessions", "RootSessions")
operation(Response, "list_organizations_features")(lambda self, _: features(self))
