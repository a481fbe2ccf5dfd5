import {
  to = estate_vpc_security_group_ingress_rule.example
  id = "sgr-0123456789abcdef0"
}
