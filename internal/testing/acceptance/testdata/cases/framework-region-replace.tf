# hashicorp/aws 6 reports an unchanged region as forcing replacement. The rule is still adopted, and updated in place.

resource "aws_vpc" "net" {
  cidr_block = "10.8.0.0/16"
}

resource "aws_security_group" "web" {
  name   = "web"
  vpc_id = aws_vpc.net.id
}

resource "aws_vpc_security_group_ingress_rule" "https" {
  security_group_id = aws_security_group.web.id
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "10.8.0.0/16"
}
