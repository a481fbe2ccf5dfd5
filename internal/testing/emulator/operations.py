"""Adds operations to moto. botocore's model of the service parses the request and serializes the result or the error."""

from collections.abc import Callable
from typing import Any

from moto.core.exceptions import ServiceException
from moto.core.responses import ActionResult

import tagged
from patching import Method

Document = dict[str, Any]


def operation(cls: type, name: str = "") -> Callable[[Method], None]:
    """Adds or replaces an operation. The function takes self and the request, whose members have the model's names."""

    def decorate(function: Method) -> None:
        def method(self: Any) -> Any:
            self.parse_parameters(self.normalized_request)
            return ActionResult(function(self, self.params) or {})

        setattr(cls, name or function.__name__, method)

    return decorate


def route(urls: Any, cls: Any, prefix: str = "") -> None:
    """Sends all paths of a REST service to its responses. moto routes only those of the operations that it has."""
    urls.url_paths["{0}" + prefix + "/(?P<rest>.+)"] = cls.dispatch


def find(items: dict[Any, Any], key: Any, code: str) -> Any:
    """Returns an item, or responds with the error of that code."""
    if key not in items:
        raise ServiceException(code, f"{key} does not exist.")
    return items[key]


def remove(items: dict[Any, Any], key: Any, code: str) -> None:
    """Removes an item, or responds with the error of that code."""
    find(items, key, code)
    del items[key]


def stored(model: Any, name: str) -> dict[Any, Any]:
    """Returns a dictionary that lives as long as one of moto's backends or models."""
    return vars(model).setdefault(name, {})


def tag_operations(cls: type, backend: str, missing: str, arn: str, tags: str, keys: str, listing: str = "") -> None:
    """Adds a service's own tag operations for its resources in tagged.py.

    backend is the attribute of cls that has moto's backend, and missing the error code for an unknown ARN. arn, tags and keys
    are members of the requests. listing is the operation that returns the tags, if the service has one.
    """

    def resource(response: Any, request: Document) -> tagged.Resource:
        return find({r.arn: r for r in tagged.of_backend(getattr(response, backend))}, request[arn], missing)

    @operation(cls)
    def tag_resource(self: Any, request: Document) -> None:
        found, new = resource(self, request), request[tags]
        found.replace_tags(found.tags | (new if isinstance(new, dict) else tagged.as_dict(new)))

    @operation(cls)
    def untag_resource(self: Any, request: Document) -> None:
        found = resource(self, request)
        found.replace_tags({key: value for key, value in found.tags.items() if key not in request[keys]})

    if listing:
        operation(cls, listing)(lambda self, request: {tags: resource(self, request).tags})
