# Recovery tells identical resources apart by the region of their provider instance.

variable "regions" { default = ["eu-west-1", "eu-west-2"] }

provider "aws" {
  alias    = "r"
  for_each = toset(concat(var.regions, []))
  region   = each.key
  estate   = "shop"
}

resource "aws_vpc" "v" {
  for_each   = toset(var.regions)
  provider   = aws.r[each.key]
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "s" {
  for_each   = toset(var.regions)
  provider   = aws.r[each.key]
  vpc_id     = aws_vpc.v[each.key].id
  cidr_block = "10.0.0.0/24"
}
