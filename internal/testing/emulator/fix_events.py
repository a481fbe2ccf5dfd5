"""Corrections to EventBridge."""

from typing import Any

from moto.events.models import Connection
from moto.events.responses import EventsHandler

from patching import Method, keep, wrap


@wrap(EventsHandler, "create_connection", "update_connection")
def write_connection(self: Any, original: Method) -> Any:
    result = original()
    keep(self, self.events_backend.connections[self._get_param("Name")], "KmsKeyIdentifier")
    return result


@wrap(Connection)
def describe(self: Any, original: Method) -> dict[str, Any]:
    return {**original(), "KmsKeyIdentifier": getattr(self, "KmsKeyIdentifier", None)}
