# The superuser creates the role admin, with a password that only AWS stores. That role creates everything else.

terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
}

variable "server" {
  type = object({ port = number, password = string })
}

provider "postgresql" {
  alias    = "bootstrap"
  host     = "127.0.0.1"
  port     = var.server.port
  sslmode  = "disable"
  password = var.server.password
}

provider "postgresql" {
  host     = "127.0.0.1"
  port     = var.server.port
  sslmode  = "disable"
  username = postgresql_role.admin.name
  password = aws_ssm_parameter.password["admin"].value
}

resource "random_password" "role" {
  for_each = toset(["admin", "app"])
  length   = 24
  special  = false
}

resource "aws_ssm_parameter" "password" {
  for_each = toset(["admin", "app"])
  name     = "/postgresql/${each.key}"
  type     = "SecureString"
  value    = random_password.role[each.key].result
}

resource "postgresql_role" "admin" {
  provider  = postgresql.bootstrap
  name      = "admin"
  login     = true
  superuser = true
  password  = random_password.role["admin"].result
}

resource "postgresql_role" "readers" {
  name = "Readers"
}

resource "postgresql_role" "app" {
  name                = "app"
  login               = true
  password            = random_password.role["app"].result
  search_path         = ["sales", "public"]
  skip_reassign_owned = true
}

# No read returns the template, and a change of it replaces the database.
resource "postgresql_database" "shop" {
  name     = "shop"
  owner    = postgresql_role.app.name
  template = "template1"
}

resource "postgresql_database" "archive" {
  name = "archive"
}

resource "postgresql_schema" "sales" {
  for_each     = { shop = postgresql_database.shop.name, archive = postgresql_database.archive.name }
  name         = "sales"
  database     = each.value
  drop_cascade = true
}

resource "postgresql_extension" "citext" {
  name     = "citext"
  database = postgresql_database.shop.name
  schema   = postgresql_schema.sales["shop"].name
}

# The provider rejects the import ID of a name with a dot.
resource "postgresql_schema" "versioned" {
  name     = "api.v2"
  database = postgresql_database.shop.name
}

# These two are in the provider's database, which the provider block leaves at its default.
resource "postgresql_schema" "jobs" {
  name = "jobs"
}

resource "postgresql_extension" "trigrams" {
  name = "pg_trgm"
}

# This type cannot be imported.
resource "postgresql_grant" "connect" {
  role        = postgresql_role.app.name
  database    = postgresql_database.shop.name
  object_type = "database"
  privileges  = ["CONNECT"]
}
