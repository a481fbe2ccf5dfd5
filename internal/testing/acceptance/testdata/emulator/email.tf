resource "aws_ses_domain_identity" "this" {
  domain = "example.com"
}

resource "aws_ses_domain_dkim" "this" {
  domain = aws_ses_domain_identity.this.domain
}

resource "aws_ses_domain_mail_from" "this" {
  domain           = aws_ses_domain_identity.this.domain
  mail_from_domain = "mail.example.com"
}

resource "aws_ses_identity_notification_topic" "this" {
  identity                 = aws_ses_domain_identity.this.domain
  notification_type        = "Bounce"
  topic_arn                = "arn:aws:sns:us-east-1:111122223333:bounces"
  include_original_headers = true
}

resource "aws_ses_identity_policy" "this" {
  identity = aws_ses_domain_identity.this.arn
  name     = "senders"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = { AWS = "*" }, Action = "ses:SendEmail", Resource = aws_ses_domain_identity.this.arn }]
  })
}

resource "aws_ses_receipt_rule_set" "this" {
  rule_set_name = "inbound"
}

resource "aws_ses_receipt_rule" "this" {
  name          = "drop"
  rule_set_name = aws_ses_receipt_rule_set.this.rule_set_name
  stop_action {
    scope    = "RuleSet"
    position = 1
  }
}
