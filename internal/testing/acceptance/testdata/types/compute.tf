resource "aws_lambda_function" "this" {
  function_name = "types"
  role          = aws_iam_role.this.arn
  package_type  = "Image"
  image_uri     = "111122223333.dkr.ecr.eu-west-1.amazonaws.com/types:1"
}

resource "aws_lambda_event_source_mapping" "this" {
  function_name    = aws_lambda_function.this.arn
  event_source_arn = aws_sqs_queue.this.arn
}

resource "aws_ecr_repository" "this" {
  name = "types"
}

resource "aws_ecs_cluster" "this" {
  name = "types"
}

resource "aws_ecs_task_definition" "this" {
  family                = "types"
  container_definitions = jsonencode([{ name = "types", image = "types", memory = 64, essential = true }])
}

resource "aws_ecs_service" "this" {
  name            = "types"
  cluster         = aws_ecs_cluster.this.id
  task_definition = aws_ecs_task_definition.this.arn

  network_configuration {
    subnets = [aws_subnet.this.id]
  }
}

resource "aws_autoscaling_group" "this" {
  name               = "types"
  availability_zones = ["eu-west-1a"]
  min_size           = 0
  max_size           = 0

  launch_template {
    id = aws_launch_template.this.id
  }
}

resource "aws_ecs_capacity_provider" "this" {
  name = "types"

  auto_scaling_group_provider {
    auto_scaling_group_arn = aws_autoscaling_group.this.arn
  }
}

resource "aws_eks_cluster" "this" {
  name     = "types"
  role_arn = aws_iam_role.this.arn

  vpc_config {
    subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
  }
}

resource "aws_eks_node_group" "this" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "types"
  node_role_arn   = aws_iam_role.this.arn
  subnet_ids      = [aws_subnet.this.id]

  scaling_config {
    desired_size = 1
    max_size     = 1
    min_size     = 1
  }
}

resource "aws_eks_fargate_profile" "this" {
  cluster_name           = aws_eks_cluster.this.name
  fargate_profile_name   = "types"
  pod_execution_role_arn = aws_iam_role.this.arn
  subnet_ids             = [aws_subnet.this.id]

  selector {
    namespace = "types"
  }
}

resource "aws_eks_addon" "this" {
  cluster_name = aws_eks_cluster.this.name
  addon_name   = "vpc-cni"
}

resource "aws_eks_access_entry" "this" {
  cluster_name  = aws_eks_cluster.this.name
  principal_arn = aws_iam_role.this.arn
}

resource "aws_eks_pod_identity_association" "this" {
  cluster_name    = aws_eks_cluster.this.name
  namespace       = "types"
  service_account = "types"
  role_arn        = aws_iam_role.this.arn
}

resource "aws_batch_compute_environment" "this" {
  name         = "types"
  type         = "UNMANAGED"
  service_role = aws_iam_role.this.arn
}

resource "aws_batch_job_queue" "this" {
  name     = "types"
  state    = "ENABLED"
  priority = 1

  compute_environment_order {
    order               = 1
    compute_environment = aws_batch_compute_environment.this.arn
  }
}

resource "aws_batch_job_definition" "this" {
  name                 = "types"
  type                 = "container"
  container_properties = jsonencode({ image = "types", vcpus = 1, memory = 128, command = ["true"] })
}

resource "aws_batch_scheduling_policy" "this" {
  name = "types"
}

resource "aws_elastic_beanstalk_application" "this" {
  name = "types"
}

resource "aws_cloudformation_stack" "this" {
  name          = "types"
  template_body = jsonencode({ Resources = { Topic = { Type = "AWS::SNS::Topic" } } })
}

resource "aws_cloudformation_stack_set" "this" {
  name                    = "types"
  administration_role_arn = aws_iam_role.this.arn
  template_body           = jsonencode({ Resources = { Topic = { Type = "AWS::SNS::Topic" } } })
}
