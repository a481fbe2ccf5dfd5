# Writing ownership tags starts no instance refresh, although "tag" is a trigger.

provider "aws" {
  max_retries = 1
}

resource "aws_launch_template" "fleet" {
  name          = "fleet"
  image_id      = "ami-12c6146b"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "fleet" {
  name                      = "fleet"
  availability_zones        = ["eu-west-1a"]
  min_size                  = 1
  max_size                  = 1
  wait_for_capacity_timeout = "0"
  launch_template { id = aws_launch_template.fleet.id }
  instance_refresh {
    strategy = "Rolling"
    triggers = ["tag"]
  }
}
