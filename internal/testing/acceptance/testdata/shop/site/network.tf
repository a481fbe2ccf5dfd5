resource "aws_vpc" "this" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = var.name }
}

resource "aws_subnet" "this" {
  for_each          = { a = 1, b = 2 }
  vpc_id            = aws_vpc.this.id
  cidr_block        = cidrsubnet(aws_vpc.this.cidr_block, 8, each.value)
  availability_zone = "eu-west-1${each.key}"
}

resource "aws_internet_gateway" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_route_table" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_route" "this" {
  route_table_id         = aws_route_table.this.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.this.id
}

resource "aws_network_acl" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_security_group" "this" {
  for_each = toset(["in", "out"])
  name     = each.key
  vpc_id   = aws_vpc.this.id
}

resource "aws_ec2_managed_prefix_list" "this" {
  name           = var.name
  address_family = "IPv4"
  max_entries    = 1
}

resource "aws_lb" "this" {
  name            = "this"
  subnets         = [for s in aws_subnet.this : s.id]
  security_groups = [aws_security_group.this["in"].id]
  internal        = true
}

resource "aws_lb_target_group" "this" {
  name     = "this"
  port     = 80
  protocol = "HTTP"
  vpc_id   = aws_vpc.this.id
}

resource "aws_lb_listener" "this" {
  for_each          = toset(["80", "8080"])
  load_balancer_arn = aws_lb.this.arn
  port              = each.key

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this.arn
  }
}

resource "aws_route53_zone" "this" {
  name = "${var.name}.example"
}

resource "aws_acm_certificate" "this" {
  domain_name       = aws_route53_zone.this.name
  validation_method = "DNS"
}
