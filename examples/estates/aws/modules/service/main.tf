variable "name" {
  type = string
}

resource "aws_iam_role" "app" {
  name = "shop-${var.name}"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ec2.amazonaws.com" }
    }]
  })
}

resource "aws_cloudwatch_log_group" "app" {
  name = "/shop/${var.name}"
}
