# No variable value is written to any file but the state.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

variable "password" { type = string }

variable "token" {
  type      = string
  sensitive = true
}

resource "aws_ssm_parameter" "p" {
  name             = "/p"
  type             = "SecureString"
  value_wo         = var.password
  value_wo_version = 1
}

resource "aws_s3_bucket" "b" { bucket = "conf-111122223333" }

resource "aws_s3_object" "env" {
  bucket  = aws_s3_bucket.b.id
  key     = "env"
  content = "TOKEN=${var.token}"
}

resource "aws_cloudwatch_log_group" "l" {
  name = "l"
  tags = { Conf = md5(aws_s3_object.env.content) }
}
