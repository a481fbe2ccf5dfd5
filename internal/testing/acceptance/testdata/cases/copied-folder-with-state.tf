# A state in a copied directory gets a warning before a destroy, and does not take the VPC over.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
