"""Keeps the tags of CreateStream in Kinesis.

Source: botocore's model of kinesis.
"""

from typing import Any

from moto.kinesis.responses import KinesisResponse as Response

from patching import Method, wrap


@wrap(Response)
def create_stream(self: Any, original: Method) -> Any:
    result = original()
    self.kinesis_backend.streams[self._get_param("StreamName")].tags.update(self._get_param("Tags") or {})
    return result
