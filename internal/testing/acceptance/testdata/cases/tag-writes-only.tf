# Recovery adopts all 13 resources with one tag write each, although an import cannot read several arguments.

provider "aws" {
  estate = "seeded"
  region = "eu-west-1"
}

resource "aws_vpc" "v" { cidr_block = "10.7.0.0/16" }

resource "aws_subnet" "s" {
  vpc_id     = aws_vpc.v.id
  cidr_block = "10.7.1.0/24"
}

resource "aws_security_group" "g" { vpc_id = aws_vpc.v.id }

resource "aws_instance" "w" {
  ami              = "ami-03cf127a"
  instance_type    = "t3.large"
  user_data_base64 = base64encode("#!/bin/sh")
}

resource "aws_acm_certificate" "c" {
  domain_name       = "a.example.com"
  validation_method = "DNS"
  validation_option {
    domain_name       = "a.example.com"
    validation_domain = "example.com"
  }
}

resource "aws_ecs_cluster" "c" { name = "c" }

resource "aws_ecs_task_definition" "t" {
  family                = "f"
  container_definitions = jsonencode([{ name = "a", image = "a:1", memory = 128 }])
}

resource "aws_ecs_service" "s" {
  name            = "s"
  cluster         = aws_ecs_cluster.c.name
  task_definition = aws_ecs_task_definition.t.arn
  network_configuration {
    subnets         = [aws_subnet.s.id]
    security_groups = [aws_security_group.g.id]
  }
}

resource "aws_iam_role" "r" {
  name               = "fn"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}

resource "aws_lambda_function" "f" {
  function_name = "f"
  role          = aws_iam_role.r.arn
  filename      = "f.zip"
  handler       = "i.h"
  runtime       = "python3.12"
}

resource "aws_s3_bucket" "b" { bucket = "seeded-files-111122223333" }

resource "aws_s3_object" "o" {
  bucket = aws_s3_bucket.b.id
  key    = "k"
  source = "i.py"
}

resource "aws_vpc_security_group_ingress_rule" "https" {
  security_group_id = aws_security_group.g.id
  cidr_ipv4         = "10.0.0.0/16"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
}
