# What has no tags, below, hangs on what has them, here.

locals {
  trust  = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "lambda.amazonaws.com" } }] })
  allow  = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:ListAllMyBuckets", Resource = "*" }] })
  anyone = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "*", Principal = "*", Resource = "*" }] })
  image  = "111122223333.dkr.ecr.eu-west-1.amazonaws.com/untagged:1"
}

resource "aws_vpc" "a" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "a" {
  vpc_id            = aws_vpc.a.id
  cidr_block        = "10.0.1.0/24"
  availability_zone = "eu-west-1a"
}

resource "aws_subnet" "b" {
  vpc_id            = aws_vpc.a.id
  cidr_block        = "10.0.2.0/24"
  availability_zone = "eu-west-1b"
}

resource "aws_internet_gateway" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_route_table" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_security_group" "a" {
  name   = "untagged"
  vpc_id = aws_vpc.a.id
}

resource "aws_network_acl" "a" {
  vpc_id = aws_vpc.a.id
}

resource "aws_vpc_endpoint" "a" {
  vpc_id       = aws_vpc.a.id
  service_name = "com.amazonaws.eu-west-1.s3"
}

resource "aws_ec2_transit_gateway" "a" {}

resource "aws_ec2_transit_gateway_route_table" "a" {
  transit_gateway_id = aws_ec2_transit_gateway.a.id
}

resource "aws_instance" "a" {
  ami           = "ami-12c6146b"
  instance_type = "t3.micro"
  subnet_id     = aws_subnet.a.id
}

resource "aws_ebs_volume" "a" {
  availability_zone = "eu-west-1a"
  size              = 1
}

resource "aws_network_interface" "a" {
  subnet_id = aws_subnet.a.id
}

resource "aws_eip" "a" {
  domain = "vpc"
}

resource "aws_iam_role" "a" {
  name               = "untagged"
  assume_role_policy = local.trust
}

resource "aws_iam_user" "a" {
  name = "untagged"
}

resource "aws_iam_policy" "a" {
  name   = "untagged"
  policy = local.allow
}

resource "aws_kms_key" "a" {
  description = "untagged"
}

resource "aws_secretsmanager_secret" "a" {
  name = "untagged"
}

resource "aws_sqs_queue" "a" {
  name = "untagged"
}

resource "aws_sns_topic" "a" {
  name = "untagged"
}

resource "aws_cloudwatch_event_rule" "a" {
  name                = "untagged"
  schedule_expression = "rate(1 day)"
}

resource "aws_cloudwatch_log_group" "a" {
  name = "untagged"
}

resource "aws_lambda_function" "a" {
  function_name = "untagged"
  role          = aws_iam_role.a.arn
  package_type  = "Image"
  image_uri     = local.image
}

resource "aws_scheduler_schedule_group" "a" {
  name = "untagged"
}

resource "aws_ecr_repository" "a" {
  name = "untagged"
}

resource "aws_ecs_cluster" "a" {
  name = "untagged"
}

resource "aws_launch_template" "a" {
  name          = "untagged"
  instance_type = "t3.micro"
}

resource "aws_autoscaling_group" "a" {
  name               = "untagged"
  availability_zones = ["eu-west-1a"]
  min_size           = 0
  max_size           = 0

  launch_template {
    id = aws_launch_template.a.id
  }
}

resource "aws_lb" "a" {
  name     = "untagged"
  subnets  = [aws_subnet.a.id, aws_subnet.b.id]
  internal = true
}

resource "aws_lb_target_group" "a" {
  name     = "untagged"
  port     = 80
  protocol = "HTTP"
  vpc_id   = aws_vpc.a.id
}

resource "aws_efs_file_system" "a" {
  creation_token = "untagged"
}

resource "aws_s3_bucket" "a" {
  bucket              = "untagged-%[1]s"
  object_lock_enabled = true
}

resource "aws_s3_bucket" "b" {
  bucket = "untagged-b-%[1]s"
}

resource "aws_route53_zone" "a" {
  name = "untagged.example"
}

resource "aws_acm_certificate" "a" {
  domain_name       = "untagged.example"
  validation_method = "DNS"
}

resource "aws_wafv2_web_acl" "a" {
  name  = "untagged"
  scope = "REGIONAL"

  default_action {
    allow {}
  }

  visibility_config {
    cloudwatch_metrics_enabled = false
    metric_name                = "untagged"
    sampled_requests_enabled   = false
  }
}

resource "aws_db_instance" "a" {
  identifier          = "untagged"
  engine              = "postgres"
  instance_class      = "db.t3.micro"
  allocated_storage   = 5
  username            = "untagged"
  password            = "untagged-untagged"
  skip_final_snapshot = true
}

resource "aws_lb_listener" "a" {
  load_balancer_arn = aws_lb.a.arn
  port              = 443
  protocol          = "HTTPS"
  certificate_arn   = aws_acm_certificate.a.arn

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.a.arn
  }
}

resource "aws_acm_certificate" "b" {
  domain_name       = "b.untagged.example"
  validation_method = "DNS"
}

# EC2

resource "aws_eip_association" "a" {
  allocation_id        = aws_eip.a.id
  network_interface_id = aws_network_interface.a.id
}

resource "aws_route" "a" {
  route_table_id         = aws_route_table.a.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.a.id
}

resource "aws_route_table_association" "a" {
  route_table_id = aws_route_table.a.id
  subnet_id      = aws_subnet.a.id
}

resource "aws_security_group_rule" "a" {
  security_group_id = aws_security_group.a.id
  type              = "ingress"
  protocol          = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_blocks       = ["10.0.0.0/8"]
}

resource "aws_network_acl_rule" "a" {
  network_acl_id = aws_network_acl.a.id
  rule_number    = 100
  protocol       = "tcp"
  rule_action    = "allow"
  cidr_block     = "10.0.0.0/8"
  from_port      = 443
  to_port        = 443
}

resource "aws_vpc_endpoint_route_table_association" "a" {
  vpc_endpoint_id = aws_vpc_endpoint.a.id
  route_table_id  = aws_route_table.a.id
}

resource "aws_ec2_transit_gateway_route" "a" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway_route_table.a.id
  destination_cidr_block         = "10.2.0.0/16"
  blackhole                      = true
}

resource "aws_volume_attachment" "a" {
  device_name = "/dev/sdh"
  volume_id   = aws_ebs_volume.a.id
  instance_id = aws_instance.a.id
}

# Load balancers, scaling and containers

resource "aws_lb_listener_certificate" "a" {
  listener_arn    = aws_lb_listener.a.arn
  certificate_arn = aws_acm_certificate.b.arn
}

resource "aws_lb_target_group_attachment" "a" {
  target_group_arn = aws_lb_target_group.a.arn
  target_id        = aws_instance.a.id
}

resource "aws_autoscaling_policy" "a" {
  name                   = "untagged"
  autoscaling_group_name = aws_autoscaling_group.a.name
  adjustment_type        = "ChangeInCapacity"
  scaling_adjustment     = 1
}

resource "aws_autoscaling_schedule" "a" {
  scheduled_action_name  = "untagged"
  autoscaling_group_name = aws_autoscaling_group.a.name
  recurrence             = "0 6 * * *"
  min_size               = 0
  max_size               = 0
  desired_capacity       = 0
}

resource "aws_autoscaling_lifecycle_hook" "a" {
  name                   = "untagged"
  autoscaling_group_name = aws_autoscaling_group.a.name
  lifecycle_transition   = "autoscaling:EC2_INSTANCE_LAUNCHING"
}

resource "aws_ecr_lifecycle_policy" "a" {
  repository = aws_ecr_repository.a.name
  policy     = jsonencode({ rules = [{ rulePriority = 1, selection = { tagStatus = "untagged", countType = "imageCountMoreThan", countNumber = 1 }, action = { type = "expire" } }] })
}

resource "aws_ecr_repository_policy" "a" {
  repository = aws_ecr_repository.a.name
  policy     = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "ecr:*", Principal = "*" }] })
}

resource "aws_ecs_cluster_capacity_providers" "a" {
  cluster_name       = aws_ecs_cluster.a.name
  capacity_providers = ["FARGATE"]
}

# Functions, events and messages

resource "aws_lambda_layer_version" "a" {
  layer_name = "untagged"
  filename   = "main.tf"
}

resource "aws_lambda_permission" "a" {
  function_name = aws_lambda_function.a.function_name
  action        = "lambda:InvokeFunction"
  principal     = "events.amazonaws.com"
}

resource "aws_lambda_alias" "a" {
  name             = "untagged"
  function_name    = aws_lambda_function.a.function_name
  function_version = "$LATEST"
}

resource "aws_lambda_function_event_invoke_config" "a" {
  function_name          = aws_lambda_function.a.function_name
  maximum_retry_attempts = 1
}

resource "aws_lambda_function_url" "a" {
  function_name      = aws_lambda_function.a.function_name
  authorization_type = "NONE"
}

resource "aws_cloudwatch_event_target" "a" {
  rule = aws_cloudwatch_event_rule.a.name
  arn  = aws_sqs_queue.a.arn
}

resource "aws_sns_topic_policy" "a" {
  arn    = aws_sns_topic.a.arn
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Sid = "a", Effect = "Allow", Action = "sns:Publish", Principal = "*", Resource = aws_sns_topic.a.arn }] })
}

resource "aws_sns_topic_subscription" "a" {
  topic_arn = aws_sns_topic.a.arn
  protocol  = "sqs"
  endpoint  = aws_sqs_queue.a.arn
}

resource "aws_scheduler_schedule" "a" {
  name                = "untagged"
  group_name          = aws_scheduler_schedule_group.a.name
  schedule_expression = "rate(1 day)"

  flexible_time_window {
    mode = "OFF"
  }

  target {
    arn      = aws_sqs_queue.a.arn
    role_arn = aws_iam_role.a.arn
  }
}

# Logs and dashboards

resource "aws_cloudwatch_log_metric_filter" "a" {
  name           = "untagged"
  log_group_name = aws_cloudwatch_log_group.a.name
  pattern        = "ERROR"

  metric_transformation {
    name      = "errors"
    namespace = "untagged"
    value     = "1"
  }
}

resource "aws_cloudwatch_log_stream" "a" {
  name           = "untagged"
  log_group_name = aws_cloudwatch_log_group.a.name
}

resource "aws_cloudwatch_log_resource_policy" "a" {
  policy_name     = "untagged"
  policy_document = local.anyone
}

resource "aws_cloudwatch_log_subscription_filter" "a" {
  name            = "untagged"
  log_group_name  = aws_cloudwatch_log_group.a.name
  filter_pattern  = ""
  destination_arn = aws_lambda_function.a.arn
}

# Identities, keys and secrets

resource "aws_lakeformation_permissions" "a" {
  principal        = aws_iam_role.a.arn
  permissions      = ["CREATE_DATABASE"]
  catalog_resource = true
}

resource "aws_iam_access_key" "a" {
  user = aws_iam_user.a.name
}

resource "aws_iam_account_password_policy" "a" {
  minimum_password_length = 20
}

resource "aws_iam_policy_attachment" "a" {
  name       = "untagged"
  policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
  roles      = [aws_iam_role.a.name]
}

resource "aws_iam_role_policy" "a" {
  name   = "untagged"
  role   = aws_iam_role.a.name
  policy = local.allow
}

resource "aws_iam_role_policy_attachment" "a" {
  role       = aws_iam_role.a.name
  policy_arn = aws_iam_policy.a.arn
}

resource "aws_iam_user_policy" "a" {
  name   = "untagged"
  user   = aws_iam_user.a.name
  policy = local.allow
}

resource "aws_iam_user_policy_attachment" "a" {
  user       = aws_iam_user.a.name
  policy_arn = aws_iam_policy.a.arn
}

resource "aws_kms_alias" "a" {
  name          = "alias/untagged"
  target_key_id = aws_kms_key.a.id
}

resource "aws_kms_grant" "a" {
  key_id            = aws_kms_key.a.id
  grantee_principal = aws_iam_role.a.arn
  operations        = ["Decrypt"]
}

resource "aws_kms_key_policy" "a" {
  key_id = aws_kms_key.a.id
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "kms:*", Principal = "*", Resource = "*" }] })
}

resource "aws_secretsmanager_secret_policy" "a" {
  secret_arn = aws_secretsmanager_secret.a.arn
  policy     = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "secretsmanager:GetSecretValue", Principal = "*", Resource = "*" }] })
}

resource "aws_secretsmanager_secret_version" "a" {
  secret_id     = aws_secretsmanager_secret.a.id
  secret_string = "untagged"
}

# Names, the edge and sharing

resource "aws_wafv2_web_acl_logging_configuration" "a" {
  resource_arn            = aws_wafv2_web_acl.a.arn
  log_destination_configs = ["arn:aws:firehose:eu-west-1:111122223333:deliverystream/aws-waf-logs-untagged"]
}

resource "aws_wafv2_web_acl_association" "a" {
  resource_arn = aws_lb.a.arn
  web_acl_arn  = aws_wafv2_web_acl.a.arn
}

resource "aws_route53_record" "a" {
  zone_id = aws_route53_zone.a.zone_id
  name    = "www"
  type    = "A"
  ttl     = 60
  records = ["10.0.0.1"]
}

resource "aws_acm_certificate_validation" "a" {
  certificate_arn = aws_acm_certificate.a.arn
}

resource "aws_cloudfront_origin_access_control" "a" {
  name                              = "untagged"
  origin_access_control_origin_type = "s3"
  signing_behavior                  = "always"
  signing_protocol                  = "sigv4"
}

# Stores

resource "aws_efs_mount_target" "a" {
  file_system_id = aws_efs_file_system.a.id
  subnet_id      = aws_subnet.a.id
}

resource "aws_efs_file_system_policy" "a" {
  file_system_id = aws_efs_file_system.a.id
  policy         = local.anyone
}

resource "aws_s3_bucket_versioning" "a" {
  bucket = aws_s3_bucket.a.bucket

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_bucket_object_lock_configuration" "a" {
  bucket = aws_s3_bucket_versioning.a.bucket

  rule {
    default_retention {
      mode = "GOVERNANCE"
      days = 1
    }
  }
}

resource "aws_s3_bucket_ownership_controls" "a" {
  bucket = aws_s3_bucket.a.bucket

  rule {
    object_ownership = "BucketOwnerPreferred"
  }
}

resource "aws_s3_bucket_acl" "a" {
  bucket = aws_s3_bucket_ownership_controls.a.bucket
  acl    = "private"
}

resource "aws_s3_bucket_cors_configuration" "a" {
  bucket = aws_s3_bucket.a.bucket

  cors_rule {
    allowed_methods = ["GET"]
    allowed_origins = ["*"]
  }
}

resource "aws_s3_bucket_notification" "a" {
  bucket = aws_s3_bucket.a.bucket

  queue {
    queue_arn = aws_sqs_queue.a.arn
    events    = ["s3:ObjectCreated:*"]
  }
}

resource "aws_s3_bucket_policy" "a" {
  bucket = aws_s3_bucket.a.bucket
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:GetObject", Principal = "*", Resource = "${aws_s3_bucket.a.arn}/*" }] })
}

resource "aws_s3_bucket_public_access_block" "a" {
  bucket            = aws_s3_bucket.a.bucket
  block_public_acls = true
}

resource "aws_s3_bucket_server_side_encryption_configuration" "a" {
  bucket = aws_s3_bucket.a.bucket

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256"
    }
  }
}

resource "aws_s3_bucket_website_configuration" "a" {
  bucket = aws_s3_bucket.a.bucket

  index_document {
    suffix = "index.html"
  }
}

resource "aws_athena_named_query" "a" {
  name     = "untagged"
  database = "untagged"
  query    = "SELECT 1"
}

resource "aws_s3_bucket_inventory" "a" {
  bucket                   = aws_s3_bucket.a.bucket
  name                     = "untagged"
  included_object_versions = "All"

  schedule {
    frequency = "Daily"
  }

  destination {
    bucket {
      format     = "ORC"
      bucket_arn = aws_s3_bucket.b.arn
    }
  }
}

resource "aws_s3_bucket_versioning" "b" {
  bucket = aws_s3_bucket.b.bucket

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_bucket_replication_configuration" "a" {
  depends_on = [aws_s3_bucket_versioning.a, aws_s3_bucket_versioning.b]
  bucket     = aws_s3_bucket.a.bucket
  role       = aws_iam_role.a.arn

  rule {
    id     = "untagged"
    status = "Enabled"

    destination {
      bucket = aws_s3_bucket.b.arn
    }
  }
}

resource "aws_db_instance_role_association" "a" {
  db_instance_identifier = aws_db_instance.a.identifier
  feature_name           = "s3Import"
  role_arn               = aws_iam_role.a.arn
}
