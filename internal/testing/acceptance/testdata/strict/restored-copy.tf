# A restore can copy all tags to a new volume. Neither a recovery nor a replacement adopts the copy.

resource "aws_ebs_volume" "data" {
  availability_zone = "eu-west-1a"
  size              = 1
}
