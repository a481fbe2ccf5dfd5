"""Corrections to the bucket policies and notifications of S3.

Sources: "Policy evaluation logic" and "Condition operators" in the IAM User Guide, and botocore's model of s3.
"""

import json
from typing import Any
from xml.etree import ElementTree

from flask import request
from moto.iam.access_control import IAMPolicy, PermissionResult
from moto.s3.models import FakeBucket
from moto.s3.responses import S3Response

from patching import Method, define, wrap

# The emulator stands for an endpoint that is reached with TLS.
CONNECTION = {"aws:securetransport": "true", "s3:tlsversion": "1.3"}


def holds(operator: str, key: str, values: Any) -> bool | None:
    """Evaluates one condition for the current request. It returns None for a key or an operator that it does not know."""
    if key not in CONNECTION and not key.startswith("s3:x-amz-"):
        return None
    actual = CONNECTION.get(key) or request.headers.get(key.removeprefix("s3:"))
    listed = values if isinstance(values, list) else [values]
    expected = [json.dumps(value).strip('"') for value in listed]
    if actual is None and operator.endswith("IfExists"):
        return True
    match operator.removesuffix("IfExists"):
        case "Bool" | "StringEquals":
            return actual in expected
        case "StringNotEquals":
            return actual not in expected
        case "Null":
            return json.dumps(actual is None) in expected
        case "NumericLessThan":
            return actual is not None and any(float(actual) < float(value) for value in expected)
    return None


def applies(statement: dict[str, Any]) -> bool:
    """Errs toward denial: a condition that is not known holds for a Deny, and not for an Allow."""
    conditions = statement.get("Condition", {})
    results = [holds(operator, key.lower(), values) for operator in conditions for key, values in conditions[operator].items()]
    return False not in results if statement["Effect"] == "Deny" else all(results)


@define(FakeBucket)
def get_permission(self: Any, action: str, resource: str) -> Any:
    """Evaluates conditions. moto denies every action that a statement with a condition names."""
    if self.policy is None:
        return PermissionResult.NEUTRAL
    statements = json.loads(self.policy)["Statement"]
    applying = [s | {"Condition": {}} for s in (statements if isinstance(statements, list) else [statements]) if applies(s)]
    return IAMPolicy(json.dumps({"Statement": applying})).is_action_permitted(action, resource)


@wrap(S3Response)
def get_bucket_notification(self: Any, original: Method) -> Any:
    """Adds the element for EventBridge, which moto drops because it is empty."""
    configuration = self.backend.get_bucket_notification_configuration(self.bucket_name)
    status, headers, body = original()
    if configuration and configuration.event_bridge is not None and "<EventBridgeConfiguration" not in body:
        root = ElementTree.fromstring(body)
        ElementTree.SubElement(root, "EventBridgeConfiguration")
        body = ElementTree.tostring(root, encoding="unicode")
    return status, headers, body
