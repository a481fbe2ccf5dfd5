# Recovery finds a group with a generated name through Auto Scaling. The tagging API does not list groups.

resource "aws_launch_template" "pool" {
  name          = "pool"
  image_id      = "ami-12c6146b"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "pool" {
  name_prefix               = "pool-"
  availability_zones        = ["eu-west-1a"]
  min_size                  = 1
  max_size                  = 1
  wait_for_capacity_timeout = "0"
  launch_template { id = aws_launch_template.pool.id }
}
