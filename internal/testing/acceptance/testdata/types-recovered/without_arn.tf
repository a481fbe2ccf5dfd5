# It has no arn attribute, so setup derives the ARN.
resource "aws_ssm_maintenance_window" "this" {
  name     = "nightly"
  schedule = "cron(0 2 * * ? *)"
  duration = 3
  cutoff   = 1
}
