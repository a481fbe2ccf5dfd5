list "estate_s3_bucket_policy" "all" {
  provider         = estate
  include_resource = true
}
