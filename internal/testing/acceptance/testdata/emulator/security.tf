resource "aws_wafv2_ip_set" "this" {
  name               = "office"
  scope              = "REGIONAL"
  ip_address_version = "IPV4"
  addresses          = ["192.0.2.0/24"]
}

resource "aws_wafv2_regex_pattern_set" "this" {
  name  = "paths"
  scope = "CLOUDFRONT"
  regular_expression {
    regex_string = "^/admin"
  }
  lifecycle {
    postcondition {
      condition     = strcontains(self.arn, ":global/regexpatternset/")
      error_message = "The ARN lacks the scope."
    }
  }
}

resource "aws_wafv2_rule_group" "this" {
  name     = "rules"
  scope    = "REGIONAL"
  capacity = 10
  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "rules"
    sampled_requests_enabled   = false
  }
}

resource "aws_wafv2_web_acl" "this" {
  name  = "edge"
  scope = "CLOUDFRONT"
  default_action {
    allow {}
  }
  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "edge"
    sampled_requests_enabled   = false
  }
}

resource "aws_wafv2_web_acl_logging_configuration" "this" {
  resource_arn            = aws_wafv2_web_acl.this.arn
  log_destination_configs = ["arn:aws:s3:::aws-waf-logs-edge"]
}

resource "aws_guardduty_detector" "this" {}

resource "aws_guardduty_filter" "this" {
  name        = "low"
  detector_id = aws_guardduty_detector.this.id
  action      = "ARCHIVE"
  rank        = 1
  finding_criteria {
    criterion {
      field  = "region"
      equals = ["eu-west-1"]
    }
  }
}

resource "aws_shield_protection" "this" {
  name         = "zone"
  resource_arn = "arn:aws:route53:::hostedzone/Z0123456789"
}

resource "aws_s3_bucket" "trail" {
  bucket_prefix = "trail"
}

resource "aws_cloudtrail" "this" {
  name           = "audit"
  s3_bucket_name = aws_s3_bucket.trail.id
}
