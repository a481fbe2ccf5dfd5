"""Adds the tag calls of Cognito user pools."""

from typing import Any

from moto.cognitoidp.responses import CognitoIdpResponse

from patching import define


def pool_tags(response: Any) -> dict[str, str]:
    pool = response.backend.describe_user_pool(response._get_param("ResourceArn").split("/")[-1])
    return pool.extended_config.setdefault("UserPoolTags", {})


@define(CognitoIdpResponse)
def tag_resource(self: Any) -> str:
    pool_tags(self).update(self._get_param("Tags"))
    return "{}"


@define(CognitoIdpResponse)
def untag_resource(self: Any) -> str:
    for key in self._get_param("TagKeys"):
        pool_tags(self).pop(key, None)
    return "{}"
