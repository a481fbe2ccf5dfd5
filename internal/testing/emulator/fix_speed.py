"""Removes work that moto repeats for every request."""

from functools import cache
from typing import Any

from moto.core import responses
from moto.ec2.models.core import TaggedEC2Resource
from moto.ec2.utils import EC2_PREFIX_TO_RESOURCE, get_prefix

from patching import define

responses.method_names_from_class = cache(responses.method_names_from_class)


@define(TaggedEC2Resource)
def get_tags(self: Any) -> list[dict[str, str]]:
    """Looks the tags up by id. moto matches a regular expression against every tag in the region."""
    tags = self.ec2_backend.tags.get(self.id) if self.id else None
    if not tags:
        return []
    resource = {"resource_id": self.id, "resource_type": EC2_PREFIX_TO_RESOURCE.get(get_prefix(self.id), "")}
    return [{**resource, "key": key, "value": value} for key, value in tags.items()]
