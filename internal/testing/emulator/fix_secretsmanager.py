"""Corrections to Secrets Manager."""

from typing import Any

from moto.secretsmanager.models import FakeSecret, SecretsManagerBackend

from patching import Method, wrap


@wrap(SecretsManagerBackend)
def rotate_secret(self: Any, original: Method, secret_id: str, **request: Any) -> str:
    """Keeps the schedule, and leaves the versions alone unless the rotation is immediate."""
    secret = self.describe_secret(secret_id)
    result = original(secret_id, **request) if request.get("rotate_immediately", True) else secret.to_short_dict()
    if rules := request.get("rotation_rules"):
        secret.rules, secret.rotation_lambda_arn = rules, request.get("rotation_lambda_arn")
        secret.rotation_requested = secret.rotation_enabled = True
    return result


@wrap(SecretsManagerBackend)
def cancel_rotate_secret(self: Any, original: Method, secret_id: str) -> str:
    """Also cancels a rotation that a service such as RDS manages, which has no function."""
    secret = self.describe_secret(secret_id)
    if not getattr(secret, "owning_service", None):
        return original(secret_id)
    secret.rotation_enabled = False
    return secret.to_short_dict()


@wrap(FakeSecret)
def to_dict(self: Any, original: Method) -> dict[str, Any]:
    return original() | ({"RotationRules": self.rules} if hasattr(self, "rules") else {})
