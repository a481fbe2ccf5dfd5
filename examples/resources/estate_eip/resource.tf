resource "estate_eip" "example" {
  domain = "vpc"
}
