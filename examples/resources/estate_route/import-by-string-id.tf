import {
  to = estate_route.example
  id = "rtb-0123456789abcdef0_0.0.0.0/0"
}
