terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}
provider "aws" {
  region            = "us-east-1"
  s3_use_path_style = true
  default_tags {
    tags = { Service = "tickets" }
  }
}

data "aws_iam_policy_document" "lambda" {
  statement {
    actions = ["sts:AssumeRole"]
    principals {
      type        = "Service"
      identifiers = ["lambda.amazonaws.com"]
    }
  }
}

resource "aws_kms_key" "data" {
  description         = "Key for the tickets service"
  enable_key_rotation = true
}
resource "aws_kms_alias" "data" {
  name          = "alias/tickets"
  target_key_id = aws_kms_key.data.key_id
}
resource "aws_dynamodb_table" "tickets" {
  name         = "tickets-TicketsTable-1KD8W3ZP6RQ2M"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "pk"
  range_key    = "sk"
  attribute {
    name = "pk"
    type = "S"
  }
  attribute {
    name = "sk"
    type = "S"
  }
}
resource "aws_s3_bucket" "exports" { bucket = "tickets-exportsbucket-x9f2lq7c4hvd" }
resource "aws_s3_bucket_public_access_block" "exports" {
  bucket                  = aws_s3_bucket.exports.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}
resource "aws_ssm_parameter" "table" {
  name  = "/tickets/table-name"
  type  = "String"
  value = aws_dynamodb_table.tickets.name
}

resource "aws_sns_topic" "events" { name = "tickets-EventsTopic-b7GmK2xT9wLs" }
resource "aws_sqs_queue" "failed" {
  name_prefix               = "tickets-failed-"
  message_retention_seconds = 1209600
}
resource "aws_sqs_queue" "work" {
  name                       = "tickets-WorkQueue-Jp4sN8eYv1Ca"
  visibility_timeout_seconds = 180
  redrive_policy             = jsonencode({ deadLetterTargetArn = aws_sqs_queue.failed.arn, maxReceiveCount = 3 })
}
resource "aws_sqs_queue_policy" "work" {
  queue_url = aws_sqs_queue.work.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "sns.amazonaws.com" }
      Action    = "sqs:SendMessage"
      Resource  = aws_sqs_queue.work.arn
      Condition = { ArnEquals = { "aws:SourceArn" = aws_sns_topic.events.arn } }
    }]
  })
}
resource "aws_sns_topic_subscription" "work" {
  topic_arn            = aws_sns_topic.events.arn
  protocol             = "sqs"
  endpoint             = aws_sqs_queue.work.arn
  raw_message_delivery = true
}

locals {
  functions = {
    notify = { name = "tickets-NotifyFunction-Hs3Vd9QeL0tB", timeout = 30 }
    export = { name = "tickets-ExportFunction-m2RaZ6wKp8Ux", timeout = 300 }
  }
}
resource "aws_iam_role" "function" {
  for_each           = local.functions
  name               = "tickets-${each.key}"
  assume_role_policy = data.aws_iam_policy_document.lambda.json
}
resource "aws_iam_role_policy_attachment" "logs" {
  for_each   = aws_iam_role.function
  role       = each.value.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"
}
resource "aws_iam_role_policy" "table" {
  for_each = aws_iam_role.function
  name     = "table"
  role     = each.value.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = ["dynamodb:GetItem", "dynamodb:Query", "dynamodb:Scan"], Resource = aws_dynamodb_table.tickets.arn }]
  })
}
resource "aws_lambda_function" "this" {
  for_each      = local.functions
  function_name = each.value.name
  role          = aws_iam_role.function[each.key].arn
  runtime       = "python3.12"
  handler       = "index.handler"
  filename      = "fn.zip"
  timeout       = each.value.timeout
  environment { variables = { TABLE_NAME = aws_dynamodb_table.tickets.name } }
}
resource "aws_cloudwatch_log_group" "function" {
  for_each          = local.functions
  name              = "/aws/lambda/${each.value.name}"
  retention_in_days = 30
}
resource "aws_lambda_event_source_mapping" "work" {
  event_source_arn = aws_sqs_queue.work.arn
  function_name    = aws_lambda_function.this["notify"].function_name
  batch_size       = 5
}
resource "aws_cloudwatch_event_rule" "export" {
  name                = "tickets-daily-export"
  schedule_expression = "cron(30 3 * * ? *)"
}
resource "aws_cloudwatch_event_target" "export" {
  rule = aws_cloudwatch_event_rule.export.name
  arn  = aws_lambda_function.this["export"].arn
}
resource "aws_lambda_permission" "export" {
  action        = "lambda:InvokeFunction"
  function_name = aws_lambda_function.this["export"].function_name
  principal     = "events.amazonaws.com"
  source_arn    = aws_cloudwatch_event_rule.export.arn
}
resource "aws_sns_topic" "alarms" { name = "tickets-alarms" }
resource "aws_cloudwatch_metric_alarm" "failed" {
  alarm_name          = "tickets-failed-messages"
  namespace           = "AWS/SQS"
  metric_name         = "ApproximateNumberOfMessagesVisible"
  dimensions          = { QueueName = aws_sqs_queue.failed.name }
  statistic           = "Maximum"
  period              = 300
  evaluation_periods  = 1
  threshold           = 0
  comparison_operator = "GreaterThanThreshold"
  alarm_actions       = [aws_sns_topic.alarms.arn]
}
