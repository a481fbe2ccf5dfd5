# AWS Backup copies tags to snapshots and AMIs. They disturb neither recovery, audit nor replacement.

resource "aws_ebs_volume" "data" {
  availability_zone = "eu-west-1a"
  size              = 1
}

resource "aws_instance" "web" {
  ami           = "ami-03cf127a"
  instance_type = "t3.micro"
}
