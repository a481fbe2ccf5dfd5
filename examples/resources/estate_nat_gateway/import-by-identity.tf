import {
  to = estate_nat_gateway.example
  identity = {
    id = "nat-0123456789abcdef0"
  }
}
