terraform {
  backend "s3" {
    bucket         = "state-111122223333"
    key            = "shop.tfstate"
    use_path_style = true
  }
}

resource "aws_vpc" "main" {
  tofu_address = "aws_vpc.main"
  cidr_block   = "10.1.0.0/16"
}
