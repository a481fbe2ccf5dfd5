resource "aws_sqs_queue" "this" {
  name = "types"
}

resource "aws_sns_topic" "this" {
  name = "types"
}

resource "aws_kinesis_stream" "this" {
  name        = "types"
  shard_count = 1
}

resource "aws_kinesis_firehose_delivery_stream" "this" {
  name        = "types"
  destination = "extended_s3"

  extended_s3_configuration {
    role_arn   = aws_iam_role.this.arn
    bucket_arn = aws_s3_bucket.this.arn
  }
}

resource "aws_kinesis_video_stream" "this" {
  name = "types"
}

resource "aws_kinesisanalyticsv2_application" "this" {
  name                   = "types"
  runtime_environment    = "SQL-1_0"
  service_execution_role = aws_iam_role.this.arn
}

resource "aws_mq_broker" "this" {
  broker_name        = "types"
  engine_type        = "RabbitMQ"
  engine_version     = "3.13"
  host_instance_type = "mq.t3.micro"

  user {
    username = "types"
    password = "types-types-types"
  }
}

resource "aws_mq_configuration" "this" {
  name           = "types"
  engine_type    = "ActiveMQ"
  engine_version = "5.18"
  data           = "<broker xmlns=\"http://activemq.apache.org/schema/core\"></broker>"
}

resource "aws_msk_cluster" "this" {
  cluster_name           = "types"
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 2

  broker_node_group_info {
    instance_type   = "kafka.t3.small"
    client_subnets  = [aws_subnet.this.id, aws_subnet.other.id]
    security_groups = [aws_security_group.this.id]
  }

  timeouts {
    create = "1m"
  }
}

resource "aws_cloudwatch_event_bus" "this" {
  name = "types"
}

resource "aws_cloudwatch_event_rule" "this" {
  name                = "types"
  schedule_expression = "rate(1 day)"
}

resource "aws_scheduler_schedule_group" "this" {
  name = "types"
}

resource "aws_pipes_pipe" "this" {
  name     = "types"
  role_arn = aws_iam_role.this.arn
  source   = aws_sqs_queue.this.arn
  target   = aws_sns_topic.this.arn
}

resource "aws_sfn_activity" "this" {
  name = "types"
}

resource "aws_sfn_state_machine" "this" {
  name       = "types"
  role_arn   = aws_iam_role.this.arn
  definition = jsonencode({ StartAt = "End", States = { End = { Type = "Succeed" } } })
}

resource "aws_sesv2_configuration_set" "this" {
  configuration_set_name = "types"
}

resource "aws_sesv2_email_identity" "this" {
  email_identity = "types.example"
}

resource "aws_sesv2_contact_list" "this" {
  contact_list_name = "types"
}

resource "aws_sesv2_dedicated_ip_pool" "this" {
  pool_name = "types"
}

resource "aws_pinpoint_app" "this" {
  name = "types"
}

resource "aws_iot_policy" "this" {
  name = "types"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "iot:Connect", Resource = "*" }]
  })
}

resource "aws_iot_thing_type" "this" {
  name = "types"
}

resource "aws_iot_thing_group" "this" {
  name = "types"
}

resource "aws_iot_billing_group" "this" {
  name = "types"
}

resource "aws_iot_role_alias" "this" {
  alias    = "types"
  role_arn = aws_iam_role.this.arn
}

resource "aws_iot_topic_rule" "this" {
  name        = "types"
  enabled     = true
  sql         = "SELECT * FROM 'types'"
  sql_version = "2016-03-23"
}

resource "aws_ivs_channel" "this" {
  name = "types"
}

resource "aws_media_store_container" "this" {
  name = "types"
}

resource "aws_medialive_input" "this" {
  name                  = "types"
  type                  = "UDP_PUSH"
  input_security_groups = ["1234567"]
}
