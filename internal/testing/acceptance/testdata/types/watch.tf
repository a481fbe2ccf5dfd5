resource "aws_cloudwatch_log_group" "this" {
  name = "types"
}

resource "aws_cloudwatch_metric_alarm" "this" {
  alarm_name          = "types"
  comparison_operator = "GreaterThanThreshold"
  evaluation_periods  = 1
  metric_name         = "Errors"
  namespace           = "AWS/Lambda"
  period              = 60
  statistic           = "Sum"
  threshold           = 1
}

resource "aws_cloudwatch_composite_alarm" "this" {
  alarm_name = "types-composite"
  alarm_rule = "ALARM(${aws_cloudwatch_metric_alarm.this.alarm_name})"
}

resource "aws_cloudwatch_contributor_insight_rule" "this" {
  rule_name       = "types"
  rule_definition = jsonencode({ Schema = { Name = "CloudWatchLogRule", Version = 1 }, LogGroupNames = ["types"], LogFormat = "JSON", Contribution = { Keys = ["$.ip"] }, AggregateOn = "Count" })
}

resource "aws_cloudwatch_log_destination" "this" {
  name       = "types"
  role_arn   = aws_iam_role.this.arn
  target_arn = aws_kinesis_stream.this.arn
}

resource "aws_cloudwatch_log_delivery_destination" "this" {
  name = "types"

  delivery_destination_configuration {
    destination_resource_arn = aws_cloudwatch_log_group.this.arn
  }
}

resource "aws_cloudtrail" "this" {
  name           = "types"
  s3_bucket_name = aws_s3_bucket.this.bucket
}

resource "aws_config_configuration_recorder" "this" {
  name     = "types"
  role_arn = aws_iam_role.this.arn
}

resource "aws_config_config_rule" "this" {
  name = "types"

  source {
    owner             = "AWS"
    source_identifier = "S3_BUCKET_VERSIONING_ENABLED"
  }

  depends_on = [aws_config_configuration_recorder.this]
}

resource "aws_config_configuration_aggregator" "this" {
  name = "types"

  account_aggregation_source {
    account_ids = ["111122223333"]
    regions     = ["eu-west-1"]
  }
}

resource "aws_config_aggregate_authorization" "this" {
  account_id = "111122223333"
  region     = "eu-west-1"
}

resource "aws_guardduty_detector" "this" {}

resource "aws_guardduty_filter" "this" {
  name        = "types"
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

resource "aws_inspector2_filter" "this" {
  name   = "types"
  action = "NONE"

  filter_criteria {
    aws_account_id {
      comparison = "EQUALS"
      value      = "111122223333"
    }
  }
}

resource "aws_shield_protection" "this" {
  name         = "types"
  resource_arn = aws_lb.this.arn
}

resource "aws_ssm_parameter" "this" {
  name  = "types"
  type  = "String"
  value = "types"
}

resource "aws_ssm_parameter" "path" {
  name  = "/types/of/aws"
  type  = "String"
  value = "types"
}

resource "aws_ssm_document" "this" {
  name          = "types"
  document_type = "Command"
  content = jsonencode({
    schemaVersion = "2.2"
    description   = "types"
    mainSteps     = [{ action = "aws:runShellScript", name = "types", inputs = { runCommand = ["true"] } }]
  })
}

resource "aws_ssm_maintenance_window" "this" {
  name     = "types"
  schedule = "cron(0 16 ? * TUE *)"
  duration = 3
  cutoff   = 1
}

resource "aws_ssm_patch_baseline" "this" {
  name             = "types"
  approved_patches = ["KB123456"]
}

resource "aws_ssm_association" "this" {
  name = aws_ssm_document.this.name

  targets {
    key    = "InstanceIds"
    values = ["*"]
  }
}

resource "aws_xray_group" "this" {
  group_name        = "types"
  filter_expression = "responsetime > 5"
}

resource "aws_prometheus_workspace" "this" {
  alias = "types"
}

resource "aws_budgets_budget" "this" {
  name         = "types"
  budget_type  = "COST"
  limit_amount = "1"
  limit_unit   = "USD"
  time_unit    = "MONTHLY"
}

resource "aws_resourcegroups_group" "this" {
  name = "types"

  resource_query {
    query = jsonencode({ ResourceTypeFilters = ["AWS::EC2::Instance"], TagFilters = [{ Key = "Stage", Values = ["Test"] }] })
  }
}

resource "aws_fis_experiment_template" "this" {
  description = "types"
  role_arn    = aws_iam_role.this.arn

  action {
    name      = "wait"
    action_id = "aws:fis:wait"

    parameter {
      key   = "duration"
      value = "PT1M"
    }
  }

  stop_condition {
    source = "none"
  }
}
