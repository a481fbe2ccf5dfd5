"""Gives scalable targets tags.

Source: RegisterScalableTarget in the API reference, by which registering an existing target with tags fails.
"""

from typing import Any

from moto.applicationautoscaling.exceptions import AWSValidationException
from moto.applicationautoscaling.responses import ApplicationAutoScalingResponse as Response

from operations import tag_operations
from patching import Method, wrap

tag_operations(
    Response, "applicationautoscaling_backend", "ResourceNotFoundException", "ResourceARN", "Tags", "TagKeys",
    listing="list_tags_for_resource",
)


@wrap(Response)
def register_scalable_target(self: Any, original: Method) -> str:
    def target() -> Any:
        targets = self.applicationautoscaling_backend.targets.get(self._get_param("ScalableDimension"), {})
        return targets.get(self._get_param("ResourceId"))

    tags = self._get_param("Tags")
    if tags and target():
        raise AWSValidationException("The scalable target exists already. Use TagResource to tag it.")
    body = original()
    if tags:
        target().tags = tags
    return body
