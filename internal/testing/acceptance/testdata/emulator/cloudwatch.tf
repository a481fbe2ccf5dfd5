resource "aws_cloudwatch_metric_alarm" "plain" {
  alarm_name          = "errors"
  namespace           = "AWS/Lambda"
  metric_name         = "Errors"
  dimensions          = { FunctionName = "worker" }
  statistic           = "Sum"
  period              = 60
  evaluation_periods  = 1
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0.5
}

resource "aws_cloudwatch_metric_alarm" "query" {
  alarm_name          = "error rate"
  evaluation_periods  = 2
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  metric_query {
    id          = "rate"
    expression  = "errors / 60"
    return_data = true
  }
  metric_query {
    id = "errors"
    metric {
      namespace   = "AWS/Lambda"
      metric_name = "Errors"
      period      = 60
      stat        = "Sum"
    }
  }
}

resource "aws_cloudwatch_composite_alarm" "this" {
  alarm_name = "any"
  alarm_rule = "ALARM(${aws_cloudwatch_metric_alarm.plain.alarm_name})"
}

resource "aws_cloudwatch_dashboard" "this" {
  dashboard_name = "main"
  dashboard_body = jsonencode({ widgets = [{ type = "text", properties = { markdown = "Hello" } }] })
}
