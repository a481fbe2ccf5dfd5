# The instance's volume_tags do not remove the ownership tags of an attached volume.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

data "aws_ami" "a" {
  most_recent = true
  owners      = ["amazon"]
}

resource "aws_instance" "i" {
  ami               = data.aws_ami.a.id
  instance_type     = "t3.micro"
  availability_zone = "eu-west-1a"
  volume_tags       = { Team = "db" }
}

resource "aws_ebs_volume" "d" {
  availability_zone = "eu-west-1a"
  size              = 3
  tags              = { Team = "db" }
}

resource "aws_volume_attachment" "d" {
  device_name = "/dev/sdh"
  instance_id = aws_instance.i.id
  volume_id   = aws_ebs_volume.d.id
}
