# By the ID of the subnet or gateway. The form of hashicorp/aws, SUBNET_ID/ROUTE_TABLE_ID, works too.
tofu import estate_route_table_association.example subnet-0123456789abcdef0
