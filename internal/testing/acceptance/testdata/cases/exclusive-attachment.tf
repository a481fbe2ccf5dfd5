# This type detaches the policy from all other roles, including those of other estates, so it gets a warning.

provider "aws" {
  estate            = "b"
  s3_use_path_style = true
}

resource "aws_iam_role" "r" {
  name               = "b"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = { Service = "ec2.amazonaws.com" }, Action = "sts:AssumeRole" }] })
}

resource "aws_iam_policy_attachment" "r" {
  name       = "x"
  roles      = [aws_iam_role.r.name]
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}
