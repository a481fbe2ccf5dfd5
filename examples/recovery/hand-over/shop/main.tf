terraform {
  required_providers {
    estate = {
      source = "tofu-estate/estate"
    }
  }
}

provider "estate" {
  estate           = "shop-prod"
  previous_estates = ["network-prod"] # this and the next line until everything is handed over
  on_existing      = "adopt"          # the resources are bound to another state
  region           = "eu-west-1"
}

module "site" {
  source = "../site"
}
