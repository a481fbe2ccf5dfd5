# The estate name and a default tag come from the environment.
provider "aws" {}

resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "main" }
}

resource "aws_subnet" "site" {
  count             = 2
  vpc_id            = aws_vpc.main.id
  cidr_block        = "10.0.${count.index}.0/24"
  availability_zone = "eu-west-1a"
}

# One key needs escaping, and the other more than one tag.
resource "aws_eip" "named" {
  for_each     = toset(["web shop.a:b", format("%0300d-long", 0)])
  domain       = "vpc"
  tofu_key     = each.key
  tofu_address = "aws_eip.named"
}

resource "aws_cloudwatch_log_group" "app" {
  name_prefix       = "app-"
  retention_in_days = 7
}

resource "aws_iam_role" "app" {
  name = "app"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy" "read" {
  name   = "read"
  role   = aws_iam_role.app.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}
