provider "aws" {
  estate = "shop"
}

# Nothing but its key tells one address from the other.
resource "aws_eip" "twins" {
  tofu_address = "aws_eip.twins"
  tofu_key     = count.index
}
