import {
  to = estate_s3_bucket_versioning.example
  id = "example"
}
