resource "aws_ebs_volume" "this" {
  availability_zone = "eu-west-1a"
  size              = 1
}

resource "aws_network_interface" "this" {
  subnet_id = aws_subnet.this["a"].id
}

resource "aws_ebs_snapshot" "this" {
  volume_id = aws_ebs_volume.this.id
}

resource "aws_key_pair" "this" {
  key_name   = var.name
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKkaJg+iOIbm0WpUJ/zALAb1rYucgJg1j4U7z24p8GFw shop"
}

resource "aws_ecr_repository" "this" {
  name = var.name
}

resource "aws_ecs_cluster" "this" {
  name = var.name
}

resource "aws_iam_role" "this" {
  name = var.name
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_policy" "this" {
  name = var.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "s3:ListAllMyBuckets", Resource = "*" }]
  })
}

resource "aws_iam_role_policy_attachment" "this" {
  role       = aws_iam_role.this.name
  policy_arn = aws_iam_policy.this.arn
}

resource "aws_iam_instance_profile" "this" {
  name = var.name
  role = aws_iam_role.this.name
}

resource "aws_iam_user" "this" {
  name = var.name
}

resource "aws_iam_openid_connect_provider" "this" {
  url             = "https://${var.name}.example"
  client_id_list  = [var.name]
  thumbprint_list = ["9e99a48a9960b14926bb7f3b02e22da2b0ab7280"]
}
