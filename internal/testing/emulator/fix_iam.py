"""Corrections to IAM."""

from typing import Any

from moto.core.responses import ActionResult
from moto.iam.responses import IamResponse

from patching import Method, define, wrap


@define(IamResponse)
def list_service_specific_credentials(self: Any) -> ActionResult:
    """Lists none, as moto cannot create any. A user with force_destroy needs the call."""
    return ActionResult({"ServiceSpecificCredentials": []})


@define(IamResponse)
def list_instance_profile_tags(self: Any) -> ActionResult:
    return ActionResult({"Tags": self.backend.get_instance_profile(self._get_param("InstanceProfileName")).tags})


@wrap(IamResponse)
def create_saml_provider(self: Any, original: Method) -> ActionResult:
    created = original()
    self.backend.get_saml_provider(created.result["SAMLProviderArn"]).tags = self._get_param("Tags", [])
    return created


@define(IamResponse)
def list_saml_provider_tags(self: Any) -> ActionResult:
    return ActionResult({"Tags": self.backend.get_saml_provider(self._get_param("SAMLProviderArn")).tags})


def retag_saml_provider(self: Any) -> ActionResult:
    provider = self.backend.get_saml_provider(self._get_param("SAMLProviderArn"))
    added = self._get_param("Tags", [])
    removed = self._get_param("TagKeys", []) + [tag["Key"] for tag in added]
    provider.tags = [tag for tag in provider.tags if tag["Key"] not in removed] + added
    return ActionResult({})


IamResponse.tag_saml_provider = IamResponse.untag_saml_provider = retag_saml_provider
