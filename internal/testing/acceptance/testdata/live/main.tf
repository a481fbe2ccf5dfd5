# Twenty taggable types. All are free while unused, except the secret and the Elastic IP: under one cent an hour.
variable "name" {}
variable "account" {}

provider "aws" {
  allowed_account_ids = [var.account]
  s3_use_path_style   = true
}

resource "aws_vpc" "test" {
  cidr_block = "10.99.0.0/16"
}

resource "aws_subnet" "test" {
  vpc_id     = aws_vpc.test.id
  cidr_block = "10.99.1.0/24"
}

resource "aws_internet_gateway" "test" {
  vpc_id = aws_vpc.test.id
}

resource "aws_route_table" "test" {
  vpc_id = aws_vpc.test.id
}

resource "aws_network_acl" "test" {
  vpc_id = aws_vpc.test.id
}

resource "aws_security_group" "test" {
  name_prefix = var.name
  vpc_id      = aws_vpc.test.id
}

resource "aws_eip" "test" {
  domain = "vpc"
}

resource "aws_launch_template" "test" {
  name          = var.name
  instance_type = "t3.micro"
}

resource "aws_iam_role" "test" {
  name = var.name
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_policy" "test" {
  name = var.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Deny", Action = "*", Resource = "*" }]
  })
}

resource "aws_iam_user" "test" {
  name = var.name
}

resource "aws_s3_bucket" "test" {
  bucket = "${var.name}-${var.account}"
}

resource "aws_sqs_queue" "test" {
  name = var.name
}

resource "aws_sns_topic" "test" {
  name = var.name
}

resource "aws_dynamodb_table" "test" {
  name         = var.name
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_cloudwatch_log_group" "test" {
  name = var.name
}

resource "aws_cloudwatch_event_rule" "test" {
  name          = var.name
  event_pattern = jsonencode({ source = [var.name] })
}

resource "aws_ssm_parameter" "test" {
  name  = "/${var.name}/test"
  type  = "String"
  value = "test"
}

resource "aws_secretsmanager_secret" "test" {
  name                    = var.name
  recovery_window_in_days = 0
}

resource "aws_ecr_repository" "test" {
  name = var.name
}
