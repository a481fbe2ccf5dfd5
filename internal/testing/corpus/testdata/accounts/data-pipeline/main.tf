terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}
provider "aws" {
  region            = "us-east-1"
  s3_use_path_style = true
}

data "aws_caller_identity" "current" {}
locals {
  account = data.aws_caller_identity.current.account_id
  tags    = { Team = "analytics" }
}
data "aws_iam_policy_document" "trust" {
  for_each = toset(["firehose", "glue", "lambda", "states", "scheduler"])
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "Service"
      identifiers = ["${each.key}.amazonaws.com"]
    }
  }
}

resource "aws_kms_key" "lake" {
  description         = "Encrypts the data lake"
  enable_key_rotation = true
  tags                = local.tags
}
resource "aws_kms_alias" "lake" {
  name          = "alias/clickstream"
  target_key_id = aws_kms_key.lake.key_id
}
resource "aws_s3_bucket" "lake" {
  for_each = toset(["raw", "curated"])
  bucket   = "clickstream-${each.key}-${local.account}"
  tags     = local.tags
}
resource "aws_s3_bucket_server_side_encryption_configuration" "lake" {
  for_each = aws_s3_bucket.lake
  bucket   = each.value.id
  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm     = "aws:kms"
      kms_master_key_id = aws_kms_key.lake.arn
    }
  }
}
resource "aws_s3_bucket_lifecycle_configuration" "raw" {
  bucket = aws_s3_bucket.lake["raw"].id
  rule {
    id     = "expire"
    status = "Enabled"
    filter {}
    expiration { days = 180 }
  }
}

resource "aws_kinesis_stream" "events" {
  name             = "clickstream-events"
  retention_period = 48
  stream_mode_details { stream_mode = "ON_DEMAND" }
  tags = local.tags
}
resource "aws_iam_role" "firehose" {
  name               = "KinesisFirehoseServiceRole-KDS-S3-q7Lx2-us-east-1-1741180455210"
  path               = "/service-role/"
  assume_role_policy = data.aws_iam_policy_document.trust["firehose"].json
}
resource "aws_cloudwatch_log_group" "firehose" { name = "/aws/kinesisfirehose/KDS-S3-q7Lx2" }
resource "aws_kinesis_firehose_delivery_stream" "raw" {
  name        = "KDS-S3-q7Lx2"
  destination = "extended_s3"
  kinesis_source_configuration {
    kinesis_stream_arn = aws_kinesis_stream.events.arn
    role_arn           = aws_iam_role.firehose.arn
  }
  extended_s3_configuration {
    bucket_arn         = aws_s3_bucket.lake["raw"].arn
    role_arn           = aws_iam_role.firehose.arn
    prefix             = "events/"
    compression_format = "GZIP"
  }
  tags = local.tags
}

resource "aws_iam_role" "validate" {
  name               = "clickstream-validate"
  assume_role_policy = data.aws_iam_policy_document.trust["lambda"].json
}
resource "aws_sqs_queue" "rejected" {
  name                      = "clickstream-validate-dlq"
  message_retention_seconds = 1209600
}
resource "aws_lambda_function" "validate" {
  function_name = "clickstream-validate"
  role          = aws_iam_role.validate.arn
  runtime       = "python3.12"
  handler       = "lambda_function.lambda_handler"
  filename      = "fn.zip"
  timeout       = 60
  dead_letter_config { target_arn = aws_sqs_queue.rejected.arn }
  tags = local.tags
}
resource "aws_lambda_permission" "raw" {
  statement_id  = "AllowS3Invoke"
  action        = "lambda:InvokeFunction"
  function_name = aws_lambda_function.validate.function_name
  principal     = "s3.amazonaws.com"
  source_arn    = aws_s3_bucket.lake["raw"].arn
}
resource "aws_s3_bucket_notification" "raw" {
  bucket = aws_s3_bucket.lake["raw"].id
  lambda_function {
    lambda_function_arn = aws_lambda_function.validate.arn
    events              = ["s3:ObjectCreated:*"]
    filter_prefix       = "events/"
  }
}

resource "aws_iam_role" "glue" {
  name               = "AWSGlueServiceRole-clickstream"
  assume_role_policy = data.aws_iam_policy_document.trust["glue"].json
}
resource "aws_iam_role_policy_attachment" "glue" {
  role       = aws_iam_role.glue.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSGlueServiceRole"
}
resource "aws_iam_policy" "glue_lake" {
  name = "clickstream-glue-s3"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = ["s3:GetObject", "s3:PutObject"], Resource = [for b in aws_s3_bucket.lake : "${b.arn}/*"] }]
  })
}
resource "aws_iam_role_policy_attachment" "glue_lake" {
  role       = aws_iam_role.glue.name
  policy_arn = aws_iam_policy.glue_lake.arn
}
resource "aws_glue_catalog_database" "lake" { name = "clickstream" }
resource "aws_glue_crawler" "raw" {
  name          = "clickstream-raw-crawler"
  database_name = aws_glue_catalog_database.lake.name
  role          = aws_iam_role.glue.arn
  s3_target { path = "s3://${aws_s3_bucket.lake["raw"].bucket}/events/" }
}
resource "aws_glue_job" "sessionize" {
  name              = "sessionize-events"
  role_arn          = aws_iam_role.glue.arn
  glue_version      = "4.0"
  worker_type       = "G.1X"
  number_of_workers = 10
  command { script_location = "s3://aws-glue-assets-${local.account}-us-east-1/scripts/Sessionize events.py" }
}

resource "aws_iam_role" "workflow" {
  name               = "StepFunctions-clickstream-nightly-role-h3v8c1m2p"
  path               = "/service-role/"
  assume_role_policy = data.aws_iam_policy_document.trust["states"].json
}
resource "aws_sfn_state_machine" "nightly" {
  name     = "clickstream-nightly"
  role_arn = aws_iam_role.workflow.arn
  definition = jsonencode({
    StartAt = "Sessionize"
    States = { Sessionize = {
      Type       = "Task"
      Resource   = "arn:aws:states:::glue:startJobRun.sync"
      Parameters = { JobName = aws_glue_job.sessionize.name }
      End        = true
    } }
  })
  tags = local.tags
}
resource "aws_iam_role" "scheduler" {
  name_prefix        = "clickstream-scheduler-"
  assume_role_policy = data.aws_iam_policy_document.trust["scheduler"].json
}
resource "aws_scheduler_schedule" "nightly" {
  name                = "clickstream-nightly"
  schedule_expression = "cron(0 2 * * ? *)"
  flexible_time_window { mode = "OFF" }
  target {
    arn      = aws_sfn_state_machine.nightly.arn
    role_arn = aws_iam_role.scheduler.arn
  }
}

resource "aws_sns_topic" "alerts" { name = "data-alerts" }
resource "aws_cloudwatch_event_rule" "job_failed" {
  name          = "glue-job-failed"
  event_pattern = jsonencode({ source = ["aws.glue"], detail-type = ["Glue Job State Change"], detail = { state = ["FAILED", "TIMEOUT"] } })
}
resource "aws_cloudwatch_event_target" "job_failed" {
  rule = aws_cloudwatch_event_rule.job_failed.name
  arn  = aws_sns_topic.alerts.arn
}
resource "aws_cloudwatch_metric_alarm" "rejected" {
  alarm_name          = "clickstream-rejected-events"
  namespace           = "AWS/SQS"
  metric_name         = "ApproximateNumberOfMessagesVisible"
  dimensions          = { QueueName = aws_sqs_queue.rejected.name }
  statistic           = "Maximum"
  period              = 300
  evaluation_periods  = 1
  threshold           = 0
  comparison_operator = "GreaterThanThreshold"
  alarm_actions       = [aws_sns_topic.alerts.arn]
}
