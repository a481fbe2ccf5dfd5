resource "aws_lb" "this" {
  name            = "types"
  subnets         = [aws_subnet.this.id, aws_subnet.other.id]
  security_groups = [aws_security_group.this.id]
  internal        = true
}

resource "aws_lb" "network" {
  name               = "types-network"
  load_balancer_type = "network"
  subnets            = [aws_subnet.this.id]
  internal           = true
}

resource "aws_lb_target_group" "this" {
  name     = "types"
  port     = 80
  protocol = "HTTP"
  vpc_id   = aws_vpc.this.id
}

resource "aws_lb_listener" "this" {
  load_balancer_arn = aws_lb.this.arn
  port              = 80

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this.arn
  }
}

resource "aws_lb_listener_rule" "this" {
  listener_arn = aws_lb_listener.this.arn

  action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.this.arn
  }

  condition {
    path_pattern {
      values = ["/types/*"]
    }
  }
}

resource "aws_vpclattice_service" "this" {
  name = "types"
}

resource "aws_vpclattice_service_network" "this" {
  name = "types"
}

resource "aws_vpclattice_target_group" "this" {
  name = "types"
  type = "LAMBDA"
}
