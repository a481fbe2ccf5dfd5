import {
  to = estate_route_table_association.example
  identity = {
    subnet_id = "subnet-0123456789abcdef0"
  }
}
