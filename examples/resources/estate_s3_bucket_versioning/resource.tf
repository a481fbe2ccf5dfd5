resource "estate_s3_bucket_versioning" "example" {
  bucket = estate_s3_bucket.example.id

  versioning_configuration {
    status = "Enabled"
  }
}

resource "estate_s3_bucket" "example" {
  bucket = "example"
}
