resource "aws_s3_bucket" "this" {
  bucket = "types-111122223333"
}

resource "aws_s3_object" "this" {
  bucket  = aws_s3_bucket.this.bucket
  key     = "types"
  content = "types"
}

resource "aws_s3control_access_grants_instance" "this" {}

resource "aws_efs_file_system" "this" {
  creation_token = "types"
}

resource "aws_efs_access_point" "this" {
  file_system_id = aws_efs_file_system.this.id
}

resource "aws_fsx_lustre_file_system" "this" {
  subnet_ids       = [aws_subnet.this.id]
  storage_capacity = 1200

  timeouts {
    create = "1m"
  }
}

resource "aws_glacier_vault" "this" {
  name = "types"
}

resource "aws_backup_vault" "this" {
  name = "types"
}

resource "aws_backup_plan" "this" {
  name = "types"

  rule {
    rule_name         = "types"
    target_vault_name = aws_backup_vault.this.name
    schedule          = "cron(0 12 * * ? *)"
  }
}

resource "aws_backup_report_plan" "this" {
  name = "types"

  report_delivery_channel {
    s3_bucket_name = aws_s3_bucket.this.bucket
  }

  report_setting {
    report_template = "RESTORE_JOB_REPORT"
  }
}

resource "aws_datasync_location_s3" "this" {
  s3_bucket_arn = aws_s3_bucket.this.arn
  subdirectory  = "/types"

  s3_config {
    bucket_access_role_arn = aws_iam_role.this.arn
  }
}

resource "aws_dlm_lifecycle_policy" "this" {
  description        = "types"
  execution_role_arn = aws_iam_role.this.arn

  policy_details {
    resource_types = ["VOLUME"]
    target_tags    = { Snapshot = "true" }

    schedule {
      name = "types"

      create_rule {
        interval = 24
      }

      retain_rule {
        count = 1
      }
    }
  }
}

resource "aws_transfer_server" "this" {}

resource "aws_transfer_user" "this" {
  server_id = aws_transfer_server.this.id
  user_name = "types"
  role      = aws_iam_role.this.arn
}
