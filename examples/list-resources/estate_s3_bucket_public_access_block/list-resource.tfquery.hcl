list "estate_s3_bucket_public_access_block" "all" {
  provider         = estate
  include_resource = true
}
