list "estate_iam_role_policy" "all" {
  provider         = estate
  include_resource = true
}
