# By its id (ID@REGION outside the provider's region), or by its tagged address: estate_route_table.example.
tofu import estate_route_table.example rtb-0123456789abcdef0
