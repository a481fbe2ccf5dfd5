"""Corrections to SES.

Source: botocore's model of ses, and the AWS CLI's example of get-identity-dkim-attributes.
"""

from typing import Any

from moto.ses.models import SESBackend
from moto.ses.responses import EmailResponse as Response

from operations import Document, find, operation, stored
from patching import Method, wrap


def identity(response: Any, request: Document) -> Any:
    """Returns the identity that a request has the name or the ARN of."""
    return find(response.backend.email_identities, request["Identity"].split(":identity/")[-1], "InvalidParameterValue")


@wrap(SESBackend)
def get_identity_notification_attributes(self: Any, original: Method, names: list[str]) -> Document:
    """Adds the topics and the settings for headers, and leaves out identities that do not exist."""
    attributes = original([name for name in names if name in self.email_identities])
    for name, found in attributes.items():
        found |= {f"{kind}Topic": topic for kind, topic in self.sns_topics.get(name, {}).items()}
        found |= stored(self.email_identities[name], "headers")
    return attributes


@wrap(SESBackend)
def get_identity_dkim_attributes(self: Any, original: Method, names: list[str]) -> Any:
    """Leaves out identities that do not exist."""
    return original([name for name in names if name in self.email_identities])


@operation(Response)
def set_identity_headers_in_notifications_enabled(self: Any, request: Document) -> None:
    stored(identity(self, request), "headers")[f"HeadersIn{request['NotificationType']}NotificationsEnabled"] = request["Enabled"]


@operation(Response)
def put_identity_policy(self: Any, request: Document) -> None:
    stored(identity(self, request), "policies")[request["PolicyName"]] = request["Policy"]


@operation(Response)
def get_identity_policies(self: Any, request: Document) -> Document:
    policies = stored(identity(self, request), "policies")
    return {"Policies": {name: policies[name] for name in request["PolicyNames"] if name in policies}}


@operation(Response)
def delete_identity_policy(self: Any, request: Document) -> None:
    stored(identity(self, request), "policies").pop(request["PolicyName"], None)


@operation(Response)
def delete_receipt_rule(self: Any, request: Document) -> None:
    rule_set = find(self.backend.receipt_rule_set, request["RuleSetName"], "RuleSetDoesNotExist")
    rule_set.rules = [rule for rule in rule_set.rules if rule["Name"] != request["RuleName"]]
