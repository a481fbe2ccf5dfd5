# A peering connection shares its tags with its accepter, and a volume with volume_tags. The second plan is empty, and
# the destroy succeeds.

resource "aws_vpc" "x" { cidr_block = "10.4.0.0/16" }

resource "aws_vpc" "y" { cidr_block = "10.5.0.0/16" }

resource "aws_vpc_peering_connection" "p" {
  vpc_id      = aws_vpc.x.id
  peer_vpc_id = aws_vpc.y.id
}

resource "aws_vpc_peering_connection_accepter" "p" {
  vpc_peering_connection_id = aws_vpc_peering_connection.p.id
  auto_accept               = true
}

resource "aws_instance" "i" {
  ami           = "ami-03cf127a"
  instance_type = "t3.nano"
  volume_tags   = { A = "b" }
}

resource "aws_ebs_volume" "v" {
  availability_zone = aws_instance.i.availability_zone
  size              = 1
  tags              = { A = "b" }
}

resource "aws_volume_attachment" "a" {
  device_name = "/dev/sdh"
  volume_id   = aws_ebs_volume.v.id
  instance_id = aws_instance.i.id
}
