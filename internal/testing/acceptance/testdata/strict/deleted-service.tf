# AWS keeps listing a deleted service, as INACTIVE. The next apply creates a new one.

resource "aws_vpc" "v" { cidr_block = "10.7.0.0/16" }

resource "aws_subnet" "s" {
  vpc_id     = aws_vpc.v.id
  cidr_block = "10.7.1.0/24"
}

resource "aws_security_group" "g" { vpc_id = aws_vpc.v.id }

resource "aws_ecs_cluster" "apps" { name = "apps" }

resource "aws_ecs_task_definition" "web" {
  family                = "web"
  container_definitions = jsonencode([{ name = "web", image = "web:1", memory = 128 }])
}

resource "aws_ecs_service" "web" {
  name            = "web"
  cluster         = aws_ecs_cluster.apps.name
  task_definition = aws_ecs_task_definition.web.arn
  network_configuration {
    subnets         = [aws_subnet.s.id]
    security_groups = [aws_security_group.g.id]
  }
}
