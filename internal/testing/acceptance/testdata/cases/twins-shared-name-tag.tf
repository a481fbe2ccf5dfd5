# Both route tables have the same arguments. Recovery stops and lists them; after two imports it completes.

locals {
  common = { Name = "shop" }
}

resource "aws_vpc" "shop" {
  cidr_block = "10.9.0.0/16"
}

resource "aws_route_table" "inner" {
  vpc_id = aws_vpc.shop.id
  tags   = merge({ Name = "inner" }, local.common)
}

resource "aws_route_table" "outer" {
  vpc_id = aws_vpc.shop.id
  tags   = merge({ Name = "outer" }, local.common)
}
