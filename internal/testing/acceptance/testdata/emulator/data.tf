resource "aws_kinesis_stream" "this" {
  name        = "events"
  shard_count = 1
}

resource "aws_glue_connection" "this" {
  name            = "network"
  connection_type = "NETWORK"
}

resource "aws_scheduler_schedule_group" "this" {
  name = "nightly"
}

resource "aws_cloudwatch_query_definition" "this" {
  name         = "errors"
  query_string = "fields @message"
}

resource "aws_config_configuration_recorder" "this" {
  role_arn = "arn:aws:iam::111122223333:role/config"
}

resource "aws_config_config_rule" "this" {
  name = "versioning"
  source {
    owner             = "AWS"
    source_identifier = "S3_BUCKET_VERSIONING_ENABLED"
  }
  depends_on = [aws_config_configuration_recorder.this]
}

resource "aws_dynamodb_table" "limited" {
  name         = "limited"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }

  on_demand_throughput {
    max_read_request_units  = 5
    max_write_request_units = 2
  }
}
