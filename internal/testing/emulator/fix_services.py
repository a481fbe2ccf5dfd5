"""Loads services/NAME.py with the first request to moto's backend of that name. Importing them all would slow every start."""

import importlib
from pathlib import Path
from typing import Any

from moto.moto_server.werkzeug_app import DomainDispatcherApplication

from patching import Method, wrap

CORRECTED = {path.stem for path in Path(__file__).with_name("services").glob("*.py")}


@wrap(DomainDispatcherApplication)
def get_backend_for_host(self: Any, original: Method, host: str | None) -> Any:
    backend = original(host)
    if backend in CORRECTED:
        importlib.import_module(f"services.{backend}")
    return backend
