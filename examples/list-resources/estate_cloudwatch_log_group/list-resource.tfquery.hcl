list "estate_cloudwatch_log_group" "all" {
  provider         = estate
  include_resource = true
}
