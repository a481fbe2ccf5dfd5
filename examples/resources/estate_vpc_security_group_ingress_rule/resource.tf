resource "estate_vpc_security_group_ingress_rule" "example" {
  security_group_id = estate_security_group.example.id
  description       = "HTTPS from inside the VPC"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = estate_vpc.example.cidr_block
}

resource "estate_security_group" "example" {
  name   = "example"
  vpc_id = estate_vpc.example.id
}

resource "estate_vpc" "example" {
  cidr_block = "10.0.0.0/16"
}
