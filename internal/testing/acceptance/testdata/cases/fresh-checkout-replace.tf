# A saved plan applied in a fresh checkout replaces the resources and does not adopt the old ones.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

variable "name" { type = string }

resource "aws_cloudwatch_log_group" "l" {
  name = var.name
  lifecycle { create_before_destroy = true }
}

resource "aws_vpc" "v" {
  cidr_block = "10.0.0.0/16"
  lifecycle { create_before_destroy = true }
}
