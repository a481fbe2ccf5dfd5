resource "aws_api_gateway_rest_api" "this" {
  name = "types"
}

resource "aws_api_gateway_api_key" "this" {
  name = "types"
}

resource "aws_api_gateway_usage_plan" "this" {
  name = "types"
}

resource "aws_api_gateway_client_certificate" "this" {
  description = "types"
}

resource "aws_api_gateway_vpc_link" "this" {
  name        = "types"
  target_arns = [aws_lb.network.arn]
}

resource "aws_api_gateway_domain_name" "this" {
  domain_name     = "api.types.example"
  certificate_arn = aws_acm_certificate.this.arn
}

resource "aws_api_gateway_method" "this" {
  rest_api_id   = aws_api_gateway_rest_api.this.id
  resource_id   = aws_api_gateway_rest_api.this.root_resource_id
  http_method   = "GET"
  authorization = "NONE"
}

resource "aws_api_gateway_integration" "this" {
  rest_api_id = aws_api_gateway_rest_api.this.id
  resource_id = aws_api_gateway_rest_api.this.root_resource_id
  http_method = aws_api_gateway_method.this.http_method
  type        = "MOCK"
}

resource "aws_api_gateway_deployment" "this" {
  rest_api_id = aws_api_gateway_rest_api.this.id
  depends_on  = [aws_api_gateway_integration.this]
}

resource "aws_api_gateway_stage" "this" {
  rest_api_id   = aws_api_gateway_rest_api.this.id
  deployment_id = aws_api_gateway_deployment.this.id
  stage_name    = "types"
}

resource "aws_apigatewayv2_api" "this" {
  name          = "types"
  protocol_type = "HTTP"
}

resource "aws_apigatewayv2_stage" "this" {
  api_id = aws_apigatewayv2_api.this.id
  name   = "types"
}

resource "aws_apigatewayv2_vpc_link" "this" {
  name               = "types"
  subnet_ids         = [aws_subnet.this.id]
  security_group_ids = [aws_security_group.this.id]
}

resource "aws_apigatewayv2_domain_name" "this" {
  domain_name = "api2.types.example"

  domain_name_configuration {
    certificate_arn = aws_acm_certificate.this.arn
    endpoint_type   = "REGIONAL"
    security_policy = "TLS_1_2"
  }
}

resource "aws_appsync_graphql_api" "this" {
  name                = "types"
  authentication_type = "API_KEY"
}

resource "aws_appmesh_mesh" "this" {
  name = "types"
}

resource "aws_appmesh_virtual_router" "this" {
  name      = "types"
  mesh_name = aws_appmesh_mesh.this.id

  spec {
    listener {
      port_mapping {
        port     = 80
        protocol = "http"
      }
    }
  }
}

resource "aws_cloudfront_distribution" "this" {
  enabled = false

  origin {
    origin_id   = "types"
    domain_name = "types.example"

    custom_origin_config {
      http_port              = 80
      https_port             = 443
      origin_protocol_policy = "https-only"
      origin_ssl_protocols   = ["TLSv1.2"]
    }
  }

  default_cache_behavior {
    target_origin_id       = "types"
    viewer_protocol_policy = "https-only"
    allowed_methods        = ["GET", "HEAD"]
    cached_methods         = ["GET", "HEAD"]
    cache_policy_id        = "658327ea-f89d-4fab-a63d-7e88639e58f6"
  }

  restrictions {
    geo_restriction {
      restriction_type = "none"
    }
  }

  viewer_certificate {
    cloudfront_default_certificate = true
  }
}

resource "aws_wafv2_ip_set" "this" {
  name               = "types"
  scope              = "REGIONAL"
  ip_address_version = "IPV4"
  addresses          = ["192.0.2.0/24"]
}

resource "aws_wafv2_regex_pattern_set" "this" {
  name  = "types"
  scope = "REGIONAL"

  regular_expression {
    regex_string = "types"
  }
}

resource "aws_wafv2_rule_group" "this" {
  name     = "types"
  scope    = "REGIONAL"
  capacity = 2

  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "types"
    sampled_requests_enabled   = false
  }
}

resource "aws_wafv2_web_acl" "this" {
  name  = "types"
  scope = "REGIONAL"

  default_action {
    allow {}
  }

  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "types"
    sampled_requests_enabled   = false
  }
}

resource "aws_networkfirewall_rule_group" "this" {
  name     = "types"
  type     = "STATEFUL"
  capacity = 10
  rules    = "pass tcp any any -> any any (sid:1;)"
}

resource "aws_networkfirewall_firewall_policy" "this" {
  name = "types"

  firewall_policy {
    stateless_default_actions          = ["aws:pass"]
    stateless_fragment_default_actions = ["aws:pass"]
  }
}

resource "aws_networkfirewall_firewall" "this" {
  name                = "types"
  firewall_policy_arn = aws_networkfirewall_firewall_policy.this.arn
  vpc_id              = aws_vpc.this.id

  subnet_mapping {
    subnet_id = aws_subnet.this.id
  }
}
