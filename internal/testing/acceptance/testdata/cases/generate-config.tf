# `plan -generate-config-out` and `query` generate configuration, as they do with the bare provider.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

import {
  to = aws_cloudwatch_log_group.h
  id = "hand"
}
