terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}
provider "aws" {
  region            = "us-east-1"
  s3_use_path_style = true
}

variable "ami" {}
locals {
  subnets = { a = "10.42.0.0/24", b = "10.42.1.0/24" }
}

resource "aws_vpc" "main" {
  cidr_block           = "10.42.0.0/16"
  enable_dns_hostnames = true
  tags                 = { Name = "wiki" }
}
resource "aws_internet_gateway" "main" {
  vpc_id = aws_vpc.main.id
  tags   = { Name = "wiki" }
}
resource "aws_subnet" "public" {
  for_each                = local.subnets
  vpc_id                  = aws_vpc.main.id
  cidr_block              = each.value
  availability_zone       = "us-east-1${each.key}"
  map_public_ip_on_launch = true
  tags                    = { Name = "wiki-public-${each.key}" }
}
resource "aws_route_table" "public" { vpc_id = aws_vpc.main.id }
resource "aws_route" "internet" {
  route_table_id         = aws_route_table.public.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.main.id
}
resource "aws_route_table_association" "public" {
  for_each       = aws_subnet.public
  subnet_id      = each.value.id
  route_table_id = aws_route_table.public.id
}
resource "aws_vpc_endpoint" "s3" {
  vpc_id          = aws_vpc.main.id
  service_name    = "com.amazonaws.us-east-1.s3"
  route_table_ids = [aws_route_table.public.id]
}

resource "aws_security_group" "web" {
  name        = "wiki-WebSecurityGroup-1QX7K2M9ZD4TB"
  description = "Enable HTTP and HTTPS access"
  vpc_id      = aws_vpc.main.id
  dynamic "ingress" {
    for_each = [80, 443]
    content {
      from_port   = ingress.value
      to_port     = ingress.value
      protocol    = "tcp"
      cidr_blocks = ["0.0.0.0/0"]
    }
  }
}
resource "aws_security_group" "database" {
  name_prefix = "wiki-db-"
  description = "Database access"
  vpc_id      = aws_vpc.main.id
  ingress {
    from_port       = 3306
    to_port         = 3306
    protocol        = "tcp"
    security_groups = [aws_security_group.web.id]
  }
}

resource "aws_iam_role" "web" {
  name = "wiki-WebRole-8HF3N6VYC0PA"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}
resource "aws_iam_role_policy" "attachments" {
  name = "attachments"
  role = aws_iam_role.web.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = ["s3:GetObject", "s3:PutObject"], Resource = "${aws_s3_bucket.attachments.arn}/*" }]
  })
}
resource "aws_iam_role_policy_attachment" "ssm" {
  role       = aws_iam_role.web.name
  policy_arn = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"
}
resource "aws_iam_instance_profile" "web" {
  name = "wiki-web"
  role = aws_iam_role.web.name
}
resource "aws_instance" "web" {
  ami                    = var.ami
  instance_type          = "t3.medium"
  subnet_id              = aws_subnet.public["a"].id
  vpc_security_group_ids = [aws_security_group.web.id]
  iam_instance_profile   = aws_iam_instance_profile.web.name
  tags                   = { Name = "wiki-web" }
}
resource "aws_eip" "web" {
  domain   = "vpc"
  instance = aws_instance.web.id
}
resource "aws_ebs_volume" "index" {
  availability_zone = "us-east-1a"
  size              = 50
  type              = "gp3"
  tags              = { Name = "wiki-search-index" }
}
resource "aws_volume_attachment" "index" {
  device_name = "/dev/sdf"
  volume_id   = aws_ebs_volume.index.id
  instance_id = aws_instance.web.id
}

resource "aws_db_subnet_group" "main" {
  name       = "wiki"
  subnet_ids = [for subnet in aws_subnet.public : subnet.id]
}
resource "aws_db_instance" "main" {
  identifier             = "wiki-database-t5rw0jqk8xne"
  engine                 = "mysql"
  instance_class         = "db.t3.small"
  allocated_storage      = 20
  username               = "wiki"
  password               = "made-by-hand-1"
  db_subnet_group_name   = aws_db_subnet_group.main.name
  vpc_security_group_ids = [aws_security_group.database.id]
  skip_final_snapshot    = true
}
resource "aws_s3_bucket" "attachments" { bucket = "wiki-attachmentsbucket-1m4c8zq2vh7ys" }
resource "aws_cloudwatch_log_group" "web" {
  name              = "/wiki/web"
  retention_in_days = 30
}
resource "aws_sns_topic" "alarms" { name = "wiki-alarms" }
resource "aws_cloudwatch_metric_alarm" "status" {
  alarm_name          = "wiki-status-check"
  namespace           = "AWS/EC2"
  metric_name         = "StatusCheckFailed"
  dimensions          = { InstanceId = aws_instance.web.id }
  statistic           = "Maximum"
  period              = 60
  evaluation_periods  = 3
  threshold           = 0
  comparison_operator = "GreaterThanThreshold"
  alarm_actions       = [aws_sns_topic.alarms.arn]
}
