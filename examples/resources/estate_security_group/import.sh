# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_security_group.example.
tofu import estate_security_group.example sg-0123456789abcdef0
