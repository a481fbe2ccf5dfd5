# A second estate cannot overwrite the object or the parameter by using the same name.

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
