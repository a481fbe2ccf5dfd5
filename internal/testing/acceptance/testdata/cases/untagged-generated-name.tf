# Recovery finds untaggable resources with generated names through their parents.

resource "aws_iam_role" "worker" {
  name               = "worker"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }] })
}

resource "aws_iam_role_policy" "prefixed" {
  name_prefix = "read-"
  role        = aws_iam_role.worker.name
  policy      = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Resource = "*" }] })
}

resource "aws_iam_role_policy" "nameless" {
  role   = aws_iam_role.worker.name
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:PutObject", Resource = "*" }] })
}

resource "aws_kms_key" "data" {}

resource "aws_kms_alias" "prefixed" {
  name_prefix   = "alias/data-"
  target_key_id = aws_kms_key.data.key_id
}
