# Recovery finds an instance profile with a generated name through IAM.

resource "aws_iam_instance_profile" "node" {
  name_prefix = "node-"
}
