"""Decorators that change moto's classes. The decorated function has the name of the method that it stands for."""

from collections.abc import Callable
from functools import partial
from typing import Any

Method = Callable[..., Any]


def define(cls: type) -> Callable[[Method], None]:
    """Adds or replaces a method."""
    return lambda method: setattr(cls, method.__name__, method)


def wrap(cls: type, *names: str) -> Callable[[Method], None]:
    """Wraps a method, or the named ones. The function takes self, the bound original, and then the arguments."""

    def install(wrapper: Method, name: str) -> None:
        original = getattr(cls, name)

        def method(self: Any, *args: Any, **kwargs: Any) -> Any:
            return wrapper(self, partial(original, self), *args, **kwargs)

        method.__name__ = name
        setattr(cls, name, method)

    def decorate(wrapper: Method) -> None:
        for name in names or [wrapper.__name__]:
            install(wrapper, name)

    return decorate


def keep(response: Any, resource: Any, *names: str) -> None:
    """Stores request parameters on a resource, where moto's serializer finds them by their API names."""
    for name in names:
        if (value := response._get_param(name)) is not None:
            setattr(resource, name, value)
