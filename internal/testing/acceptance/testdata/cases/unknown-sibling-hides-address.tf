# A name that is unknown in the plan does not keep other resources of the type from being recovered.

resource "terraform_data" "team" {
  input = "blue"
}

resource "aws_cloudwatch_log_group" "team" {
  name = terraform_data.team.output
}

resource "aws_cloudwatch_log_group" "audit" {
  name = "audit"
}

resource "aws_cloudwatch_log_group" "billing" {
  name = "billing"
}
