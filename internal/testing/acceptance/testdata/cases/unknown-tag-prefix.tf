# Recovery tells the instances apart, although their Name tags begin with an unknown value.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "terraform_data" "late" { input = "x" }

resource "aws_eip" "e" {
  for_each = toset(["a", "b"])
  tags     = { Name = "${terraform_data.late.output}-${each.key}" }
}
