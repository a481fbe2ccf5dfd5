# Recovery does not write the placeholders over secrets that were set outside Terraform.

provider "aws" {
  estate            = "shop"
  s3_use_path_style = true
}

resource "aws_ssm_parameter" "key" {
  name  = "/key"
  type  = "SecureString"
  value = "CHANGEME"
  lifecycle { ignore_changes = [value] }
}

resource "aws_secretsmanager_secret" "db" { name = "db" }

resource "aws_secretsmanager_secret_version" "db" {
  secret_id     = aws_secretsmanager_secret.db.id
  secret_string = "CHANGEME"
  lifecycle { ignore_changes = [secret_string] }
}
