resource "estate_route_table_association" "example" {
  subnet_id      = estate_subnet.example.id
  route_table_id = estate_route_table.example.id
}

resource "estate_route_table" "example" {
  vpc_id = estate_vpc.example.id
}

resource "estate_subnet" "example" {
  vpc_id     = estate_vpc.example.id
  cidr_block = "10.0.1.0/24"
}

resource "estate_vpc" "example" {
  cidr_block = "10.0.0.0/16"
}
