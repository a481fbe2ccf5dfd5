# Untaggable types that are looked up only during a recovery, with their parents.

resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
}

# Imported by identity.

resource "aws_dynamodb_table" "orders" {
  name         = "orders"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_dynamodb_resource_policy" "orders" {
  resource_arn = aws_dynamodb_table.orders.arn
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Deny", Principal = "*", Action = "dynamodb:Scan", Resource = "*" }]
  })
}

resource "aws_config_configuration_recorder" "main" {
  role_arn = "arn:aws:iam::111122223333:role/config"
}

resource "aws_config_delivery_channel" "main" {
  s3_bucket_name = "config"
  depends_on     = [aws_config_configuration_recorder.main]
}

resource "aws_glue_resource_policy" "far" {
  region = "ap-south-1"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Deny", Principal = "*", Action = "glue:CreateTable", Resource = "*" }]
  })
}

resource "aws_cloudfront_key_value_store" "redirects" {
  name    = "redirects"
  comment = "Redirects"
}

# Found by a list resource.

resource "aws_route53_resolver_rule" "internal" {
  name        = "internal"
  domain_name = "internal.example.com"
  rule_type   = "SYSTEM"
}

resource "aws_route53_resolver_rule_association" "internal" {
  resolver_rule_id = aws_route53_resolver_rule.internal.id
  vpc_id           = aws_vpc.main.id
}

# Imported by an ID from the type table.

resource "aws_cognito_user_pool" "users" {
  name = "users"
}

resource "aws_cognito_user_group" "admins" {
  user_pool_id = aws_cognito_user_pool.users.id
  name         = "admins"
}

resource "aws_glue_catalog_database" "lake" {
  name = "lake"
}

resource "aws_glue_catalog_table" "events" {
  database_name = aws_glue_catalog_database.lake.name
  name          = "events"
}

resource "aws_ses_template" "welcome" {
  name    = "welcome"
  subject = "Welcome"
  text    = "Hello"
  html    = "Hello"
}

# Found by a data source or a search.

resource "aws_cognito_user_pool_client" "app" {
  for_each     = toset(["web", "mobile"])
  user_pool_id = aws_cognito_user_pool.users.id
  name         = each.key
}

resource "aws_identitystore_group" "staff" {
  identity_store_id = "d-1234567890"
  display_name      = "staff"
}

resource "aws_cloudfront_origin_access_control" "site" {
  name                              = "site"
  origin_access_control_origin_type = "s3"
  signing_behavior                  = "always"
  signing_protocol                  = "sigv4"
}
