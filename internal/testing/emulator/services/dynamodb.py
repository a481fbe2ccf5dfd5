"""Keeps the OnDemandThroughput that CreateTable sets for a table and its global indexes in DynamoDB.

Source: TableDescription and GlobalSecondaryIndexDescription in botocore's model of dynamodb.
"""

from typing import Any

from moto.dynamodb.models.table import GlobalSecondaryIndex, Table
from moto.dynamodb.responses import DynamoHandler as Response

from patching import Method, wrap

LIMITS = "OnDemandThroughput"


def limits_of(resource: Any) -> dict[str, Any]:
    limits = getattr(resource, LIMITS, None)
    return {LIMITS: limits} if limits else {}


@wrap(Response)
def create_table(self: Any, original: Method) -> Any:
    result = original()
    table = self.dynamodb_backend.get_table(self.body["TableName"])
    setattr(table, LIMITS, self.body.get(LIMITS))
    for index, requested in zip(table.global_indexes, self.body.get("GlobalSecondaryIndexes") or []):
        setattr(index, LIMITS, requested.get(LIMITS))
    return result


@wrap(GlobalSecondaryIndex, "describe")
def describe_index(self: Any, original: Method) -> Any:
    return original() | limits_of(self)


@wrap(Table, "describe")
def describe_table(self: Any, original: Method, base_key: str = "TableDescription") -> Any:
    return {base_key: original(base_key)[base_key] | limits_of(self)}
