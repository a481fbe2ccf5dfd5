"""Removes work that moto repeats for every request and every account."""

import copy
import gc
from functools import cache
from typing import Any

from moto import backends
from moto.core import responses
from moto.ec2.models.core import TaggedEC2Resource
from moto.ec2.utils import EC2_PREFIX_TO_RESOURCE, get_prefix
from moto.iam.models import IAMBackend

from patching import Method, define, wrap

responses.method_names_from_class = cache(responses.method_names_from_class)

MODULES = list(backends.list_of_moto_modules())
backends.list_of_moto_modules = lambda: MODULES

# Accounts are never freed, so a collection that visits them finds nothing.
gc.set_threshold(50_000, 20, 1000)

MANAGED_POLICIES: dict[str, list[Any]] = {}


@wrap(IAMBackend)
def _init_aws_policies(self: Any, original: Method) -> list[Any]:
    """Parses AWS's managed policies once for each partition. An account has copies, which count its attachments."""
    if self.region_name not in MANAGED_POLICIES:
        MANAGED_POLICIES[self.region_name] = original()
    policies = [copy.copy(policy) for policy in MANAGED_POLICIES[self.region_name]]
    for policy in policies:
        policy.account_id = self.account_id
    return policies


@define(TaggedEC2Resource)
def get_tags(self: Any) -> list[dict[str, str]]:
    """Looks the tags up by id. moto matches a regular expression against every tag in the region."""
    tags = self.ec2_backend.tags.get(self.id) if self.id else None
    if not tags:
        return []
    resource = {"resource_id": self.id, "resource_type": EC2_PREFIX_TO_RESOURCE.get(get_prefix(self.id), "")}
    return [{**resource, "key": key, "value": value} for key, value in tags.items()]
