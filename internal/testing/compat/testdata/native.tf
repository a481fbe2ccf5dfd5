# The estate name and a default tag come from the environment.
provider "estate" {}

resource "estate_vpc" "main" {
  cidr_block   = "10.0.0.0/16"
  tags         = { Name = "main" }
  tofu_address = "estate_vpc.main"
}

resource "estate_subnet" "site" {
  count             = 2
  vpc_id            = estate_vpc.main.id
  cidr_block        = "10.0.${count.index}.0/24"
  availability_zone = "eu-west-1a"
  tofu_key          = count.index
  tofu_address      = "estate_subnet.site"
}

# One key needs escaping, and the other more than one tag.
resource "estate_eip" "named" {
  for_each     = toset(["web shop.a:b", format("%0300d-long", 0)])
  domain       = "vpc"
  tofu_key     = each.key
  tofu_address = "estate_eip.named"
}

# The provider infers these addresses.
resource "estate_vpc" "inferred" {
  cidr_block = "10.1.0.0/16"
}

resource "estate_subnet" "counted" {
  count             = 2
  vpc_id            = estate_vpc.inferred.id
  cidr_block        = "10.1.${count.index}.0/24"
  availability_zone = "eu-west-1a"
}

resource "estate_cloudwatch_log_group" "keyed" {
  for_each = toset(["jobs", "web.a"])
  name     = each.key
}

resource "estate_cloudwatch_log_group" "app" {
  name_prefix       = "app-"
  retention_in_days = 7
  tofu_address      = "estate_cloudwatch_log_group.app"
}

resource "estate_iam_role" "app" {
  name = "app"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
  tofu_address = "estate_iam_role.app"
}

resource "estate_iam_role_policy" "read" {
  name   = "read"
  role   = estate_iam_role.app.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "estate_iam_role_policy_attachment" "deny" {
  role       = estate_iam_role.app.name
  policy_arn = "arn:aws:iam::aws:policy/AWSDenyAll"
}

resource "estate_security_group" "web" {
  vpc_id       = estate_vpc.main.id
  tofu_address = "estate_security_group.web"
}

resource "estate_internet_gateway" "main" {
  vpc_id       = estate_vpc.main.id
  tofu_address = "estate_internet_gateway.main"
}

resource "estate_s3_bucket" "files" {
  bucket       = "files-111122223333"
  tofu_address = "estate_s3_bucket.files"
}

resource "estate_route53_zone" "main" {
  name         = "shop.test"
  tofu_address = "estate_route53_zone.main"
}

resource "estate_route53_record" "www" {
  zone_id = estate_route53_zone.main.zone_id
  name    = "www"
  type    = "A"
  ttl     = 60
  records = ["192.0.2.1"]
}

locals {
  address = provider::estate::address("module.site[\"a.b c\"]", "aws_subnet", "private", 0)
  tags    = provider::estate::marker_tags("shop", local.address, 0)
}

# A function that returns another result makes the plan non-empty.
output "functions" {
  value = {
    address          = local.address
    address_covers   = provider::estate::address_covers("module.site", local.address)
    escape_address   = provider::estate::escape_address(local.address)
    grant_policy     = provider::estate::grant_policy("shop", ["ec2:CreateVpc", "ec2:DeleteVpc", "ec2:CreateTags"])
    marker_tags      = local.tags
    parse_address    = provider::estate::parse_address(local.address)
    parse_marker     = provider::estate::parse_marker(local.tags)
    protect_policy   = jsondecode(provider::estate::protect_policy(["arn:aws:iam::*:role/ci"])).Statement[*].Sid
    unescape_address = provider::estate::unescape_address(local.tags["tofu-address"])
  }
}
