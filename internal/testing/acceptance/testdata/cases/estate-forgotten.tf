# A run without TOFU_ESTATE neither removes ownership tags nor deletes another state's VPC without a warning.

provider "aws" {}

resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
