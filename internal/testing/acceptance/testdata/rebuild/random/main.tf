resource "random_pet" "name" {}

resource "random_uuid" "deployment" {}

resource "random_string" "alias" {
  length  = 4
  special = false
}

resource "random_integer" "network" {
  min = 1
  max = 200
}

resource "random_password" "database" {
  length = 20
}

locals {
  name = "shop-${random_pet.name.id}"
}

module "topic" {
  source   = "./topic"
  for_each = toset(["in", "out"])
  prefix   = "${local.name}-${each.key}"
}

resource "aws_vpc" "main" {
  cidr_block = "10.${random_integer.network.result}.0.0/16"
  tags       = { Name = local.name, Deployment = random_uuid.deployment.result, Directory = basename(abspath(path.root)) }
}

resource "aws_kms_key" "main" {
  deletion_window_in_days = 7
}

resource "aws_kms_alias" "main" {
  name          = "alias/${random_string.alias.result}"
  target_key_id = aws_kms_key.main.key_id
}

resource "aws_secretsmanager_secret" "database" {
  name                    = local.name
  recovery_window_in_days = 0
}

resource "aws_secretsmanager_secret_version" "database" {
  secret_id     = aws_secretsmanager_secret.database.id
  secret_string = jsonencode({ user = "shop", password = random_password.database.result })

  lifecycle {
    ignore_changes = [secret_string]
  }
}

resource "terraform_data" "network" {
  input = { id = aws_vpc.main.id, password = random_password.database.result }
}

data "aws_vpc" "main" {
  id = terraform_data.network.output.id
}

resource "local_file" "network" {
  filename = "${path.module}/network.txt"
  content  = data.aws_vpc.main.cidr_block
}

output "topics" {
  value = { for key, topic in module.topic : key => topic.name }
}

output "password" {
  value     = random_password.database.result
  sensitive = true
}
