"""Corrections to Glue.

Source: botocore's model of glue.
"""

from typing import Any

from moto.glue.models import FakeConnection
from moto.glue.responses import GlueResponse as Response

from operations import Document, find, operation
from patching import Method, wrap


@wrap(FakeConnection)
def as_dict(self: Any, original: Method, *args: Any) -> Document:
    return original(*args) | {name: self.connection_input.get(name) for name in ("ConnectionType", "MatchCriteria")}


@operation(Response)
def delete_connection(self: Any, request: Document) -> None:
    connection = find(self.glue_backend.connections, request["ConnectionName"], "EntityNotFoundException")
    self.glue_backend.tagger.delete_all_tags_for_resource(connection.arn)
    del self.glue_backend.connections[connection.name]
