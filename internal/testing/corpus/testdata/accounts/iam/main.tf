terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}
provider "aws" {
  region            = "us-east-1"
  s3_use_path_style = true
}

locals {
  users = {
    "developer-1" = ["Developers"]
    "developer-2" = ["Developers"]
    "developer-3" = ["Developers"]
    "operator-1"  = ["Admins", "Developers"]
  }
  managed = "arn:aws:iam::aws:policy"
}

resource "aws_iam_account_alias" "this" { account_alias = "example-works" }
resource "aws_iam_account_password_policy" "this" {
  minimum_password_length        = 14
  require_numbers                = true
  require_symbols                = true
  allow_users_to_change_password = true
}

resource "aws_iam_group" "this" {
  for_each = toset(["Admins", "Developers"])
  name     = each.key
}
resource "aws_iam_group" "billing" { name = "billing" }
resource "aws_iam_user" "this" {
  for_each = local.users
  name     = each.key
  tags     = { Kind = "person" }
}
resource "aws_iam_user_group_membership" "this" {
  for_each = local.users
  user     = aws_iam_user.this[each.key].name
  groups   = [for name in each.value : aws_iam_group.this[name].name]
}
resource "aws_iam_group_policy_attachment" "admins" {
  group      = aws_iam_group.this["Admins"].name
  policy_arn = "${local.managed}/AdministratorAccess"
}
resource "aws_iam_group_policy_attachment" "developers" {
  group      = aws_iam_group.this["Developers"].name
  policy_arn = "${local.managed}/PowerUserAccess"
}
resource "aws_iam_group_policy_attachment" "billing" {
  group      = aws_iam_group.billing.name
  policy_arn = "${local.managed}/job-function/Billing"
}

data "aws_iam_policy_document" "require_mfa" {
  statement {
    effect      = "Deny"
    not_actions = ["iam:ChangePassword", "iam:EnableMFADevice", "iam:ListMFADevices", "sts:GetSessionToken"]
    resources   = ["*"]
    condition {
      test     = "BoolIfExists"
      variable = "aws:MultiFactorAuthPresent"
      values   = ["false"]
    }
  }
}
resource "aws_iam_policy" "require_mfa" {
  name        = "Force_MFA"
  description = "Denies everything without MFA"
  policy      = data.aws_iam_policy_document.require_mfa.json
}
resource "aws_iam_group_policy_attachment" "require_mfa" {
  for_each   = aws_iam_group.this
  group      = each.value.name
  policy_arn = aws_iam_policy.require_mfa.arn
}
resource "aws_iam_group_policy" "pass_role" {
  name  = "pass-app-role"
  group = aws_iam_group.this["Developers"].name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "iam:PassRole", Resource = aws_iam_role.app.arn }]
  })
}

resource "aws_iam_user" "backup" {
  name = "nas-backup"
  path = "/services/"
}
resource "aws_iam_user_policy" "backup" {
  user = aws_iam_user.backup.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      { Effect = "Allow", Action = ["s3:ListBucket"], Resource = "arn:aws:s3:::example-works-backups" },
      { Effect = "Allow", Action = ["s3:GetObject", "s3:PutObject"], Resource = "arn:aws:s3:::example-works-backups/*" },
    ]
  })
}

resource "aws_iam_openid_connect_provider" "github" {
  url            = "https://token.actions.githubusercontent.com"
  client_id_list = ["sts.amazonaws.com"]
}
data "aws_iam_policy_document" "github" {
  statement {
    actions = ["sts:AssumeRoleWithWebIdentity"]
    principals {
      type        = "Federated"
      identifiers = [aws_iam_openid_connect_provider.github.arn]
    }
    condition {
      test     = "StringLike"
      variable = "token.actions.githubusercontent.com:sub"
      values   = ["repo:example-works/*"]
    }
  }
}
resource "aws_iam_role" "deploy" {
  name               = "github-actions-deploy"
  assume_role_policy = data.aws_iam_policy_document.github.json
}
resource "aws_iam_policy" "deploy" {
  name = "DeployPolicy"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = ["ecr:GetAuthorizationToken", "ecr:PutImage", "ecs:UpdateService"], Resource = "*" }]
  })
}
resource "aws_iam_role_policy_attachment" "deploy" {
  role       = aws_iam_role.deploy.name
  policy_arn = aws_iam_policy.deploy.arn
}

resource "aws_iam_role" "app" {
  name = "AppServerRole"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}
resource "aws_iam_instance_profile" "app" {
  name = "AppServerProfile"
  role = aws_iam_role.app.name
}
resource "aws_iam_role_policy_attachment" "app" {
  for_each   = toset(["AmazonSSMManagedInstanceCore", "CloudWatchAgentServerPolicy"])
  role       = aws_iam_role.app.name
  policy_arn = "${local.managed}/${each.key}"
}

resource "aws_iam_role" "audit" {
  name                 = "ExternalAudit"
  max_session_duration = 7200
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = "arn:aws:iam::111122223333:root" }
      Condition = { StringEquals = { "sts:ExternalId" = "example-works-audit" } }
    }]
  })
}
resource "aws_iam_role_policy_attachment" "audit" {
  role       = aws_iam_role.audit.name
  policy_arn = "${local.managed}/SecurityAudit"
}
resource "aws_iam_role" "break_glass" {
  name = "BreakGlass"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = aws_iam_user.this["operator-1"].arn }
      Condition = { Bool = { "aws:MultiFactorAuthPresent" = "true" } }
    }]
  })
}
