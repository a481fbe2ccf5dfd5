list "estate_iam_policy" "all" {
  provider         = estate
  include_resource = true
}
