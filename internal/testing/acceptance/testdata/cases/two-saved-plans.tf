# A saved plan writes the right addresses after another workspace was planned in the same directory.

variable "names" { type = list(string) }

provider "aws" { estate = "shop-${terraform.workspace}" }

resource "aws_eip" "e" {
  count = length(var.names)
  tags  = { Name = var.names[count.index] }
}
