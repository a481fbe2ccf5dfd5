terraform {
  required_providers {
    estate = {
      source = "tofu-estate/estate"
    }
  }
}

provider "estate" {
  estate = "networking-${terraform.workspace}"
  region = "eu-west-1"

  default_tags {
    tags = {
      Team = "networking"
    }
  }
}

resource "estate_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { Name = "main" }
}

resource "estate_eip" "nat" {
  count = 2

  domain = "vpc"
}
