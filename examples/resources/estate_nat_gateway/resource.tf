resource "estate_nat_gateway" "example" {
  allocation_id = estate_eip.example.id
  subnet_id     = estate_subnet.example.id

  # A public NAT gateway fails if its VPC has no internet gateway yet.
  depends_on = [estate_internet_gateway.example]
}

resource "estate_eip" "example" {
  tags = {
    Name = "nat"
  }
}

resource "estate_subnet" "example" {
  vpc_id     = estate_vpc.example.id
  cidr_block = "10.0.1.0/24"
}

resource "estate_internet_gateway" "example" {
  vpc_id = estate_vpc.example.id
}

resource "estate_vpc" "example" {
  cidr_block = "10.0.0.0/16"
}
