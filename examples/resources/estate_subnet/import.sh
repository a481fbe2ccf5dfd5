# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_subnet.example.
tofu import estate_subnet.example subnet-0123456789abcdef0
