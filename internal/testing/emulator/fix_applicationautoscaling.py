"""Gives scalable targets tags. As in AWS, registering an existing target with tags fails."""

import json
from typing import Any

from moto.applicationautoscaling.exceptions import AWSValidationException
from moto.applicationautoscaling.responses import ApplicationAutoScalingResponse as Response

from patching import Method, define, wrap

TAGS: dict[str, dict[str, str]] = {}


@wrap(Response)
def register_scalable_target(self: Any, original: Method) -> str:
    body = original()
    arn, tags = json.loads(body)["ScalableTargetARN"], self._get_param("Tags") or {}
    if tags and arn in TAGS:
        raise AWSValidationException("The scalable target exists already. Use TagResource to tag it.")
    TAGS.setdefault(arn, tags)
    return body


@define(Response)
def list_tags_for_resource(self: Any) -> str:
    return json.dumps({"Tags": TAGS[self._get_param("ResourceARN")]})


@define(Response)
def tag_resource(self: Any) -> str:
    TAGS[self._get_param("ResourceARN")].update(self._get_param("Tags"))
    return "{}"


@define(Response)
def untag_resource(self: Any) -> str:
    for key in self._get_param("TagKeys"):
        TAGS[self._get_param("ResourceARN")].pop(key, None)
    return "{}"
