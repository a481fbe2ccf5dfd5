provider "aws" {
  profile = "shop"
}

resource "aws_sns_topic" "alerts" {
  name = "alerts"
}

output "topic" {
  value = aws_sns_topic.alerts.name
}

output "queues" {
  value = ["orders"]
}
