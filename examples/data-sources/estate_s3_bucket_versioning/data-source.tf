# By its arguments: it has no ownership tags.
data "estate_s3_bucket_versioning" "example" {
  bucket = "example"
}
