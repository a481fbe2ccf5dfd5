# An S3 object takes ten tags, so ours do not fit. It is left untagged with a warning, and still applies and destroys.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
  default_tags { tags = { for i in range(8) : "t${i}" => "x" } }
}

resource "aws_s3_bucket" "b" { bucket = "site-111122223333" }

resource "aws_s3_object" "o" {
  bucket  = aws_s3_bucket.b.id
  key     = "index.html"
  content = "hello"
}
