# Recovery adopts the function in one apply, although source_code_hash is unknown in the plan.

resource "terraform_data" "release" {
  input = "r1"
}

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
  function_name    = "job"
  role             = aws_iam_role.job.arn
  runtime          = "python3.12"
  handler          = "job.run"
  filename         = data.archive_file.code.output_path
  source_code_hash = base64sha256(terraform_data.release.output)
}
