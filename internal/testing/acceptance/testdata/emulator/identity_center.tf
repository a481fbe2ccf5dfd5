data "aws_ssoadmin_instances" "this" {}

locals {
  instance_arn      = one(data.aws_ssoadmin_instances.this.arns)
  identity_store_id = one(data.aws_ssoadmin_instances.this.identity_store_ids)
}

resource "aws_ssoadmin_permission_set" "this" {
  name         = "readers"
  instance_arn = local.instance_arn
}

data "aws_ssoadmin_permission_set" "this" {
  name         = aws_ssoadmin_permission_set.this.name
  instance_arn = aws_ssoadmin_permission_set.this.instance_arn
}

resource "aws_ssoadmin_managed_policy_attachment" "this" {
  instance_arn       = local.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.this.arn
  managed_policy_arn = "arn:aws:iam::aws:policy/job-function/Billing"
}

resource "aws_ssoadmin_customer_managed_policy_attachment" "this" {
  instance_arn       = local.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.this.arn
  customer_managed_policy_reference {
    name = "readers"
  }
}

resource "aws_ssoadmin_permission_set_inline_policy" "this" {
  instance_arn       = local.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.this.arn
  inline_policy      = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "s3:List*", Resource = "*" }] })
}

resource "aws_ssoadmin_permissions_boundary_attachment" "this" {
  instance_arn       = local.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.this.arn
  permissions_boundary {
    managed_policy_arn = "arn:aws:iam::aws:policy/ReadOnlyAccess"
  }
}

resource "aws_identitystore_group" "this" {
  identity_store_id = local.identity_store_id
  display_name      = "readers"
}

resource "aws_identitystore_user" "this" {
  identity_store_id = local.identity_store_id
  user_name         = "ada"
  display_name      = "Ada Lovelace"
  name {
    given_name  = "Ada"
    family_name = "Lovelace"
  }
}

data "aws_identitystore_group" "this" {
  identity_store_id = local.identity_store_id
  alternate_identifier {
    unique_attribute {
      attribute_path  = "DisplayName"
      attribute_value = aws_identitystore_group.this.display_name
    }
  }
}

resource "aws_identitystore_group_membership" "this" {
  identity_store_id = local.identity_store_id
  group_id          = aws_identitystore_group.this.group_id
  member_id         = aws_identitystore_user.this.user_id
}

resource "aws_ssoadmin_account_assignment" "this" {
  instance_arn       = local.instance_arn
  permission_set_arn = aws_ssoadmin_permission_set.this.arn
  principal_type     = "GROUP"
  principal_id       = aws_identitystore_group.this.group_id
  target_type        = "AWS_ACCOUNT"
  target_id          = "111122223333"
}
