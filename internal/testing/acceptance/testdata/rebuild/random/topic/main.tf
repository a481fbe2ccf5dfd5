# Published modules use parts of the provider's schema other than resources: provider_meta and functions.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }

  provider_meta "aws" {
    user_agent = ["topic"]
  }
}

variable "prefix" {
  type = string
}

resource "random_id" "suffix" {
  byte_length = 2
}

resource "aws_sns_topic" "this" {
  name = "${var.prefix}-${random_id.suffix.hex}"
}

output "name" {
  value = provider::aws::arn_parse(aws_sns_topic.this.arn).resource
}
