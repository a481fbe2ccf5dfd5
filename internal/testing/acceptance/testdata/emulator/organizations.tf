resource "aws_organizations_organization" "this" {
  aws_service_access_principals = ["backup.amazonaws.com", "guardduty.amazonaws.com", "iam.amazonaws.com", "ram.amazonaws.com"]
  enabled_policy_types          = ["BACKUP_POLICY", "S3_POLICY", "SERVICE_CONTROL_POLICY"]
}

resource "aws_organizations_organizational_unit" "this" {
  name      = "workloads"
  parent_id = aws_organizations_organization.this.roots[0].id
}

resource "aws_organizations_account" "this" {
  name      = "security"
  email     = "security@example.com"
  parent_id = aws_organizations_organizational_unit.this.id
}

resource "aws_organizations_delegated_administrator" "this" {
  account_id        = aws_organizations_account.this.id
  service_principal = "backup.amazonaws.com"
}

resource "aws_organizations_policy" "this" {
  name       = "backups"
  type       = "BACKUP_POLICY"
  content    = jsonencode({ plans = {} })
  depends_on = [aws_organizations_organization.this]
}

# AWS lists its own policy of this type too.
resource "aws_organizations_policy" "control" {
  name       = "guardrails"
  content    = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Deny", Action = "ec2:*", Resource = "*" }] })
  depends_on = [aws_organizations_organization.this]
}

resource "aws_organizations_policy_attachment" "this" {
  policy_id = aws_organizations_policy.this.id
  target_id = aws_organizations_organizational_unit.this.id
}

resource "aws_ram_sharing_with_organization" "this" {
  depends_on = [aws_organizations_organization.this]
}

resource "aws_ram_resource_share" "this" {
  name                      = "network"
  allow_external_principals = true
}

resource "aws_ram_principal_association" "this" {
  resource_share_arn = aws_ram_resource_share.this.arn
  principal          = aws_organizations_organizational_unit.this.arn
}

resource "aws_ram_resource_association" "this" {
  resource_share_arn = aws_ram_resource_share.this.arn
  resource_arn       = "arn:aws:ec2:us-east-1:111122223333:transit-gateway/tgw-0123456789abcdef0"
}

resource "aws_budgets_budget" "this" {
  name         = "monthly"
  budget_type  = "COST"
  time_unit    = "MONTHLY"
  limit_amount = "100"
  limit_unit   = "USD"
  notification {
    comparison_operator        = "GREATER_THAN"
    notification_type          = "ACTUAL"
    threshold                  = 80
    threshold_type             = "PERCENTAGE"
    subscriber_email_addresses = ["finance@example.com"]
  }
}

resource "aws_iam_organizations_features" "this" {
  enabled_features = ["RootCredentialsManagement", "RootSessions"]
  depends_on       = [aws_organizations_organization.this]
}
