# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_vpc.example.
tofu import estate_vpc.example vpc-0123456789abcdef0
