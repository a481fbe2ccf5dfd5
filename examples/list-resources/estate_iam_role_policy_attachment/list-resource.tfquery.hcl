list "estate_iam_role_policy_attachment" "all" {
  provider         = estate
  include_resource = true
}
