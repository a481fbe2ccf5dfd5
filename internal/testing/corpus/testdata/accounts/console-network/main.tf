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
variable "db_password" {
  default   = "made-by-hand-1"
  sensitive = true
}
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "6.6.0"
  name               = "shop"
  cidr               = "10.0.0.0/16"
  azs                = ["us-east-1a", "us-east-1b"]
  public_subnets     = ["10.0.0.0/20", "10.0.16.0/20"]
  private_subnets    = ["10.0.128.0/20", "10.0.144.0/20"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
resource "aws_vpc_endpoint" "s3" {
  vpc_id          = module.vpc.vpc_id
  service_name    = "com.amazonaws.us-east-1.s3"
  route_table_ids = module.vpc.private_route_table_ids
}
resource "aws_security_group" "web" {
  name   = "launch-wizard-1"
  vpc_id = module.vpc.vpc_id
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
resource "aws_instance" "web" {
  ami                    = var.ami
  instance_type          = "t3.micro"
  key_name               = "shop-key"
  subnet_id              = module.vpc.public_subnets[0]
  vpc_security_group_ids = [aws_security_group.web.id]
  tags                   = { Name = "shop-web" }
}
resource "aws_security_group" "db" {
  name        = "shop-db"
  description = "Database access"
  vpc_id      = module.vpc.vpc_id
}
resource "aws_vpc_security_group_ingress_rule" "db" {
  security_group_id            = aws_security_group.db.id
  referenced_security_group_id = aws_security_group.web.id
  ip_protocol                  = "tcp"
  from_port                    = 5432
  to_port                      = 5432
  description                  = "Postgres from web"
}
resource "aws_db_subnet_group" "db" {
  name       = "shop-db"
  subnet_ids = module.vpc.private_subnets
}
resource "aws_db_instance" "db" {
  identifier             = "database-1"
  engine                 = "postgres"
  instance_class         = "db.t4g.micro"
  allocated_storage      = 20
  username               = "postgres"
  password               = var.db_password
  db_subnet_group_name   = aws_db_subnet_group.db.name
  vpc_security_group_ids = [aws_security_group.db.id]
  skip_final_snapshot    = true
}
