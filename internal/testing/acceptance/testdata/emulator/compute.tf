resource "aws_iam_role" "compute" {
  name = "compute"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = ["batch.amazonaws.com", "lambda.amazonaws.com"] } }]
  })
}

resource "aws_s3_bucket" "code" {
  bucket_prefix = "code"
}

# An empty ZIP archive.
resource "aws_s3_object" "code" {
  bucket         = aws_s3_bucket.code.id
  key            = "code.zip"
  content_base64 = "UEsFBgAAAAAAAAAAAAAAAAAAAAAAAA=="
}

resource "aws_lambda_layer_version" "this" {
  layer_name = "libraries"
  s3_bucket  = aws_s3_object.code.bucket
  s3_key     = aws_s3_object.code.key
}

resource "aws_lambda_function" "this" {
  function_name = "worker"
  role          = aws_iam_role.compute.arn
  runtime       = "python3.12"
  handler       = "main.handle"
  s3_bucket     = aws_s3_object.code.bucket
  s3_key        = aws_s3_object.code.key
  layers        = [aws_lambda_layer_version.this.arn, "arn:aws:lambda:us-east-1:580247275435:layer:LambdaInsightsExtension:53"]
  publish       = true
}

resource "aws_lambda_provisioned_concurrency_config" "this" {
  function_name                     = aws_lambda_function.this.function_name
  qualifier                         = "1"
  provisioned_concurrent_executions = 1
}

resource "aws_batch_compute_environment" "this" {
  name         = "jobs"
  type         = "UNMANAGED"
  service_role = aws_iam_role.compute.arn
}

resource "aws_batch_job_queue" "this" {
  name     = "jobs"
  state    = "ENABLED"
  priority = 1
  compute_environment_order {
    order               = 1
    compute_environment = aws_batch_compute_environment.this.arn
  }
}

resource "aws_batch_job_definition" "this" {
  name                 = "job"
  type                 = "container"
  container_properties = jsonencode({ image = "busybox", vcpus = 1, memory = 128 })
}
