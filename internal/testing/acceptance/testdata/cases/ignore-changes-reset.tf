# Recovery keeps the live value of every argument in ignore_changes.

resource "aws_secretsmanager_secret" "token" {
  name = "token"
}

resource "aws_secretsmanager_secret_version" "token" {
  secret_id     = aws_secretsmanager_secret.token.id
  secret_string = "placeholder"
  lifecycle { ignore_changes = [secret_string] }
}

resource "aws_ssm_parameter" "token" {
  name  = "token"
  type  = "SecureString"
  value = "placeholder"
  lifecycle { ignore_changes = [value] }
}

resource "aws_launch_template" "web" {
  name          = "web"
  image_id      = "ami-12c6146b"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "web" {
  name               = "web"
  availability_zones = ["eu-west-1a"]
  min_size           = 0
  max_size           = 9
  desired_capacity   = 1

  wait_for_capacity_timeout = "0"
  launch_template { id = aws_launch_template.web.id }
  lifecycle { ignore_changes = [desired_capacity] }
}
