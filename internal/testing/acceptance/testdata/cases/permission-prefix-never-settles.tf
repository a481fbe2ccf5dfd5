# The statement id keeps its prefix, and the plan after the first apply is empty.

data "archive_file" "code" {
  type                    = "zip"
  output_path             = "${path.module}/code.zip"
  source_content          = "def run(e, c): pass"
  source_content_filename = "job.py"
}

resource "aws_iam_role" "job" {
  name               = "job"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
}

resource "aws_lambda_function" "job" {
  function_name = "job"
  role          = aws_iam_role.job.arn
  runtime       = "python3.12"
  handler       = "job.run"
  filename      = data.archive_file.code.output_path
}

resource "aws_lambda_permission" "events" {
  statement_id_prefix = "events-"
  function_name       = aws_lambda_function.job.function_name
  action              = "lambda:InvokeFunction"
  principal           = "events.amazonaws.com"
  lifecycle { create_before_destroy = true }
}
