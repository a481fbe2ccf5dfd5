"""Adds saved queries to CloudWatch Logs.

Source: botocore's model of logs.
"""

from typing import Any
from uuid import uuid4

from moto.logs.responses import LogsResponse as Response

from operations import Document, find, operation, remove, stored

MISSING = "ResourceNotFoundException"


@operation(Response)
def put_query_definition(self: Any, request: Document) -> Document:
    queries = stored(self.logs_backend, "query_definitions")
    if "queryDefinitionId" in request:
        find(queries, request["queryDefinitionId"], MISSING)
    query = {"queryDefinitionId": str(uuid4()), "queryLanguage": "CWLI"} | request
    queries[query["queryDefinitionId"]] = query
    return query


@operation(Response)
def describe_query_definitions(self: Any, request: Document) -> Document:
    queries = stored(self.logs_backend, "query_definitions").values()
    return {"queryDefinitions": [q for q in queries if q["name"].startswith(request.get("queryDefinitionNamePrefix", ""))]}


@operation(Response)
def delete_query_definition(self: Any, request: Document) -> Document:
    remove(stored(self.logs_backend, "query_definitions"), request["queryDefinitionId"], MISSING)
    return {"success": True}
