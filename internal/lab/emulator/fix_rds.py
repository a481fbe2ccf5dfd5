"""Corrections to RDS."""

from typing import Any

from moto.rds.responses import RDSResponse

from patching import Method, keep, wrap


@wrap(RDSResponse, "create_db_instance", "modify_db_instance")
def write_instance(self: Any, original: Method) -> Any:
    written = original()
    database = self.backend.databases[written.result["DBInstance"].db_instance_identifier]
    keep(self, database, "EngineLifecycleSupport", "EnablePerformanceInsights", "PerformanceInsightsRetentionPeriod")
    database.PerformanceInsightsEnabled = getattr(database, "EnablePerformanceInsights", False)
    return written
