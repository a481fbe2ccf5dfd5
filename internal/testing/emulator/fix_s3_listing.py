"""Adds each bucket's region to ListBuckets, as AWS does if the request has a parameter."""

from typing import Any

from moto.s3.responses import S3Response

from patching import Method, wrap


@wrap(S3Response)
def serialized(self: Any, original: Method, action_result: Any) -> Any:
    if self.data.get("Action") == "ListBuckets" and any(map(self._get_param, ["bucket-region", "max-buckets", "prefix"])):
        for entry in action_result.result["Buckets"]:
            if bucket := self.backend.buckets.get(entry["Name"]):
                entry["BucketRegion"] = bucket.region_name
    return original(action_result)
