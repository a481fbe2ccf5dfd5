variable "name" {
  type = string
}

resource "aws_s3_bucket" "this" {
  bucket = var.name
}

resource "aws_dynamodb_table" "this" {
  name         = var.name
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_db_subnet_group" "this" {
  name       = var.name
  subnet_ids = [for s in aws_subnet.this : s.id]
}

resource "aws_db_parameter_group" "this" {
  name   = var.name
  family = "postgres16"
}

resource "aws_rds_cluster_parameter_group" "this" {
  name   = var.name
  family = "aurora-postgresql16"
}

resource "aws_efs_file_system" "this" {
  creation_token = var.name
}

resource "aws_sqs_queue" "this" {
  name = var.name
}

resource "aws_sns_topic" "this" {
  name = var.name
}

resource "aws_cloudwatch_event_rule" "this" {
  name                = var.name
  schedule_expression = "rate(1 day)"
}

resource "aws_cloudwatch_log_group" "this" {
  name = var.name
}

resource "aws_kms_key" "this" {
  description = var.name
}

resource "aws_secretsmanager_secret" "this" {
  name = var.name
}

resource "aws_ssm_parameter" "this" {
  name  = "/${var.name}"
  type  = "String"
  value = "one"
}
