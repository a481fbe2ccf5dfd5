"""Corrections to SQS."""

import json
from typing import Any

from moto.sqs.models import Queue

from patching import Method, define, wrap

moto_attributes = Queue.attributes.fget


def attributes(self: Any) -> dict[str, Any]:
    found = moto_attributes(self)
    if not self.redrive_allow_policy:
        del found["RedriveAllowPolicy"]
    if self.redrive_policy:  # hashicorp/aws compares the text, which AWS writes without spaces.
        found["RedrivePolicy"] = json.dumps(self.redrive_policy, separators=(",", ":"))
    return found


Queue.BASE_ATTRIBUTES.append("RedriveAllowPolicy")
Queue.redrive_allow_policy = None
Queue.attributes = property(attributes)


@define(Queue)
def url(self: Any, request_url: Any) -> str:
    """Returns the URL that AWS would, which is the one that an import derives from the ARN."""
    return f"https://sqs.{self.region}.amazonaws.com/{self.account_id}/{self.name}"


@wrap(Queue)
def _set_attributes(self: Any, original: Method, changed: dict[str, Any], now: float | None = None) -> None:
    """Keeps the policy when other attributes are set."""
    original({"Policy": getattr(self, "policy", None), **changed}, now)
