resource "aws_vpc" "this" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "this" {
  vpc_id            = aws_vpc.this.id
  cidr_block        = "10.0.1.0/24"
  availability_zone = "eu-west-1a"
}

resource "aws_subnet" "other" {
  vpc_id            = aws_vpc.this.id
  cidr_block        = "10.0.2.0/24"
  availability_zone = "eu-west-1b"
}

resource "aws_security_group" "this" {
  name   = "types"
  vpc_id = aws_vpc.this.id
}

resource "aws_vpc_security_group_ingress_rule" "this" {
  security_group_id = aws_security_group.this.id
  cidr_ipv4         = "10.0.0.0/8"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
}

resource "aws_vpc_security_group_egress_rule" "this" {
  security_group_id = aws_security_group.this.id
  cidr_ipv4         = "10.0.0.0/8"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
}

resource "aws_internet_gateway" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_egress_only_internet_gateway" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_route_table" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_network_acl" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_eip" "this" {
  domain = "vpc"
}

resource "aws_nat_gateway" "this" {
  subnet_id     = aws_subnet.this.id
  allocation_id = aws_eip.this.id
}

resource "aws_vpc_dhcp_options" "this" {
  domain_name = "types.example"
}

resource "aws_vpc_endpoint" "this" {
  vpc_id       = aws_vpc.this.id
  service_name = "com.amazonaws.eu-west-1.s3"
}

resource "aws_vpc_endpoint_service" "this" {
  acceptance_required        = false
  network_load_balancer_arns = [aws_lb.network.arn]
}

resource "aws_vpc" "peer" {
  cidr_block = "10.1.0.0/16"
}

resource "aws_vpc_peering_connection" "this" {
  vpc_id      = aws_vpc.this.id
  peer_vpc_id = aws_vpc.peer.id
  auto_accept = true
}

resource "aws_flow_log" "this" {
  vpc_id               = aws_vpc.this.id
  traffic_type         = "ALL"
  log_destination_type = "s3"
  log_destination      = aws_s3_bucket.this.arn
}

resource "aws_ec2_managed_prefix_list" "this" {
  name           = "types"
  address_family = "IPv4"
  max_entries    = 1
}

resource "aws_ec2_carrier_gateway" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_ec2_instance_connect_endpoint" "this" {
  subnet_id = aws_subnet.this.id
}

resource "aws_ec2_traffic_mirror_filter" "this" {
  description = "types"
}

resource "aws_ec2_network_insights_path" "this" {
  protocol    = "tcp"
  source      = aws_network_interface.this.id
  destination = aws_internet_gateway.this.id
}

resource "aws_vpc_ipam" "this" {
  operating_regions {
    region_name = "eu-west-1"
  }
}

resource "aws_vpc_route_server" "this" {
  amazon_side_asn = 65534
}

resource "aws_default_security_group" "this" {
  vpc_id = aws_vpc.peer.id
}

resource "aws_default_route_table" "this" {
  default_route_table_id = aws_vpc.peer.default_route_table_id
}

resource "aws_default_network_acl" "this" {
  default_network_acl_id = aws_vpc.peer.default_network_acl_id
}
