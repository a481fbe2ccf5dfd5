"""Adds provisioned concurrency and public layers to Lambda.

Sources: botocore's model of lambda, and the layer ARNs in the documentation of each publisher.
"""

from typing import Any

from moto.awslambda import urls
from moto.awslambda.models import LambdaBackend, LambdaFunction
from moto.awslambda.responses import LambdaResponse as Response
from moto.core.exceptions import ServiceException

from operations import Document, find, operation, remove, route, stored
from patching import Method, wrap

# Accounts whose layers every account may use.
PUBLISHERS = {
    "017000801446",  # Powertools for Python
    "094274105915",  # Powertools for TypeScript
    "177933569100",  # Parameters and Secrets extension
    "336392948345",  # AWS SDK for pandas
    "464622532012",  # Datadog
    "580247275435",  # Lambda Insights
    "753240598075",  # Lambda Web Adapter
    "770693421928",  # Klayers
    "901920570463",  # AWS Distro for OpenTelemetry
}

route(urls, Response)


@wrap(LambdaFunction)
def _get_layers_data(self: Any, original: Method, arns: list[str]) -> list[Document]:
    return [{"Arn": arn, "CodeSize": 0} if arn.split(":")[4] in PUBLISHERS else original([arn])[0] for arn in arns]


@wrap(LambdaBackend)
def list_event_source_mappings(self: Any, original: Method, event_source_arn: str, function_name: str) -> list[Any]:
    """The model's FunctionName may be a name or an ARN, whichever of them the mapping was created with."""

    def plain(name: str) -> str:
        return name.split(":function:")[-1]

    mappings = original(event_source_arn, "")
    return [m for m in mappings if not function_name or plain(function_name) == plain(m.function_name)]


def provisioned(response: Any, request: Document) -> dict[str, Document]:
    """Returns a function's configurations by qualifier."""
    return stored(response.backend.get_function(request["FunctionName"]), "provisioned")


@operation(Response)
def put_provisioned_concurrency_config(self: Any, request: Document) -> Document:
    qualifier, count = request["Qualifier"], request["ProvisionedConcurrentExecutions"]
    if qualifier == "$LATEST":
        raise ServiceException("InvalidParameterValueException", "Provisioned concurrency needs a published version.")
    self.backend.get_function(request["FunctionName"], qualifier)  # Fails if there is no such version or alias.
    config = {f"{state}ProvisionedConcurrentExecutions": count for state in ("Requested", "Available", "Allocated")}
    arn = f"{self.backend.get_function(request['FunctionName']).function_arn}:{qualifier}"
    provisioned(self, request)[qualifier] = config | {"FunctionArn": arn, "Status": "READY"}
    return provisioned(self, request)[qualifier]


@operation(Response)
def get_provisioned_concurrency_config(self: Any, request: Document) -> Document:
    return find(provisioned(self, request), request["Qualifier"], "ProvisionedConcurrencyConfigNotFoundException")


@operation(Response)
def list_provisioned_concurrency_configs(self: Any, request: Document) -> Document:
    return {"ProvisionedConcurrencyConfigs": list(provisioned(self, request).values())}


@operation(Response)
def delete_provisioned_concurrency_config(self: Any, request: Document) -> None:
    remove(provisioned(self, request), request["Qualifier"], "ResourceNotFoundException")
