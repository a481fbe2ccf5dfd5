"""What the scripts of the accounts share: the ground truth, and the forms in which AWS's consoles write things.

The scripts imitate the consoles from a model's memory. Their ground truth is model-labelled.
"""

import io
import json
import zipfile
from pathlib import Path
from typing import Any

ACCOUNT = "123456789012"
REGION = "us-east-1"
SYMMETRIC_KEY = {"KeyUsage": "ENCRYPT_DECRYPT", "KeySpec": "SYMMETRIC_DEFAULT"}


class Truth:
    """The live resource of each AWS instance of a configuration."""

    def __init__(self) -> None:
        self.ids: dict[str, list[str] | None] = {}

    def exists(self, address: str, import_id: str, *other_ids: str) -> None:
        """Record an instance's resource. The other IDs are further spellings, or resources that are equally right."""
        self.ids[address] = [import_id, *other_ids]

    def new(self, *addresses: str) -> None:
        """Record instances for which the account has no resource."""
        self.ids.update(dict.fromkeys(addresses))

    def only_in_state(self, address: str) -> None:
        """Record an instance that is no resource in AWS, and so is not scored."""
        self.ids[address] = []

    def record(self, address: str, zone: str, name: str, kind: str, *other_names: str) -> None:
        """Record a DNS record, whose ID may spell the name with or without the final dot."""
        name = name.rstrip(".")
        self.exists(address, *(f"{zone}_{spelling}_{kind}" for spelling in (name, name + ".", *other_names)))

    def permission(self, address: str, function: str, statement: str) -> None:
        """Record a statement of a Lambda function's policy."""
        self.exists(address, f"{function}/{statement}", f"{arn('lambda', 'function:' + function)}/{statement}")

    def queue(self, address: str, url: str) -> None:
        """Record a queue. The emulator may put its own host into the URL."""
        self.exists(address, f"https://sqs.{REGION}.amazonaws.com/{ACCOUNT}/{url.rsplit('/', 1)[1]}", url)

    def on_default_bus(self, address: str, import_id: str) -> None:
        """Record an event rule or target, whose ID may leave out the default bus."""
        self.exists(address, import_id, "default/" + import_id)

    def write(self) -> None:
        Path("truth.json").write_text(json.dumps(self.ids, indent=1))


def arn(service: str, resource: str) -> str:
    return f"arn:aws:{service}:{REGION}:{ACCOUNT}:{resource}"


def policy(*statements: dict[str, Any]) -> str:
    return json.dumps({"Version": "2012-10-17", "Statement": statements})


def allow(action: str | list[str], resource: str | list[str], **more: Any) -> dict[str, Any]:
    return {"Effect": "Allow", "Action": action, "Resource": resource, **more}


def trust(service: str, **more: Any) -> str:
    """Return a policy that lets a service, such as "lambda", assume a role."""
    return policy({"Effect": "Allow", "Principal": {"Service": f"{service}.amazonaws.com"}, "Action": "sts:AssumeRole", **more})


def named(kind: str, name: str, **tags: str) -> list[dict[str, Any]]:
    """Return the TagSpecifications that give an EC2 resource a Name tag."""
    return [{"ResourceType": kind, "Tags": tag_list(Name=name, **tags)}]


def tag_list(**tags: str) -> list[dict[str, str]]:
    return [{"Key": key, "Value": value} for key, value in tags.items()]


def function_package() -> bytes:
    """Return the package of a Lambda function, and write it to fn.zip for the configuration."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("lambda_function.py", "def lambda_handler(e,c): return 1\n")
    Path("fn.zip").write_bytes(content.getvalue())
    return content.getvalue()
