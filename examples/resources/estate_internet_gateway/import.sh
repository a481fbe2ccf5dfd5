# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_internet_gateway.example.
tofu import estate_internet_gateway.example igw-0123456789abcdef0
