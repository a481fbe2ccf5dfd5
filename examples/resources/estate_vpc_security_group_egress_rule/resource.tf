resource "estate_vpc_security_group_egress_rule" "example" {
  security_group_id = estate_security_group.example.id
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}

resource "estate_security_group" "example" {
  name   = "example"
  vpc_id = estate_vpc.example.id
}

resource "estate_vpc" "example" {
  cidr_block = "10.0.0.0/16"
}
