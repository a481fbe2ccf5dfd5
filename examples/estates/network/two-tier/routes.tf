resource "estate_route_table" "public" {
  vpc_id = estate_vpc.main.id

  route {
    cidr_block = "0.0.0.0/0"
    gateway_id = estate_internet_gateway.main.id
  }
}

resource "estate_route_table_association" "public" {
  count = length(var.zones)

  subnet_id      = estate_subnet.public[count.index].id
  route_table_id = estate_route_table.public.id
}

resource "estate_route_table" "private" {
  count = length(var.zones)

  vpc_id = estate_vpc.main.id
  tags   = { Name = "${var.name}-private-${var.zones[count.index]}" }
}

resource "estate_route" "outbound" {
  count = length(var.zones)

  route_table_id         = estate_route_table.private[count.index].id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id         = estate_nat_gateway.main.id
}

resource "estate_route_table_association" "private" {
  count = length(var.zones)

  subnet_id      = estate_subnet.private[count.index].id
  route_table_id = estate_route_table.private[count.index].id
}
