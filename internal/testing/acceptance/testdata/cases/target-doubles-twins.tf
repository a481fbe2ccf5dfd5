# Recovery stops at identical instances with -target too.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_eip" "nat" {
  count  = 2
  domain = "vpc"
}
