# A resource is older than a tag policy that it violates. Turning protection on succeeds, and new resources must comply.

resource "aws_cloudwatch_log_group" "old" {
  name = "old"
}
