"""Corrections to CloudWatch Logs."""

import json
from typing import Any

from moto.logs.models import LogGroup
from moto.logs.responses import LogsResponse

from patching import Method, keep, wrap


@wrap(LogsResponse)
def create_log_group(self: Any, original: Method) -> Any:
    created = original()
    keep(self, self.logs_backend.groups[self._get_param("logGroupName")], "logGroupClass")
    return created


@wrap(LogGroup)
def to_describe_dict(self: Any, original: Method) -> dict[str, Any]:
    return original() | ({"logGroupClass": self.logGroupClass} if hasattr(self, "logGroupClass") else {})


@wrap(LogsResponse)
def describe_log_groups(self: Any, original: Method) -> Any:
    """Supports names in logGroupIdentifiers, which moto ignores."""
    if not (names := self._get_param("logGroupIdentifiers")):
        return original()
    groups = self.logs_backend.groups
    return json.dumps({"logGroups": [groups[name].to_describe_dict() for name in sorted(names) if name in groups]})
