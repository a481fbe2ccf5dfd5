# Creating any of these would overwrite the live resource of the same name, so `test` is refused.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_s3_object" "page" {
  bucket  = "site-111122223333"
  key     = "index.html"
  content = "hello"
}

resource "aws_ssm_parameter" "p" {
  name      = "/p"
  type      = "String"
  value     = "v"
  overwrite = true
}

resource "aws_ecs_cluster" "c" { name = "main" }
