"""Corrections to CloudFront: distributions, origin access identities, policies and the stages of functions.

Sources: botocore's model of cloudfront, and the pages on managed policies in the CloudFront Developer Guide.
"""

from copy import copy, deepcopy
from typing import Any
from uuid import uuid4

from moto.cloudfront import urls
from moto.cloudfront.models import DistributionConfig
from moto.cloudfront.responses import CloudFrontResponse as Response
from moto.core.exceptions import ServiceException
from moto.core.utils import camelcase_to_underscores, utcnow

from operations import Document, find, operation, route, stored
from patching import Method, wrap

IDENTITY = "CloudFrontOriginAccessIdentity"

# Configurations look these up for their IDs, so their settings are left out.
MANAGED = {
    "CachePolicy": {
        "CachingDisabled": "4135ea2d-6df8-44a3-9df3-4b5a84be39ad",
        "CachingOptimized": "658327ea-f89d-4fab-a63d-7e88639e58f6",
        "CachingOptimizedForUncompressedObjects": "b2884449-e4de-46a7-ac36-70bc7f1ddd6d",
    },
    "OriginRequestPolicy": {
        "AllViewer": "216adef6-5c7f-47e4-b989-5492eafa07d3",
        "AllViewerAndCloudFrontHeaders-2022-06": "33f36d7e-f396-46d9-90e0-52428a34d9dc",
        "AllViewerExceptHostHeader": "b689b0a8-53d0-40ab-baf2-68738e2966ac",
        "CORS-CustomOrigin": "59781a5b-3903-41f3-afcb-af62929ccde1",
        "CORS-S3Origin": "88a5eaf4-2fd4-4709-b370-b4c650ea3fcf",
        "UserAgentRefererHeaders": "acba4595-bd28-49b8-b9fe-13317c0390fa",
    },
    "ResponseHeadersPolicy": {
        "CORS-With-Preflight": "5cc3b908-e619-4b99-88e5-2cf7f45965bd",
        "CORS-and-SecurityHeadersPolicy": "e61eb60c-9c35-4d20-a928-2b84e02af89c",
        "CORS-with-preflight-and-SecurityHeadersPolicy": "eaab4381-ed33-4a86-88ca-d9558dc6cd63",
        "SecurityHeadersPolicy": "67f7725c-6f97-4210-82d7-5512b31e9d03",
        "SimpleCORS": "60669652-455b-4ae9-85a4-c4c02393f86c",
    },
}

route(urls, Response)


@wrap(DistributionConfig, "__init__")
def create_distribution(self: Any, original: Method, config: Document) -> None:
    """Keeps these parts as they were sent. moto drops some of their settings and makes up others."""
    sent = {name: deepcopy(config[name]) for name in ("Origins", "DefaultCacheBehavior", "CacheBehaviors") if name in config}
    if certificate := config.get("ViewerCertificate"):
        sent["ViewerCertificate"] = {"CloudFrontDefaultCertificate": False, "MinimumProtocolVersion": "TLSv1"} | certificate
    original(config)
    vars(self).update(sent)


def short_id() -> str:
    return "E" + uuid4().hex[:13].upper()


def require_version(request: Document, etag: str) -> None:
    if request.get("IfMatch") != etag:
        raise ServiceException("PreconditionFailed", "The If-Match version is not the current one.")


def configured(kind: str) -> None:
    """Adds the operations for a kind of resource that consists of an ID and a configuration."""
    name, config, missing = camelcase_to_underscores(kind), kind + "Config", "NoSuch" + kind
    unique = "CallerReference" if kind == IDENTITY else "Name"
    managed = {
        i: {"Id": i, "ETag": "E23ZP02F085DFQ", "LastModifiedTime": utcnow(), config: {"Name": "Managed-" + policy}}
        for policy, i in MANAGED.get(kind, {}).items()
    }

    def result(item: Document) -> Document:
        return {kind: item, config: item[config], "ETag": item["ETag"]}

    def current(response: Any, request: Document) -> Document:
        item = find(stored(response.backend, kind), request["Id"], missing)
        require_version(request, item["ETag"])
        return item

    @operation(Response, f"create_{name}")
    def create(self: Any, request: Document) -> Document:
        items = stored(self.backend, kind)
        if any(other[config][unique] == request[config][unique] for other in items.values()):
            raise ServiceException(kind + "AlreadyExists", f"{request[config][unique]} exists already.")
        item = request | {"Id": str(uuid4()), "ETag": short_id(), "LastModifiedTime": utcnow()}
        if kind == IDENTITY:
            item |= {"Id": short_id(), "S3CanonicalUserId": "".join(uuid4().hex for _ in range(3))}
        items[item["Id"]] = item
        return result(item)

    def get(self: Any, request: Document) -> Document:
        return result(find(managed | stored(self.backend, kind), request["Id"], missing))

    operation(Response, f"get_{name}")(get)
    operation(Response, f"get_{name}_config")(get)

    @operation(Response, f"update_{name}")
    def update(self: Any, request: Document) -> Document:
        item = current(self, request)
        item.update({config: request[config], "ETag": short_id(), "LastModifiedTime": utcnow()})
        return result(item)

    @operation(Response, f"delete_{name}")
    def delete(self: Any, request: Document) -> None:
        del stored(self.backend, kind)[current(self, request)["Id"]]

    @operation(Response, f"list_{name.removesuffix('y')}ies")
    def list_all(self: Any, request: Document) -> Document:
        items = [
            item | item[config] if kind == IDENTITY else {"Type": owner, kind: item}
            for owner, owned in (("managed", managed), ("custom", stored(self.backend, kind)))
            for item in owned.values()
            if request.get("Type") in (None, owner)
        ]
        return {kind + "List": {"Items": items, "Quantity": len(items), "MaxItems": 100, "IsTruncated": False}}


for configured_kind in IDENTITY, *MANAGED:
    configured(configured_kind)


def function(response: Any, request: Document) -> Any:
    """Returns a function in the stage that the request names."""
    found = find(response.backend.functions, request["Name"], "NoSuchFunctionExists")
    return find(stored(found, "stages"), "LIVE", "NoSuchFunctionExists") if request.get("Stage") == "LIVE" else found


@operation(Response)
def describe_function(self: Any, request: Document) -> Document:
    return {"FunctionSummary": function(self, request).function_summary, "ETag": function(self, request).etag}


@operation(Response)
def get_function(self: Any, request: Document) -> Document:
    found = function(self, request)
    return {"FunctionCode": found.code, "ETag": found.etag, "ContentType": "application/octet-stream"}


@operation(Response)
def update_function(self: Any, request: Document) -> Document:
    found = function(self, request)
    require_version(request, found.etag)
    found.config, found.code, found.etag = request["FunctionConfig"], request["FunctionCode"], short_id()
    return {"FunctionSummary": found.function_summary, "ETag": found.etag}


@operation(Response)
def publish_function(self: Any, request: Document) -> Document:
    found = function(self, request)
    require_version(request, found.etag)
    found.status = "UNASSOCIATED"
    live = stored(found, "stages")["LIVE"] = copy(found)
    live.stage = "LIVE"
    return {"FunctionSummary": live.function_summary}
