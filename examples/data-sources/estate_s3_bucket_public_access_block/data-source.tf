# By its arguments: it has no ownership tags.
data "estate_s3_bucket_public_access_block" "example" {
  bucket = "example"
}
