# A second directory with the same estate and address is told that another state holds the resource.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

variable "name" { type = string }

resource "aws_cloudwatch_log_group" "this" { name = var.name }
