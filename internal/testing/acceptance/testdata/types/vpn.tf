resource "aws_customer_gateway" "this" {
  bgp_asn    = 65000
  ip_address = "192.0.2.1"
  type       = "ipsec.1"
}

resource "aws_vpn_gateway" "this" {
  amazon_side_asn = 64512
}

resource "aws_vpn_connection" "this" {
  customer_gateway_id = aws_customer_gateway.this.id
  vpn_gateway_id      = aws_vpn_gateway.this.id
  type                = "ipsec.1"
}

resource "aws_ec2_transit_gateway" "this" {
  description = "types"
}

resource "aws_ec2_transit_gateway_vpc_attachment" "this" {
  transit_gateway_id = aws_ec2_transit_gateway.this.id
  vpc_id             = aws_vpc.this.id
  subnet_ids         = [aws_subnet.this.id]
}

resource "aws_ec2_transit_gateway_route_table" "this" {
  transit_gateway_id = aws_ec2_transit_gateway.this.id
}

resource "aws_ec2_client_vpn_endpoint" "this" {
  client_cidr_block      = "10.9.0.0/16"
  server_certificate_arn = aws_acm_certificate.this.arn

  authentication_options {
    type                       = "certificate-authentication"
    root_certificate_chain_arn = aws_acm_certificate.this.arn
  }

  connection_log_options {
    enabled = false
  }
}

resource "aws_dx_connection" "this" {
  name      = "types"
  bandwidth = "1Gbps"
  location  = "EqDC2"
}

resource "aws_networkmanager_global_network" "this" {
  description = "types"
}

resource "aws_networkmanager_site" "this" {
  global_network_id = aws_networkmanager_global_network.this.id
}

resource "aws_networkmanager_device" "this" {
  global_network_id = aws_networkmanager_global_network.this.id
}

resource "aws_networkmanager_link" "this" {
  global_network_id = aws_networkmanager_global_network.this.id
  site_id           = aws_networkmanager_site.this.id

  bandwidth {
    download_speed = 50
    upload_speed   = 10
  }
}

resource "aws_networkmanager_core_network" "this" {
  global_network_id = aws_networkmanager_global_network.this.id
}
