# A create, a recovery and a move each work when the saved plan is applied in a fresh checkout.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

variable "names" {
  type    = list(string)
  default = ["a", "b"]
}

resource "aws_eip" "e" {
  for_each = toset(var.names)
  tags     = { Name = each.key }
}
