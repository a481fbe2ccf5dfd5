resource "aws_instance" "this" {
  ami           = "ami-12c6146b"
  instance_type = "t3.micro"
  subnet_id     = aws_subnet.this.id
}

resource "aws_network_interface" "this" {
  subnet_id = aws_subnet.this.id
}

resource "aws_ebs_volume" "this" {
  availability_zone = "eu-west-1a"
  size              = 1
}

resource "aws_ebs_snapshot" "this" {
  volume_id = aws_ebs_volume.this.id
}

resource "aws_ebs_snapshot_copy" "this" {
  source_region      = "eu-west-1"
  source_snapshot_id = aws_ebs_snapshot.this.id
}

resource "aws_ami" "this" {
  name                = "types"
  virtualization_type = "hvm"
  root_device_name    = "/dev/xvda"

  ebs_block_device {
    device_name = "/dev/xvda"
    snapshot_id = aws_ebs_snapshot.this.id
    volume_size = 1
  }
}

resource "aws_ami_copy" "this" {
  name              = "types-copy"
  source_ami_id     = aws_ami.this.id
  source_ami_region = "eu-west-1"
}

resource "aws_ami_from_instance" "this" {
  name               = "types-instance"
  source_instance_id = aws_instance.this.id
}

resource "aws_launch_template" "this" {
  name          = "types"
  instance_type = "t3.micro"
}

resource "aws_key_pair" "this" {
  key_name   = "types"
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKkaJg+iOIbm0WpUJ/zALAb1rYucgJg1j4U7z24p8GFw types"
}

resource "aws_placement_group" "this" {
  name     = "types"
  strategy = "cluster"
}

resource "aws_spot_instance_request" "this" {
  ami           = "ami-12c6146b"
  instance_type = "t3.micro"
  subnet_id     = aws_subnet.this.id
}

resource "aws_ec2_host" "this" {
  availability_zone = "eu-west-1a"
  instance_type     = "c5.18xlarge"
}

resource "aws_ec2_capacity_reservation" "this" {
  availability_zone = "eu-west-1a"
  instance_count    = 1
  instance_platform = "Linux/UNIX"
  instance_type     = "t3.micro"
}

resource "aws_ec2_fleet" "this" {
  launch_template_config {
    launch_template_specification {
      launch_template_id = aws_launch_template.this.id
      version            = "1"
    }
  }

  target_capacity_specification {
    default_target_capacity_type = "on-demand"
    total_target_capacity        = 0
  }
}
