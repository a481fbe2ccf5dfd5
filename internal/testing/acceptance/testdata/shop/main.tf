# An estate of forty types. What only our wrapper knows is in estate_override.tf.

variable "name" {
  type = string
}

module "site" {
  source = "./site"
  name   = var.name
}

resource "aws_eip" "twins" {
  count  = 2
  domain = "vpc"
}
