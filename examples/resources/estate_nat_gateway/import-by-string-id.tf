import {
  to = estate_nat_gateway.example
  id = "nat-0123456789abcdef0"
}
