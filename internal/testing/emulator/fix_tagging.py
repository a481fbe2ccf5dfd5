"""Extends the Resource Groups Tagging API to the resources of tagged.py, and takes Auto Scaling groups out of it."""

import re
from collections.abc import Iterator
from typing import Any

from moto.core.resource_tagging import TaggedResource, make_tag_matcher, match_resource_type
from moto.resourcegroupstaggingapi.models import ResourceGroupsTaggingAPIBackend as Backend
from moto.s3.models import s3_backends

import tagged
from patching import Method, wrap

# AWS lists the resources of these services, but only their own operations write tags. Source: the managed policy
# ResourceGroupsTaggingAPITagUntagSupportedResources has none of their actions. By the Resource Groups User Guide, it covers all
# services that TagResources supports except API Gateway, CloudFormation, CodeBuild and Service Catalog.
LISTED_ONLY = {"application-autoscaling", "budgets", "scheduler", "shield", "sso"}


def writable(backend: Any) -> dict[str, tagged.Resource]:
    known = tagged.resources(backend.account_id, backend.region_name)
    return {arn: resource for arn, resource in known.items() if arn.split(":")[2] not in LISTED_ONLY}


def is_elsewhere(backend: Any, arn: str) -> bool:
    """Reports a bucket or a resource of CloudFront that belongs to another region. moto has both in every region.

    Sources: GetResources and TagResources in the API reference, and "Supported resources" in the Resource Groups User Guide.
    """
    if arn.startswith("arn:aws:s3:::"):
        bucket = s3_backends[backend.account_id]["aws"].buckets.get(arn.removeprefix("arn:aws:s3:::"))
        return bucket is not None and bucket.region_name != backend.region_name
    return arn.startswith("arn:aws:cloudfront:") and backend.region_name != "us-east-1"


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
    found = {arn: entry for arn, entry in found.items() if not is_elsewhere(self, arn)}
    has_tags = make_tag_matcher(tag_filters)
    for arn, entry in found.items():
        has_type = any(match_resource_type(t, resource_type_filters) for t in (entry.resource_type, resource_type(arn)))
        if has_type and has_tags(entry.tags) and (not resource_arn_list or arn in resource_arn_list):
            yield entry


@wrap(Backend)
def _get_backend_for_resource(self: Any, original: Method, arn: str) -> Any:
    return None if is_elsewhere(self, arn) or ":autoScalingGroup:" in arn else original(arn)


@wrap(Backend)
def tag_resources(self: Any, original: Method, resource_arns: list[str], tags: tagged.Tags) -> Any:
    known = writable(self)
    for arn in known.keys() & resource_arns:
        known[arn].replace_tags(known[arn].tags | tags)
    return original([arn for arn in resource_arns if arn not in known], tags)


@wrap(Backend)
def untag_resources(self: Any, original: Method, resource_arn_list: list[str], tag_keys: list[str]) -> Any:
    known = writable(self)
    for arn in known.keys() & resource_arn_list:
        known[arn].replace_tags({key: value for key, value in known[arn].tags.items() if key not in tag_keys})
    return original([arn for arn in resource_arn_list if arn not in known], tag_keys)
