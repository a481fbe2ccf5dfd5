resource "estate_s3_bucket" "private" {
  bucket = var.bucket
}

resource "estate_s3_bucket_public_access_block" "private" {
  bucket                  = estate_s3_bucket.private.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "estate_s3_bucket_versioning" "private" {
  bucket = estate_s3_bucket.private.id

  versioning_configuration {
    status = "Enabled"
  }
}

resource "estate_s3_bucket_policy" "private" {
  bucket = estate_s3_bucket.private.id

  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "RequireTLS"
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:*"
      Resource  = "${estate_s3_bucket.private.arn}/*"
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}
