list "estate_subnet" "all" {
  provider         = estate
  include_resource = true
}
