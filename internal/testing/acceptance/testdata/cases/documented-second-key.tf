# An access key's secret cannot be read back. Recovery stops until the user allows a second key.

resource "aws_iam_user" "robot" {
  name = "robot"
}

resource "aws_iam_access_key" "robot" {
  user = aws_iam_user.robot.name
}
