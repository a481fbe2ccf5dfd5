list "estate_route_table" "all" {
  provider         = estate
  include_resource = true
}
