resource "aws_route53_zone" "this" {
  name = "types.example"
}

resource "aws_route53_health_check" "this" {
  fqdn = "types.example"
  port = 443
  type = "HTTPS"
}

resource "aws_route53_resolver_endpoint" "this" {
  name               = "types"
  direction          = "OUTBOUND"
  security_group_ids = [aws_security_group.this.id]

  ip_address {
    subnet_id = aws_subnet.this.id
  }

  ip_address {
    subnet_id = aws_subnet.other.id
  }
}

resource "aws_route53_resolver_rule" "this" {
  name        = "types"
  domain_name = "types.example"
  rule_type   = "SYSTEM"
}

resource "aws_route53_resolver_query_log_config" "this" {
  name            = "types"
  destination_arn = aws_s3_bucket.this.arn
}

resource "aws_route53_resolver_firewall_rule_group" "this" {
  name = "types"
}

resource "aws_service_discovery_http_namespace" "this" {
  name = "types"
}

resource "aws_service_discovery_private_dns_namespace" "this" {
  name = "private.types.example"
  vpc  = aws_vpc.this.id
}

resource "aws_service_discovery_public_dns_namespace" "this" {
  name = "public.types.example"
}

resource "aws_service_discovery_service" "this" {
  name         = "types"
  namespace_id = aws_service_discovery_http_namespace.this.id
}
