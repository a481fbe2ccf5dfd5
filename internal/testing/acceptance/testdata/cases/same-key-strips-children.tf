# Another estate that uses this backend key by mistake is refused before it detaches the policy.

provider "aws" {
  estate            = "a"
  s3_use_path_style = true
}

terraform {
  backend "s3" {
    bucket         = "state-111122223333"
    key            = "same"
    use_path_style = true
  }
}

resource "aws_iam_role" "r" {
  name               = "app"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Principal = { Service = "ec2.amazonaws.com" }, Action = "sts:AssumeRole" }] })
}

resource "aws_iam_role_policy_attachment" "r" {
  role       = aws_iam_role.r.name
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
}
