# By its arguments: it has no ownership tags.
data "estate_route_table_association" "example" {
  subnet_id = "subnet-0123456789abcdef0"
}
