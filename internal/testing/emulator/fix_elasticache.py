"""Corrections to ElastiCache."""

from typing import Any

from moto.core.responses import EmptyResult
from moto.elasticache.exceptions import CacheSubnetGroupNotFound
from moto.elasticache.responses import ElastiCacheResponse

from patching import define


@define(ElastiCacheResponse)
def delete_cache_subnet_group(self: Any) -> EmptyResult:
    name = self._get_param("CacheSubnetGroupName")
    group = self.elasticache_backend.cache_subnet_groups.pop(name, None)
    if group is None:
        raise CacheSubnetGroupNotFound(name)
    self.elasticache_backend.tagging_service.delete_all_tags_for_resource(group.arn)
    return EmptyResult()
