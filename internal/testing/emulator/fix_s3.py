"""Corrections to S3."""

from typing import Any
from xml.etree import ElementTree

from moto.s3.exceptions import BucketAlreadyOwnedByYou, InvalidBucketState
from moto.s3.models import OWNER, FakeBucket, S3Backend
from moto.s3.responses import S3Response

from patching import Method, define, wrap


@wrap(S3Response)
def _bucket_response_put(self: Any, original: Method, *args: Any, **kwargs: Any) -> Any:
    """Keeps the tags of CreateBucket, where hashicorp/aws 6 sends them, and settings that moto drops.

    Even us-east-1 rejects a repeated CreateBucket that has tags, as LocalStack's tests have recorded on AWS.
    """
    body = self.body.decode() if isinstance(self.body, bytes) else self.body or ""
    if "<CreateBucketConfiguration" in body and "<Tag>" in body and self.bucket_name in self.backend.buckets:
        raise BucketAlreadyOwnedByYou(bucket_name=self.bucket_name)
    response = original(*args, **kwargs)
    if "<CreateBucketConfiguration" in body and response[0] == 200:
        elements = ElementTree.fromstring(body).iterfind(".//{*}Tag")
        if tags := {tag.findtext("{*}Key"): tag.findtext("{*}Value") for tag in elements}:
            self.backend.put_bucket_tagging(self.bucket_name, tags)
    elif "<MfaDelete>" in body:
        self.backend.get_bucket(self.bucket_name).mfa_delete = ElementTree.fromstring(body).findtext("{*}MfaDelete")
    elif "<ReplicationConfiguration" in body:
        self.backend.get_bucket(self.bucket_name).replication_document = body
    return response


@wrap(S3Response)
def get_bucket_replication(self: Any, original: Method) -> Any:
    bucket = self.backend.get_bucket(self.bucket_name)
    return bucket.replication_document if self.backend.get_bucket_replication(self.bucket_name) else original()


@wrap(S3Response)
def serialized(self: Any, original: Method, response: Any) -> Any:
    action, result = self.data.get("Action"), response.result
    if not isinstance(result, dict):
        return original(response)
    if action == "ListBuckets":
        result["Owner"]["ID"] = OWNER  # The id that ACLs have.
    elif action == "GetBucketVersioning":
        result["MFADelete"] = getattr(self.backend.get_bucket(self.bucket_name), "mfa_delete", None)
    elif action == "GetBucketEncryption":
        if blocked := self.backend.get_bucket_encryption(self.bucket_name)["Rule"].get("BlockedEncryptionTypes"):
            types = blocked["EncryptionType"]
            rule = result["ServerSideEncryptionConfiguration"]["Rules"][0]
            rule["BlockedEncryptionTypes"] = {"EncryptionType": [types] if isinstance(types, str) else types}
    return original(response)


@define(FakeBucket)
def set_accelerate_configuration(self: Any, status: str) -> None:
    self.accelerate_configuration = status


@define(FakeBucket)
def _log_permissions_enabled_policy(self: Any, target_bucket: Any, target_prefix: str | None) -> bool:
    """Accepts a log bucket that has no policy yet. Published modules create the policy and the logging in parallel."""
    return True


@wrap(S3Backend)
def put_bucket_versioning(self: Any, original: Method, bucket_name: str, status: str) -> None:
    """Keeps versioning on under Object Lock. hashicorp/aws expects this error in a destroy."""
    if status != "Enabled" and self.get_bucket(bucket_name).object_lock_enabled:
        raise InvalidBucketState(
            "An Object Lock configuration is present on this bucket, so the versioning state cannot be changed."
        )
    original(bucket_name, status)
