"""Corrections to CloudWatch, which the SDK for Go calls with the protocol Smithy RPC v2 CBOR.

Sources: that protocol's specification at smithy.io, and botocore's model of cloudwatch.
"""

import json
from io import BytesIO
from typing import Any

import botocore.session
from botocore.model import DenormalizedStructureBuilder, OperationModel
from botocore.parsers import create_parser
from botocore.serialize import create_serializer
from moto.cloudwatch import urls
from moto.cloudwatch.models import CloudWatchBackend
from moto.cloudwatch.responses import CloudWatchResponse as Response

from operations import Document, stored, tag_operations
from patching import Method, wrap
from tagged import as_dict

CBOR = "smithy-rpc-v2-cbor"
MODEL = botocore.session.get_session().get_service_model("cloudwatch")
ERROR = DenormalizedStructureBuilder().with_members({"__type": {"type": "string"}, "message": {"type": "string"}}).build_model()


def decode(protocol: str, body: bytes, shape: Any) -> Document:
    document = create_parser(protocol).parse({"status_code": 200, "headers": {}, "body": body}, shape)
    document.pop("ResponseMetadata", None)
    return document


def encode(protocol: str, document: Document, shape: Any) -> bytes:
    """botocore serializes only requests, so the document becomes that of a made-up operation."""
    carrier = OperationModel({"name": "Carrier", "http": {"method": "POST", "requestUri": "/"}}, MODEL)
    carrier.input_shape = shape
    body = create_serializer(protocol, include_validation=False).serialize_to_request(document, carrier)["body"]
    return body.encode() if isinstance(body, str) else bytes(body)


def serve_cbor(request: Any, *_: Any) -> tuple[int, dict[str, str], bytes]:
    """Translates a call to the JSON protocol, which moto has, and its response back."""
    called = MODEL.operation_model(request.path.split("/")[-1])
    body = encode("json", decode(CBOR, request.get_data(), called.input_shape), called.input_shape)
    as_json = {
        "CONTENT_LENGTH": str(len(body)),
        "CONTENT_TYPE": "application/x-amz-json-1.0",
        "HTTP_X_AMZ_TARGET": f"{MODEL.metadata['targetPrefix']}.{called.name}",
        "wsgi.input": BytesIO(body),
    }
    headers = {"Content-Type": "application/cbor", "Smithy-Protocol": "rpc-v2-cbor"}
    try:
        status, json_headers, text = Response.dispatch(type(request)(request.environ | as_json))
    except NotImplementedError as error:
        return 400, headers, encode(CBOR, {"__type": "NotImplemented", "message": str(error)}, ERROR)
    if status >= 300:
        failure = json.loads(text)
        headers["x-amzn-query-error"] = json_headers["x-amzn-query-error"]
        return status, headers, encode(CBOR, {"__type": failure["__type"], "message": failure.get("Message", "")}, ERROR)
    return status, headers, encode(CBOR, decode("json", text.encode(), called.output_shape), called.output_shape)


urls.url_paths["{0}/service/(?P<service>[^/]+)/operation/(?P<name>[^/]+)"] = serve_cbor

tag_operations(Response, "cloudwatch_backend", "ResourceNotFoundException", "ResourceARN", "Tags", "TagKeys")


@wrap(CloudWatchBackend, "put_metric_alarm")
def keep_tags(self: Any, original: Method, **alarm: Any) -> Any:
    """Only the call that creates an alarm sets its tags."""
    if alarm["name"] in self.alarms:
        return original(**alarm | {"tags": None})
    created = original(**alarm)
    self.tagger.tags[created.alarm_arn] = as_dict(alarm.get("tags"))
    return created


@wrap(Response)
def put_metric_alarm(self: Any, original: Method) -> Any:
    result = original()
    stored(self.cloudwatch_backend.alarms[self.params["AlarmName"]], "request").update(self.params)
    return result


Response.put_composite_alarm = Response.put_metric_alarm


@wrap(Response)
def describe_alarms(self: Any, original: Method) -> Any:
    """Returns alarms as they were put, and composite alarms only on request."""

    def describe(alarm: Any) -> Any:
        state = {
            "ActionsEnabled": alarm.actions_enabled,
            "AlarmArn": alarm.alarm_arn,
            "AlarmConfigurationUpdatedTimestamp": alarm.configuration_updated_timestamp,
            "StateReason": alarm.state_reason,
            "StateValue": alarm.state_value,
        }
        return alarm.request | state if hasattr(alarm, "request") else alarm

    result = original()
    for kind in "MetricAlarm", "CompositeAlarm":
        wanted = kind in (self.params.get("AlarmTypes") or ["MetricAlarm"])
        result.result[kind + "s"] = [describe(alarm) for alarm in result.result[kind + "s"] if wanted]
    return result
