# By the ID of the route table and the destination, with an underscore between them.
tofu import estate_route.example rtb-0123456789abcdef0_0.0.0.0/0
