# An invalid TOFU_ESTATE is an error, and nothing is created.

provider "aws" { region = "eu-west-1" }

resource "aws_vpc" "a" { cidr_block = "10.9.0.0/16" }
