# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_nat_gateway.example.
tofu import estate_nat_gateway.example nat-0123456789abcdef0
