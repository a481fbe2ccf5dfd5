import {
  to = estate_route_table.example
  id = "rtb-0123456789abcdef0"
}
