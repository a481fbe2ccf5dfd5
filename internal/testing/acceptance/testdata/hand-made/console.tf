# The resources as a person has made them. code.tf describes the same ones, at the same addresses, and is only nearly right.

resource "aws_vpc" "main" {
  cidr_block = "10.31.0.0/16"
  tags       = { Name = "shop" }
}

resource "aws_subnet" "public" {
  vpc_id     = aws_vpc.main.id
  cidr_block = "10.31.0.0/20"
  tags       = { Name = "shop-subnet-public1" }
}

resource "aws_internet_gateway" "main" {
  vpc_id = aws_vpc.main.id
  tags   = { Name = "shop-igw" }
}

resource "aws_security_group" "web" {
  name        = "launch-wizard-1"
  description = "launch-wizard-1 created 2025-03-04"
  vpc_id      = aws_vpc.main.id
}

resource "aws_security_group_rule" "ssh" {
  security_group_id = aws_security_group.web.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 22
  to_port           = 22
  cidr_blocks       = ["192.0.2.0/24"]
}

resource "aws_ami" "old" {
  name             = "base-1"
  root_device_name = "/dev/sda1"
}

resource "aws_instance" "bastion" {
  ami           = aws_ami.old.id
  instance_type = "t3.micro"
  subnet_id     = aws_subnet.public.id
  tags          = { Name = "bastion" }
}

resource "aws_acm_certificate" "assets" {
  domain_name       = "assets.shop.example"
  validation_method = "DNS"
}

resource "aws_iam_role" "job" {
  name               = "job-p04hd8zt"
  path               = "/service-role/"
  assume_role_policy = jsonencode({ Statement = [{ Effect = "Allow", Principal = { Service = "events.amazonaws.com" }, Action = "sts:AssumeRole" }] })
}

resource "aws_iam_role_policy" "job" {
  name   = "PublishAccess"
  role   = aws_iam_role.job.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Sid = "VisualEditor0", Effect = "Allow", Action = ["sns:Publish"], Resource = "*" }] })
}

resource "aws_sns_topic" "jobs" {
  name = "jobs"
}

resource "aws_cloudwatch_event_rule" "nightly" {
  name                = "nightly"
  schedule_expression = "rate(1 day)"
  role_arn            = aws_iam_role.job.arn
}

resource "aws_cloudwatch_event_target" "nightly" {
  rule      = aws_cloudwatch_event_rule.nightly.name
  target_id = "Id5c1e0f6a"
  arn       = aws_sns_topic.jobs.arn
}

resource "aws_lambda_function" "report" {
  function_name = "DailyReport"
  role          = aws_iam_role.job.arn
  runtime       = "python3.12"
  handler       = "main.handle"
  filename      = "code.zip"
}

resource "aws_lambda_permission" "report" {
  statement_id  = "lambda-8d2f6c1a"
  function_name = aws_lambda_function.report.function_name
  action        = "lambda:InvokeFunction"
  principal     = "events.amazonaws.com"
}
