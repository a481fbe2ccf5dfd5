# By its arguments: it has no ownership tags.
data "estate_route" "example" {
  route_table_id         = "rtb-0123456789abcdef0"
  destination_cidr_block = "0.0.0.0/0"
}
