# Recovery stops because the random id is lost. Once that is imported, all resources are adopted, in both regions.

provider "aws" {
  estate = "shop"
  region = "eu-west-1"
}

resource "aws_vpc" "home" { cidr_block = "10.0.0.0/16" }

resource "aws_vpc" "far" {
  region     = "us-east-2"
  cidr_block = "10.1.0.0/16"
}

resource "random_id" "s" { byte_length = 4 }

resource "aws_dynamodb_table" "d" {
  name         = "data-${random_id.s.hex}"
  hash_key     = "k"
  billing_mode = "PAY_PER_REQUEST"
  attribute {
    name = "k"
    type = "S"
  }
}
