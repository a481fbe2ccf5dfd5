# An application uploads an object again, which drops its tags. The destroy still succeeds.

resource "aws_s3_bucket" "site" {
  bucket = "site-111122223333"
}

resource "aws_s3_object" "status" {
  bucket  = aws_s3_bucket.site.id
  key     = "status.txt"
  content = "ok"
}
