resource "aws_backup_vault" "this" {
  name = "main"
}

resource "aws_backup_vault_policy" "this" {
  backup_vault_name = aws_backup_vault.this.name
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Deny", Principal = "*", Action = "backup:DeleteRecoveryPoint", Resource = "*" }]
  })
}

resource "aws_backup_vault_notifications" "this" {
  backup_vault_name   = aws_backup_vault.this.name
  sns_topic_arn       = "arn:aws:sns:us-east-1:111122223333:backups"
  backup_vault_events = ["BACKUP_JOB_COMPLETED"]
}

resource "aws_backup_plan" "this" {
  name = "daily"
  rule {
    rule_name         = "daily"
    target_vault_name = aws_backup_vault.this.name
    schedule          = "cron(0 5 * * ? *)"
  }
}

resource "aws_backup_selection" "this" {
  name         = "files"
  plan_id      = aws_backup_plan.this.id
  iam_role_arn = "arn:aws:iam::111122223333:role/backup"
  resources    = [aws_efs_file_system.this.arn]
}

resource "aws_backup_global_settings" "this" {
  global_settings = { isCrossAccountBackupEnabled = "true" }
}

resource "aws_backup_region_settings" "this" {
  resource_type_opt_in_preference = { EFS = true }
}

resource "aws_vpc" "files" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "files" {
  vpc_id     = aws_vpc.files.id
  cidr_block = "10.0.0.0/24"
}

resource "aws_efs_file_system" "this" {}

resource "aws_efs_backup_policy" "this" {
  file_system_id = aws_efs_file_system.this.id
  backup_policy {
    status = "ENABLED"
  }
}

resource "aws_efs_mount_target" "this" {
  file_system_id = aws_efs_file_system.this.id
  subnet_id      = aws_subnet.files.id
}

data "aws_network_interface" "mount_target" {
  id = aws_efs_mount_target.this.network_interface_id
  lifecycle {
    postcondition {
      condition     = strcontains(self.description, aws_efs_mount_target.this.id)
      error_message = "The description does not name the mount target."
    }
  }
}

resource "aws_dynamodb_table" "scaled" {
  name           = "scaled"
  hash_key       = "id"
  read_capacity  = 1
  write_capacity = 1
  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_appautoscaling_target" "this" {
  service_namespace  = "dynamodb"
  resource_id        = "table/${aws_dynamodb_table.scaled.name}"
  scalable_dimension = "dynamodb:table:ReadCapacityUnits"
  min_capacity       = 1
  max_capacity       = 2
}
