list "estate_s3_bucket_versioning" "all" {
  provider         = estate
  include_resource = true
}
