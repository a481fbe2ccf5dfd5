list "estate_iam_role" "all" {
  provider         = estate
  include_resource = true
}
