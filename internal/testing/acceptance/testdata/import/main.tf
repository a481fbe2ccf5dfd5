# Several deployments of this configuration share an account, without ownership tags. An alias identifies the key. Only a
# Name tag sets the VPC apart, so it is proposed, and the network follows from it. Nothing sets the volume apart.

variable "stage" { type = string }

resource "aws_kms_key" "backups" {}

resource "aws_kms_alias" "backups" {
  name          = "alias/backups-${var.stage}"
  target_key_id = aws_kms_key.backups.key_id
}

resource "aws_vpc" "main" {
  cidr_block = "10.4.0.0/16"
  tags       = { Name = var.stage }
}

resource "aws_internet_gateway" "main" {
  vpc_id = aws_vpc.main.id
}

resource "aws_subnet" "tier" {
  count      = 2
  vpc_id     = aws_vpc.main.id
  cidr_block = cidrsubnet("10.4.0.0/16", 8, count.index)
}

resource "aws_route_table" "tier" {
  count  = 2
  vpc_id = aws_vpc.main.id
}

resource "aws_route_table_association" "tier" {
  count          = 2
  route_table_id = aws_route_table.tier[count.index].id
  subnet_id      = aws_subnet.tier[count.index].id
}

resource "aws_eip" "egress" {
  domain = "vpc"
}

resource "aws_nat_gateway" "egress" {
  subnet_id     = aws_subnet.tier[0].id
  allocation_id = aws_eip.egress.id
}

resource "aws_ebs_volume" "scratch" {
  availability_zone = data.aws_availability_zones.all.names[0]
  size              = 4
}

data "aws_availability_zones" "all" {}
