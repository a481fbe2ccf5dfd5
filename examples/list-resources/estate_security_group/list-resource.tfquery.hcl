list "estate_security_group" "all" {
  provider         = estate
  include_resource = true
}
