list "estate_vpc_security_group_egress_rule" "all" {
  provider         = estate
  include_resource = true
}
