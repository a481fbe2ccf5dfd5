# Recovery adopts these untaggable resources in one apply.

resource "aws_iam_user" "ops" {
  name = "ops"
}

resource "aws_iam_user_login_profile" "ops" {
  user = aws_iam_user.ops.name
}

resource "aws_iam_user_ssh_key" "ops" {
  username   = aws_iam_user.ops.name
  encoding   = "SSH"
  public_key = "ssh-rsa AAAAplaceholder"
}

resource "aws_cloudwatch_event_connection" "hook" {
  name               = "hook"
  authorization_type = "API_KEY"
  auth_parameters {
    api_key {
      key   = "k"
      value = "v"
    }
  }
}
