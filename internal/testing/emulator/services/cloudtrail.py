"""Corrections to CloudTrail.

Source: botocore's model of cloudtrail.
"""

from typing import Any

from moto.cloudtrail.responses import CloudTrailResponse as Response

from operations import Document, operation, remove


@operation(Response)
def delete_trail(self: Any, request: Document) -> None:
    """Takes a name or an ARN. moto does nothing for an ARN."""
    remove(self.cloudtrail_backend.trails, request["Name"].split(":trail/")[-1], "TrailNotFoundException")
