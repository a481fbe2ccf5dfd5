"""Adds DNSSEC signing to Route 53.

Source: botocore's model of route53.
"""

from hashlib import sha256
from typing import Any

from moto.core.exceptions import ServiceException
from moto.core.utils import utcnow
from moto.route53 import urls
from moto.route53.responses import Route53 as Response

from operations import Document, find, operation, route, stored

route(urls, Response)


def zone(response: Any, request: Document) -> Any:
    return find(response.backend.zones, request["HostedZoneId"].split("/")[-1], "NoSuchHostedZone")


def keys(response: Any, request: Document) -> dict[str, Document]:
    return stored(zone(response, request), "key_signing_keys")


def change() -> Document:
    return {"ChangeInfo": {"Id": "/change/C2682N5HXP0BZ4", "Status": "INSYNC", "SubmittedAt": utcnow()}}


@operation(Response)
def create_key_signing_key(self: Any, request: Document) -> Document:
    if request["Name"] in keys(self, request):
        raise ServiceException("KeySigningKeyAlreadyExists", f"{request['Name']} exists already.")
    digest = sha256(request["KeyManagementServiceArn"].encode()).hexdigest().upper()
    key = keys(self, request)[request["Name"]] = request | {
        "KmsArn": request["KeyManagementServiceArn"],
        "Flag": 257,
        "SigningAlgorithmMnemonic": "ECDSAP256SHA256",
        "SigningAlgorithmType": 13,
        "DigestAlgorithmMnemonic": "SHA-256",
        "DigestAlgorithmType": 2,
        "DigestValue": digest,
        "KeyTag": int(digest[:4], 16),
        "DSRecord": f"{int(digest[:4], 16)} 13 2 {digest}",
    }
    return change() | {"KeySigningKey": key}


@operation(Response)
def activate_key_signing_key(self: Any, request: Document) -> Document:
    find(keys(self, request), request["Name"], "NoSuchKeySigningKey")["Status"] = "ACTIVE"
    return change()


@operation(Response)
def deactivate_key_signing_key(self: Any, request: Document) -> Document:
    find(keys(self, request), request["Name"], "NoSuchKeySigningKey")["Status"] = "INACTIVE"
    return change()


@operation(Response)
def delete_key_signing_key(self: Any, request: Document) -> Document:
    if find(keys(self, request), request["Name"], "NoSuchKeySigningKey")["Status"] == "ACTIVE":
        raise ServiceException("InvalidKeySigningKeyStatus", "Deactivate the key first.")
    del keys(self, request)[request["Name"]]
    return change()


@operation(Response)
def enable_hosted_zone_dnssec(self: Any, request: Document) -> Document:
    if all(key["Status"] != "ACTIVE" for key in keys(self, request).values()):
        raise ServiceException("KeySigningKeyWithActiveStatusNotFound", "The zone has no active key-signing key.")
    zone(self, request).signature = "SIGNING"
    return change()


@operation(Response)
def disable_hosted_zone_dnssec(self: Any, request: Document) -> Document:
    zone(self, request).signature = "NOT_SIGNING"
    return change()


@operation(Response)
def get_dnssec(self: Any, request: Document) -> Document:
    status = {"ServeSignature": getattr(zone(self, request), "signature", "NOT_SIGNING")}
    return {"Status": status, "KeySigningKeys": list(keys(self, request).values())}
