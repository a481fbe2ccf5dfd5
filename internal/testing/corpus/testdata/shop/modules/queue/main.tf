terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 4.0" }
  }
}

variable "name" {}

resource "aws_sqs_queue" "this" {
  name_prefix = var.name
}
