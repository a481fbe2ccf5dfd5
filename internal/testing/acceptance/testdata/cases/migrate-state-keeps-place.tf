# The first apply after `init -migrate-state` binds the resources to the new backend. An empty local state is then
# refused.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }

resource "aws_eip" "nat" {
  count  = 2
  domain = "vpc"
}
