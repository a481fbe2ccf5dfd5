# Importing another estate's role fails with a message that names previous_estates. That argument allows the import.

provider "aws" {
  estate            = "iam"
  s3_use_path_style = true
}

resource "aws_iam_role" "r" {
  name               = "app"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = { Service = "ec2.amazonaws.com" }, Action = "sts:AssumeRole" }] })
}

import {
  to       = aws_iam_role.r
  identity = { name = "app" }
}
