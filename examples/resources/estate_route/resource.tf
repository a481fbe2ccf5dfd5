resource "estate_route" "example" {
  route_table_id         = estate_route_table.example.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = estate_internet_gateway.example.id
}

resource "estate_route_table" "example" {
  vpc_id = estate_vpc.example.id
}

resource "estate_internet_gateway" "example" {
  vpc_id = estate_vpc.example.id
}

resource "estate_vpc" "example" {
  cidr_block = "10.0.0.0/16"
}
