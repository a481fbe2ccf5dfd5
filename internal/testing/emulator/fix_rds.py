"""Corrections to RDS."""

from base64 import b32encode
from collections.abc import Iterator
from dataclasses import replace
from secrets import token_bytes
from typing import Any

from moto.core.resource_tagging import TaggedResource
from moto.rds.models import DBInstance, RDSBackend
from moto.rds.responses import RDSResponse

from patching import Method, keep, wrap


@wrap(DBInstance, "__init__")
def give_resource_id(self: Any, original: Method, *args: Any, **kwargs: Any) -> None:
    """The API reference of DBInstance calls DbiResourceId unique in the region. hashicorp/aws reads an instance by it."""
    original(*args, **kwargs)
    self.dbi_resource_id = "db-" + b32encode(token_bytes(16)).decode().rstrip("=")


@wrap(RDSResponse, "create_db_instance", "modify_db_instance")
def write_instance(self: Any, original: Method) -> Any:
    written = original()
    database = self.backend.databases[written.result["DBInstance"].db_instance_identifier]
    keep(self, database, "EngineLifecycleSupport", "EnablePerformanceInsights", "PerformanceInsightsRetentionPeriod")
    database.PerformanceInsightsEnabled = getattr(database, "EnablePerformanceInsights", False)
    return written


@wrap(RDSBackend)
def iter_tagged_resources(self: Any, original: Method) -> Iterator[TaggedResource]:
    """Lists a cluster under its resource ID too, as in Cloud Custodian's recording test_rdscluster_config."""
    ids = {cluster.arn: cluster.db_cluster_resource_id.lower() for cluster in self.clusters.values()}
    for resource in original():
        yield resource
        if resource.arn in ids:
            yield replace(resource, arn=resource.arn.rsplit(":", 1)[0] + ":" + ids[resource.arn])
