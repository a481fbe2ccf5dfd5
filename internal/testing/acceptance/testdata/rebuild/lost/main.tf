resource "tls_private_key" "deploy" {
  algorithm = "ED25519"
}

resource "aws_key_pair" "deploy" {
  key_name   = "deploy"
  public_key = tls_private_key.deploy.public_key_openssh
}

resource "aws_iam_user" "ci" {
  name = "ci"
}

resource "aws_iam_access_key" "ci" {
  user = aws_iam_user.ci.name
}

resource "aws_ssm_parameter" "secret" {
  name  = "secret"
  type  = "SecureString"
  value = aws_iam_access_key.ci.secret
}

# AWS does not return recovery_window_in_days.
resource "random_integer" "window" {
  min = 7
  max = 29
}

resource "random_password" "hashed" {
  length = 16
}

resource "aws_secretsmanager_secret" "main" {
  name                    = "main"
  description             = sha256(random_password.hashed.result)
  recovery_window_in_days = random_integer.window.result
}

resource "null_resource" "migration" {
  provisioner "local-exec" {
    command = "echo ran >> migration.log"
  }
}

data "aws_partition" "current" {
  depends_on = [null_resource.migration]
}

resource "aws_iam_user_policy_attachment" "ci" {
  user       = aws_iam_user.ci.name
  policy_arn = "arn:${data.aws_partition.current.partition}:iam::aws:policy/ReadOnlyAccess"
}

# Its only use is unknown as long as the migration is pending.
resource "random_pet" "topic" {}

resource "aws_sns_topic" "main" {
  name = "${data.aws_partition.current.partition}-${random_pet.topic.id}"
}

# The test changes one of the two tags.
resource "random_id" "disputed" {
  byte_length = 4
}

resource "aws_vpc" "main" {
  count      = 2
  cidr_block = "10.${count.index}.0.0/16"
  tags       = { Build = random_id.disputed.hex }
}
