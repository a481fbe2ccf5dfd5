# Common types without tags, most of which AWS gives an ID or a name.

resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }

resource "aws_subnet" "zone" {
  count             = 2
  vpc_id            = aws_vpc.main.id
  cidr_block        = "10.0.${count.index}.0/24"
  availability_zone = "us-east-1${["a", "b"][count.index]}"
}

resource "aws_internet_gateway" "main" { vpc_id = aws_vpc.main.id }
resource "aws_egress_only_internet_gateway" "main" { vpc_id = aws_vpc.main.id }
resource "aws_route_table" "main" { vpc_id = aws_vpc.main.id }
resource "aws_network_acl" "main" { vpc_id = aws_vpc.main.id }
resource "aws_default_security_group" "main" { vpc_id = aws_vpc.main.id }
resource "aws_default_route_table" "main" { default_route_table_id = aws_vpc.main.default_route_table_id }
resource "aws_default_network_acl" "main" { default_network_acl_id = aws_vpc.main.default_network_acl_id }
resource "aws_default_vpc" "default" {}
resource "aws_vpc_dhcp_options" "main" { domain_name = "example.test" }
resource "aws_eip" "nat" { domain = "vpc" }
resource "aws_network_interface" "main" { subnet_id = aws_subnet.zone[0].id }
resource "aws_security_group" "in_default_vpc" { name = "web" }

resource "aws_vpc_endpoint" "s3" {
  vpc_id       = aws_vpc.main.id
  service_name = "com.amazonaws.us-east-1.s3"
}

resource "aws_security_group" "web" {
  vpc_id      = aws_vpc.main.id
  name_prefix = "web-"
}

resource "aws_vpc_security_group_ingress_rule" "https" {
  security_group_id = aws_security_group.web.id
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "10.0.0.0/8"
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id            = aws_security_group.web.id
  ip_protocol                  = "-1"
  referenced_security_group_id = aws_default_security_group.main.id
}

resource "aws_instance" "web" {
  ami           = "ami-12c6146b"
  instance_type = "t3.micro"
  subnet_id     = aws_subnet.zone[0].id
}

resource "aws_ebs_volume" "data" {
  availability_zone = "us-east-1a"
  size              = 1
}

resource "aws_launch_template" "web" { name_prefix = "web-" }

resource "aws_flow_log" "main" {
  vpc_id          = aws_vpc.main.id
  traffic_type    = "ALL"
  iam_role_arn    = aws_iam_role.app.arn
  log_destination = aws_cloudwatch_log_group.app.arn
}

resource "aws_lb" "web" {
  name    = "web"
  subnets = aws_subnet.zone[*].id
}

resource "aws_lb_target_group" "web" {
  name_prefix = "web-"
  vpc_id      = aws_vpc.main.id
  port        = 80
  protocol    = "HTTP"
}

resource "aws_lb_listener" "http" {
  load_balancer_arn = aws_lb.web.arn
  port              = 80
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.web.arn
  }
}

resource "aws_lb_listener_rule" "api" {
  listener_arn = aws_lb_listener.http.arn
  priority     = 10
  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.web.arn
  }
  condition {
    path_pattern { values = ["/api"] }
  }
}

resource "aws_iam_role" "app" {
  name_prefix = "app-"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_policy" "app" {
  name_prefix = "app-"
  policy      = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "aws_ecs_task_definition" "app" {
  family                = "app"
  container_definitions = jsonencode([{ name = "app", image = "app", memory = 128 }])
}

resource "aws_cloudwatch_event_rule" "hourly" {
  name_prefix         = "app-"
  schedule_expression = "rate(1 hour)"
}

resource "aws_wafv2_ip_set" "office" {
  name               = "office"
  scope              = "REGIONAL"
  ip_address_version = "IPV4"
}

resource "aws_iam_instance_profile" "app" { name_prefix = "app-" }
resource "aws_cloudwatch_log_group" "app" { name_prefix = "app-" }
resource "aws_s3_bucket" "app" { bucket_prefix = "app-" }
resource "aws_sns_topic" "app" { name_prefix = "app-" }
resource "aws_kms_key" "app" { description = "app" }
resource "aws_secretsmanager_secret" "named" { name = "app" }
resource "aws_secretsmanager_secret" "generated" { name_prefix = "app-" }
resource "aws_route53_zone" "main" { name = "example.test" }
resource "aws_efs_file_system" "app" { creation_token = "app" }
resource "aws_api_gateway_rest_api" "app" { name = "app" }
resource "aws_cloudfront_origin_access_identity" "app" {}
