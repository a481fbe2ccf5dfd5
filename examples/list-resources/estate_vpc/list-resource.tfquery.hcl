list "estate_vpc" "all" {
  provider         = estate
  include_resource = true
}

list "estate_vpc" "staging" {
  provider = estate

  config {
    tofu_estate = "networking-staging"
    region      = "eu-west-1"
  }
}
