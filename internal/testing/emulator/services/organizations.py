"""Corrections to Organizations.

Sources: botocore's model of organizations, and "AWS services that you can use with AWS Organizations" in the User Guide.
"""

from typing import Any

from moto.core.utils import get_service_model
from moto.organizations.models import FakeDelegatedAdministrator, FakePolicy, FakeRoot, FakeServiceAccess

from patching import Method, wrap

DELEGATING = """
    account auditmanager backup cloudtrail compute-optimizer config cost-optimization-hub.bcm detective devops-guru fms health iam
    inspector2 ipam license-manager member.org.stacksets.cloudformation reporting.trustedadvisor resource-explorer-2 securityhub
    securitylake sso storage-lens.s3
""".split()
TRUSTED = ["billing-cost-management", "license-manager.member-account", "malware-protection.guardduty"]

FakeDelegatedAdministrator.SUPPORTED_SERVICES += [f"{service}.amazonaws.com" for service in DELEGATING]
FakeServiceAccess.TRUSTED_SERVICES += [f"{service}.amazonaws.com" for service in DELEGATING + TRUSTED]
FakePolicy.SUPPORTED_POLICY_TYPES = get_service_model("organizations").shape_for("PolicyType").enum
FakeRoot.SUPPORTED_POLICY_TYPES = FakePolicy.SUPPORTED_POLICY_TYPES


@wrap(FakePolicy, "__init__")
def create(self: Any, original: Method, organization: Any, **request: Any) -> None:
    """Accepts every type of policy. Those that moto lacks differ from tag policies only in their type and ARN."""
    try:
        original(organization, **request)
    except NotImplementedError:
        original(organization, **request | {"Type": "TAG_POLICY"})
        self.type, self._arn_format = request["Type"], self._arn_format.replace("tag_policy", request["Type"].lower())
