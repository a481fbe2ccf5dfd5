"""Corrections to Lambda."""

import json
from typing import Any
from urllib.parse import unquote

from moto.awslambda.models import LambdaBackend, LambdaFunction
from moto.awslambda.policy import Policy
from moto.awslambda.responses import LambdaResponse

from patching import Method, define, wrap


@define(LambdaFunction)
def _invoke_lambda(self: Any, event: str | None = None) -> tuple[str, bool, str]:
    """Reports a failed invocation. moto would start a container, for example to test a secret's rotation."""
    return "the emulator does not run functions", True, ""


@wrap(LambdaFunction, "__init__")
def create(self: Any, original: Method, account_id: str, spec: dict[str, Any], *args: Any, **kwargs: Any) -> None:
    original(account_id, spec, *args, **kwargs)
    self.logging = spec.get("LoggingConfig", {})
    self.qualified_policies = {}


@wrap(LambdaFunction)
def update_configuration(self: Any, original: Method, changes: dict[str, Any]) -> Any:
    self.logging = changes.get("LoggingConfig", self.logging)
    return original(changes)


@wrap(LambdaFunction)
def get_configuration(self: Any, original: Method, *args: Any, **kwargs: Any) -> Any:
    logging = {"LogFormat": "Text", "LogGroup": self.logs_group_name, **self.logging}
    return {**original(*args, **kwargs), "LoggingConfig": logging}


@wrap(LambdaBackend)
def create_event_source_mapping(self: Any, original: Method, spec: dict[str, Any]) -> Any:
    """Keeps the ARN of an alias, which moto resolves to a version."""
    mapping = original(spec)
    if spec["FunctionName"].startswith("arn:"):
        mapping.function_arn = spec["FunctionName"]
    return mapping


def policy_of(response: Any) -> Policy:
    """Returns the policy that a request names. Each version and alias has its own, where moto shares one."""
    name, qualifier = unquote(response.path.split("/")[3]), response._get_param("Qualifier")
    response.backend.get_function(name, qualifier)  # Fails if there is no such version or alias.
    function = response.backend.get_function(name)
    return function.qualified_policies.setdefault(qualifier, Policy(function)) if qualifier else function.policy


@define(LambdaResponse)
def add_permission(self: Any) -> str:
    statement, _ = policy_of(self).add_statement(self.body, self._get_param("Qualifier"))
    return json.dumps({"Statement": json.dumps(statement)})


@define(LambdaResponse)
def get_policy(self: Any) -> str:
    return policy_of(self).wire_format()


@define(LambdaResponse)
def remove_permission(self: Any) -> tuple[int, dict[str, int], str]:
    policy_of(self).del_statement(unquote(self.path.split("/")[-1]), self._get_param("RevisionId", ""))
    return 204, {"status": 204}, ""
