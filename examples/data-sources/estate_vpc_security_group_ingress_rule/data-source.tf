# By its address, out of another estate.
data "estate_vpc_security_group_ingress_rule" "shared" {
  tofu_estate  = "network"
  tofu_address = "estate_vpc_security_group_ingress_rule.main"
}

# By its id.
data "estate_vpc_security_group_ingress_rule" "example" {
  id = "sgr-0123456789abcdef0"
}
