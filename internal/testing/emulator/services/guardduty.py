"""Corrections to GuardDuty.

Source: botocore's model of guardduty. It reports what does not exist as a BadRequestException.
"""

from typing import Any

from moto.guardduty import urls
from moto.guardduty.models import Filter
from moto.guardduty.responses import GuardDutyResponse as Response

from operations import Document, route, tag_operations
from patching import Method, wrap

route(urls, Response)
tag_operations(
    Response, "guardduty_backend", "BadRequestException", "ResourceArn", "Tags", "TagKeys", listing="list_tags_for_resource"
)


@wrap(Response)
def create_filter(self: Any, original: Method) -> Any:
    result = original()
    detector = self.guardduty_backend.detectors[self.path.split("/")[2]]
    detector.filters[self._get_param("name")].tags = self._get_param("tags")
    return result


@wrap(Filter)
def to_json(self: Any, original: Method) -> Document:
    return original() | {"tags": self.tags}
