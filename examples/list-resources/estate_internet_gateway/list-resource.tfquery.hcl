list "estate_internet_gateway" "all" {
  provider         = estate
  include_resource = true
}
