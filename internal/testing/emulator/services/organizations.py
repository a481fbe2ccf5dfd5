"""Corrections to Organizations.

Sources: botocore's model of organizations, and "AWS services that you can use with AWS Organizations" in the User Guide.
"""

from typing import Any

from moto.organizations.models import FakeDelegatedAdministrator, FakePolicy, FakeServiceAccess

from patching import Method, wrap

DELEGATING = """
    account auditmanager backup cloudtrail compute-optimizer config cost-optimization-hub.bcm detective devops-guru fms health iam
    inspector2 ipam license-manager member.org.stacksets.cloudformation reporting.trustedadvisor resource-explorer-2 securityhub
    securitylake sso storage-lens.s3
""".split()

FakeDelegatedAdministrator.SUPPORTED_SERVICES += [f"{service}.amazonaws.com" for service in DELEGATING]
FakeServiceAccess.TRUSTED_SERVICES += [f"{service}.amazonaws.com" for service in (*DELEGATING, "malware-protection.guardduty")]


@wrap(FakePolicy, "__init__")
def create(self: Any, original: Method, organization: Any, **request: Any) -> None:
    """Accepts backup policies, which differ from tag policies only in their type."""
    if request.get("Type") != "BACKUP_POLICY":
        return original(organization, **request)
    original(organization, **request | {"Type": "TAG_POLICY"})
    self.type, self._arn_format = "BACKUP_POLICY", self._arn_format.replace("tag_policy", "backup_policy")
