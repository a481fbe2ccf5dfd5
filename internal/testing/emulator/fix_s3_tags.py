"""Deletes a bucket's tags with the bucket. moto gives them to the next bucket of that name."""

from typing import Any

from moto.s3.models import S3Backend

from patching import Method, wrap


@wrap(S3Backend)
def delete_bucket(self: Any, original: Method, bucket_name: str) -> Any:
    if bucket := original(bucket_name):
        self.tagger.delete_all_tags_for_resource(bucket.arn)
    return bucket
