list "estate_route_table_association" "all" {
  provider         = estate
  include_resource = true
}
