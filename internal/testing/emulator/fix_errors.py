"""Turns a crash or an unimplemented operation into a client error. SDKs retry moto's status 500 for minutes."""

import json
import traceback
from threading import Lock
from typing import Any
from xml.sax.saxutils import escape

from moto.moto_server.werkzeug_app import DomainDispatcherApplication
from werkzeug import Response

from patching import Method, wrap

# moto's backends are not thread-safe, and without retries a race would fail the apply.
one_at_a_time = Lock()


def error_response(environ: dict[str, Any], error: Exception) -> Response:
    # hashicorp/aws takes NotImplemented to mean that an optional S3 setting is absent.
    code = "NotImplemented" if isinstance(error, NotImplementedError) else "EmulatorError"
    scope = environ.get("HTTP_AUTHORIZATION", "").split("/")
    service = scope[3] if len(scope) > 3 else "s3"
    xml = f"<Error><Code>{code}</Code><Message>{escape(repr(error))}</Message></Error>"
    if service == "ec2":
        xml = f"<Response><Errors>{xml}</Errors></Response>"
    elif service in ("route53", "cloudfront") or "x-www-form-urlencoded" in environ.get("CONTENT_TYPE", ""):
        xml = f"<ErrorResponse>{xml}</ErrorResponse>"
    elif service != "s3":
        return Response(json.dumps({"__type": code, "message": repr(error)}), 400, content_type="application/json")
    return Response(xml, 400, content_type="text/xml")


@wrap(DomainDispatcherApplication, "__call__")
def serve(self: Any, original: Method, environ: dict[str, Any], start_response: Method) -> Any:
    try:
        with one_at_a_time:
            return original(environ, start_response)
    except Exception as error:
        traceback.print_exc()
        return error_response(environ, error)(environ, start_response)
