resource "aws_vpc" "extra" {
  cidr_block = "10.1.0.0/16"
}
