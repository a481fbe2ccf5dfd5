# By its address, out of another estate.
data "estate_nat_gateway" "shared" {
  tofu_estate  = "network"
  tofu_address = "estate_nat_gateway.main"
}

# By its id.
data "estate_nat_gateway" "example" {
  id = "nat-0123456789abcdef0"
}
