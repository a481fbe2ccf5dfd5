# Recovery tells a public and a private zone of the same name apart.

resource "aws_vpc" "office" {
  cidr_block = "10.6.0.0/16"
}

resource "aws_route53_zone" "outside" {
  name = "shop.test"
}

resource "aws_route53_zone" "inside" {
  name = "shop.test"
  vpc { vpc_id = aws_vpc.office.id }
}
