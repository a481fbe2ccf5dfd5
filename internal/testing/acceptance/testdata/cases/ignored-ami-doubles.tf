# Recovery adopts the instance after the ignored AMI has changed in the configuration.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

variable "ami" {}

resource "aws_instance" "i" {
  ami           = var.ami
  instance_type = "t3.micro"
  lifecycle { ignore_changes = [ami] }
}
