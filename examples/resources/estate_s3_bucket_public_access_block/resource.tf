resource "estate_s3_bucket_public_access_block" "example" {
  bucket                  = estate_s3_bucket.example.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "estate_s3_bucket" "example" {
  bucket = "example"
}
