resource "random_pet" "name" {}

resource "estate_vpc" "main" {
  tofu_address = "estate_vpc.main"
  cidr_block   = "10.0.0.0/16"
  tags         = { Name = random_pet.name.id }
}

resource "estate_subnet" "main" {
  count        = 2
  tofu_address = "estate_subnet.main"
  tofu_key     = count.index
  vpc_id       = estate_vpc.main.id
  cidr_block   = "10.0.${count.index}.0/24"
}

resource "estate_iam_role" "app" {
  tofu_address          = "estate_iam_role.app"
  name                  = "app-${random_pet.name.id}"
  force_detach_policies = true
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "estate_iam_role_policy" "app" {
  role   = estate_iam_role.app.name
  name   = "read"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "estate_iam_role_policy_attachment" "app" {
  role       = estate_iam_role.app.name
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}

resource "estate_route53_zone" "main" {
  tofu_address = "estate_route53_zone.main"
  name         = "shop.test"
}

resource "estate_route53_record" "www" {
  zone_id = estate_route53_zone.main.zone_id
  name    = "www"
  type    = "A"
  ttl     = 60
  records = ["192.0.2.1"]
}
