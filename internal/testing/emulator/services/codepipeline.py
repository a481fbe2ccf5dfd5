"""Corrections to CodePipeline.

Source: botocore's model of codepipeline, in which times are numbers.
"""

from typing import Any

from moto.codepipeline.models import CodePipeline
from moto.core.utils import unix_time

from operations import Document


def metadata(self: Any) -> Document:
    return {"pipelineArn": self._arn, "created": unix_time(self._created), "updated": unix_time(self._updated)}


CodePipeline.metadata = property(metadata)
