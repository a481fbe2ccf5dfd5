list "estate_eip" "all" {
  provider         = estate
  include_resource = true
}
