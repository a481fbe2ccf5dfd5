"""Extends the Resource Groups Tagging API to the resources of tagged.py, and takes Auto Scaling groups out of it."""

import re
from collections.abc import Iterator
from typing import Any

from moto.core.resource_tagging import TaggedResource, make_tag_matcher, match_resource_type
from moto.resourcegroupstaggingapi.models import ResourceGroupsTaggingAPIBackend as Backend

import tagged
from patching import Method, wrap


def resource_type(arn: str) -> str:
    """Returns the type as the ARN spells it, such as logs:log-group. moto has spellings of its own."""
    _, _, service, _, _, resource = arn.split(":", 5)
    return service + ":" + re.split("[:/]", resource.lstrip("/"))[0]


@wrap(Backend)
def _get_resources_generator(
    self: Any,
    original: Method,
    tag_filters: list[dict[str, Any]] | None = None,
    resource_type_filters: list[str] | None = None,
    resource_arn_list: list[str] | None = None,
) -> Iterator[TaggedResource]:
    found = {resource.arn: resource for resource in original()}
    for arn, resource in tagged.resources(self.account_id, self.region_name).items():
        if resource.tags:
            found.setdefault(arn, TaggedResource(arn, resource.tags, resource_type(arn)))
    has_tags = make_tag_matcher(tag_filters)
    for arn, entry in found.items():
        has_type = any(match_resource_type(t, resource_type_filters) for t in (entry.resource_type, resource_type(arn)))
        if has_type and has_tags(entry.tags) and (not resource_arn_list or arn in resource_arn_list):
            yield entry


@wrap(Backend)
def _get_backend_for_resource(self: Any, original: Method, arn: str) -> Any:
    return None if ":autoScalingGroup:" in arn else original(arn)


@wrap(Backend)
def tag_resources(self: Any, original: Method, resource_arns: list[str], tags: tagged.Tags) -> Any:
    known = tagged.resources(self.account_id, self.region_name)
    for arn in known.keys() & resource_arns:
        known[arn].replace_tags(known[arn].tags | tags)
    return original([arn for arn in resource_arns if arn not in known], tags)


@wrap(Backend)
def untag_resources(self: Any, original: Method, resource_arn_list: list[str], tag_keys: list[str]) -> Any:
    known = tagged.resources(self.account_id, self.region_name)
    for arn in known.keys() & resource_arn_list:
        known[arn].replace_tags({key: value for key, value in known[arn].tags.items() if key not in tag_keys})
    return original([arn for arn in resource_arn_list if arn not in known], tag_keys)
