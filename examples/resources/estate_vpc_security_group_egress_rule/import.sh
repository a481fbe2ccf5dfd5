# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_vpc_security_group_egress_rule.example.
tofu import estate_vpc_security_group_egress_rule.example sgr-0123456789abcdef0
