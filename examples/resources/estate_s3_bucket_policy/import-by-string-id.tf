import {
  to = estate_s3_bucket_policy.example
  id = "example"
}
