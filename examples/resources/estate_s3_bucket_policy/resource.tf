resource "estate_s3_bucket_policy" "example" {
  bucket = estate_s3_bucket.example.id

  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "RequireTLS"
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:*"
      Resource  = "${estate_s3_bucket.example.arn}/*"
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}

resource "estate_s3_bucket" "example" {
  bucket = "example"
}
