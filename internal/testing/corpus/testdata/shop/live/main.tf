terraform {
  required_version = "1.0.0"

  backend "s3" {
    bucket         = "shop.states"
    dynamodb_table = "locks"
    assume_role    = { role_arn = "arn:aws:iam::333333333333:role/state" }
  }
}

provider "aws" {
  profile             = "shop"
  allowed_account_ids = ["111111111111"]
}

provider "aws" {
  alias               = "orders"
  allowed_account_ids = ["222222222222"]

  assume_role {
    role_arn = "arn:aws:iam::222222222222:role/deploy"
  }
}

variable "topic" {}

data "terraform_remote_state" "names" {
  backend = "s3"
  config  = { bucket = "shop-names", key = "names.tfstate", profile = "states" }
}

# This exists already, and is imported.
resource "aws_sns_topic" "alerts" {
  name = var.topic
}

resource "aws_iam_policy" "publish" {
  name_prefix = terraform.workspace
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sns:Publish", Resource = aws_sns_topic.alerts.arn }]
  })
}

module "queue" {
  source    = "../modules/queue"
  providers = { aws = aws.orders }
  name      = data.terraform_remote_state.names.outputs.queue
}
