import {
  to = estate_s3_bucket_policy.example
  identity = {
    bucket = "example"
  }
}
