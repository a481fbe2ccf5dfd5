list "estate_vpc_security_group_ingress_rule" "all" {
  provider         = estate
  include_resource = true
}
