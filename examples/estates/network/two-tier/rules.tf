resource "estate_security_group" "web" {
  name   = "${var.name}-web"
  vpc_id = estate_vpc.main.id
}

resource "estate_security_group" "app" {
  name   = "${var.name}-app"
  vpc_id = estate_vpc.main.id
}

resource "estate_vpc_security_group_ingress_rule" "web" {
  for_each = { http = 80, https = 443 }

  security_group_id = estate_security_group.web.id
  ip_protocol       = "tcp"
  from_port         = each.value
  to_port           = each.value
  cidr_ipv4         = "0.0.0.0/0"
}

resource "estate_vpc_security_group_egress_rule" "web_to_app" {
  security_group_id            = estate_security_group.web.id
  ip_protocol                  = "tcp"
  from_port                    = 8080
  to_port                      = 8080
  referenced_security_group_id = estate_security_group.app.id
}

resource "estate_vpc_security_group_ingress_rule" "app_from_web" {
  security_group_id            = estate_security_group.app.id
  ip_protocol                  = "tcp"
  from_port                    = 8080
  to_port                      = 8080
  referenced_security_group_id = estate_security_group.web.id
}

resource "estate_vpc_security_group_egress_rule" "app" {
  security_group_id = estate_security_group.app.id
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}
