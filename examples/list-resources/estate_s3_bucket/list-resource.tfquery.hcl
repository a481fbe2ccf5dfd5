list "estate_s3_bucket" "all" {
  provider         = estate
  include_resource = true
}
