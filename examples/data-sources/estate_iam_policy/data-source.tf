# By its address, out of another estate.
data "estate_iam_policy" "shared" {
  tofu_estate  = "identity"
  tofu_address = "estate_iam_policy.main"
}

# By its ARN.
data "estate_iam_policy" "example" {
  arn = "arn:aws:iam::123456789012:policy/example"
}
