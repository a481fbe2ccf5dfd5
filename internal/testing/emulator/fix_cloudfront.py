"""Corrections to CloudFront."""

from typing import Any

from moto.cloudfront.models import ViewerCertificate

from patching import Method, wrap


@wrap(ViewerCertificate, "__init__")
def create(self: Any, original: Method, config: dict[str, Any]) -> None:
    original(config)
    self.ssl_support_method = config.get("SSLSupportMethod")
