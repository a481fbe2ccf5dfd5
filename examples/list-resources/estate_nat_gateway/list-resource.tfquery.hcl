list "estate_nat_gateway" "all" {
  provider         = estate
  include_resource = true
}
