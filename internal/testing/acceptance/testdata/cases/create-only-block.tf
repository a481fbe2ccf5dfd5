# Recovery adopts the instance, although an import returns network_interface as an empty set.

resource "aws_vpc" "lab" {
  cidr_block = "10.7.0.0/16"
}

resource "aws_subnet" "lab" {
  vpc_id     = aws_vpc.lab.id
  cidr_block = "10.7.1.0/24"
}

resource "aws_network_interface" "box" {
  subnet_id = aws_subnet.lab.id
}

resource "aws_instance" "box" {
  ami           = "ami-12c6146b"
  instance_type = "m5.large"
  network_interface {
    device_index         = 0
    network_interface_id = aws_network_interface.box.id
  }
}
