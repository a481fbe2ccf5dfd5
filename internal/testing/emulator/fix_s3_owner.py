"""Denies HeadBucket if the expected owner is not the bucket's.

Source: the parameter ExpectedBucketOwner of HeadBucket in botocore's model of s3.
"""

from typing import Any

from moto.s3.models import s3_backends
from moto.s3.responses import S3Response

from patching import Method, wrap


@wrap(S3Response)
def head_bucket(self: Any, original: Method) -> Any:
    expected = self.headers.get("x-amz-expected-bucket-owner")
    _, owner = s3_backends.bucket_accounts.get(self.bucket_name, (None, expected))
    if expected and owner != expected:
        return 403, {}, ""
    return original()
