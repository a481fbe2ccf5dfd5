# By its address, out of another estate.
data "estate_route_table" "shared" {
  tofu_estate  = "network"
  tofu_address = "estate_route_table.main"
}

# By its id.
data "estate_route_table" "example" {
  id = "rtb-0123456789abcdef0"
}
