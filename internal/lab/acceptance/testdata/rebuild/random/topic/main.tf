variable "prefix" {
  type = string
}

resource "random_id" "suffix" {
  byte_length = 2
}

resource "aws_sns_topic" "this" {
  name = "${var.prefix}-${random_id.suffix.hex}"
}

output "name" {
  value = aws_sns_topic.this.name
}
