"""Makes users, groups, roles and policies, as the IAM console does."""

from typing import Any

import boto3
from console import Truth, allow, policy, trust

iam = boto3.client("iam")
truth = Truth()
MANAGED = "arn:aws:iam::aws:policy/"


def own_policy(name: str, *statements: dict[str, Any]) -> str:
    return iam.create_policy(PolicyName=name, PolicyDocument=policy(*statements))["Policy"]["Arn"]


def attach_to_group(address: str, group: str, policy_arn: str) -> None:
    iam.attach_group_policy(GroupName=group, PolicyArn=policy_arn)
    truth.exists("aws_iam_group_policy_attachment." + address, f"{group}/{policy_arn}")


def attach_to_role(address: str, role: str, policy_arn: str) -> None:
    iam.attach_role_policy(RoleName=role, PolicyArn=policy_arn)
    truth.exists("aws_iam_role_policy_attachment." + address, f"{role}/{policy_arn}")


def server_role(name: str) -> str:
    """The console gives a role for EC2 an instance profile of the same name."""
    description = "Allows EC2 instances to call AWS services on your behalf."
    role = iam.create_role(RoleName=name, Description=description, AssumeRolePolicyDocument=trust("ec2"))["Role"]["Arn"]
    iam.create_instance_profile(InstanceProfileName=name)
    iam.add_role_to_instance_profile(InstanceProfileName=name, RoleName=name)
    return role


iam.create_account_alias(AccountAlias="example-works")
iam.update_account_password_policy(MinimumPasswordLength=12, RequireNumbers=True, RequireSymbols=True, AllowUsersToChangePassword=True)
truth.exists("aws_iam_account_alias.this", "example-works")
truth.exists("aws_iam_account_password_policy.this", "iam-account-password-policy")

for address, group in (('this["Admins"]', "Admins"), ('this["Developers"]', "Developers"), ("billing", "Billing")):
    iam.create_group(GroupName=group)
    truth.exists("aws_iam_group." + address, group)
for user, groups in (("developer-1", ["Developers"]), ("developer-2", ["Developers"]), ("operator-1", ["Admins", "Developers"])):
    iam.create_user(UserName=user)
    for group in groups:
        iam.add_user_to_group(UserName=user, GroupName=group)
    truth.exists(f'aws_iam_user.this["{user}"]', user)
    truth.exists(f'aws_iam_user_group_membership.this["{user}"]', *("/".join([user, *order]) for order in (groups, groups[::-1])))
truth.new('aws_iam_user.this["developer-3"]', 'aws_iam_user_group_membership.this["developer-3"]', "aws_iam_role.break_glass")
attach_to_group("admins", "Admins", MANAGED + "AdministratorAccess")
attach_to_group("developers", "Developers", MANAGED + "PowerUserAccess")
attach_to_group("billing", "Billing", MANAGED + "job-function/Billing")

require_mfa = own_policy(
    "Force_MFA",
    {
        "Sid": "DenyAllExceptListedIfNoMFA",
        "Effect": "Deny",
        "NotAction": ["iam:CreateVirtualMFADevice", "iam:EnableMFADevice", "iam:ListMFADevices", "iam:ChangePassword", "sts:GetSessionToken"],
        "Resource": "*",
        "Condition": {"BoolIfExists": {"aws:MultiFactorAuthPresent": "false"}},
    },
)
truth.exists("aws_iam_policy.require_mfa", require_mfa)
for group in ("Admins", "Developers"):
    attach_to_group(f'require_mfa["{group}"]', group, require_mfa)

app = server_role("AppServerRole")
truth.exists("aws_iam_role.app", "AppServerRole")
truth.exists("aws_iam_instance_profile.app", "AppServerRole")
attach_to_role('app["AmazonSSMManagedInstanceCore"]', "AppServerRole", MANAGED + "AmazonSSMManagedInstanceCore")
truth.new('aws_iam_role_policy_attachment.app["CloudWatchAgentServerPolicy"]')
iam.put_group_policy(GroupName="Developers", PolicyName="AllowPassRole", PolicyDocument=policy(allow("iam:PassRole", app, Sid="VisualEditor0")))
truth.exists("aws_iam_group_policy.pass_role", "Developers:AllowPassRole")

BACKUPS = "arn:aws:s3:::example-works-backups"
iam.create_user(UserName="nas-backup")
access_key = iam.create_access_key(UserName="nas-backup")["AccessKey"]["AccessKeyId"]
iam.tag_user(UserName="nas-backup", Tags=[{"Key": access_key, "Value": "Office NAS"}])
iam.put_user_policy(
    UserName="nas-backup",
    PolicyName="S3BackupAccess",
    PolicyDocument=policy(allow(["s3:PutObject", "s3:GetObject", "s3:ListBucket"], [BACKUPS, BACKUPS + "/*"], Sid="VisualEditor0")),
)
truth.exists("aws_iam_user.backup", "nas-backup")
truth.exists("aws_iam_user_policy.backup", "nas-backup:S3BackupAccess")

GITHUB = "token.actions.githubusercontent.com"
provider = iam.create_open_id_connect_provider(Url="https://" + GITHUB, ClientIDList=["sts.amazonaws.com"], ThumbprintList=["f" * 40])
federation = {
    "Effect": "Allow",
    "Principal": {"Federated": provider["OpenIDConnectProviderArn"]},
    "Action": "sts:AssumeRoleWithWebIdentity",
    "Condition": {"StringEquals": {GITHUB + ":aud": ["sts.amazonaws.com"]}, "StringLike": {GITHUB + ":sub": ["repo:example-works/*"]}},
}
iam.create_role(RoleName="GitHubActionsDeployRole", AssumeRolePolicyDocument=policy(federation))
deploy = own_policy("DeployPolicy", allow(["ecs:UpdateService", "ecr:PutImage", "ecr:GetAuthorizationToken"], "*", Sid="VisualEditor0"))
truth.exists("aws_iam_openid_connect_provider.github", provider["OpenIDConnectProviderArn"])
truth.exists("aws_iam_role.deploy", "GitHubActionsDeployRole")
truth.exists("aws_iam_policy.deploy", deploy)
attach_to_role("deploy", "GitHubActionsDeployRole", deploy)

for role, account, external_id in (("ExternalAudit", "111122223333", "example-works-audit"), ("MonitoringVendor", "444455556666", "7c1e")):
    statement = {
        "Effect": "Allow",
        "Principal": {"AWS": f"arn:aws:iam::{account}:root"},
        "Action": "sts:AssumeRole",
        "Condition": {"StringEquals": {"sts:ExternalId": external_id}},
    }
    iam.create_role(RoleName=role, AssumeRolePolicyDocument=policy(statement))
truth.exists("aws_iam_role.audit", "ExternalAudit")
attach_to_role("audit", "ExternalAudit", MANAGED + "SecurityAudit")

# Resources that the configuration does not describe, besides the role MonitoringVendor.
iam.attach_role_policy(RoleName="MonitoringVendor", PolicyArn=MANAGED + "SecurityAudit")
server_role("BastionRole")
iam.create_user(UserName="ses-smtp-user.20240611-101502")
iam.create_group(GroupName="Contractors")
own_policy("DeployPolicy-old", allow("ecs:*", "*", Sid="VisualEditor0"))
truth.write()
