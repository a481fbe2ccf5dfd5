list "estate_route" "all" {
  provider         = estate
  include_resource = true
}
