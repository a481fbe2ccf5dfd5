resource "aws_iam_role" "this" {
  name = "types"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = ["ec2.amazonaws.com", "lambda.amazonaws.com", "states.amazonaws.com"] }
    }]
  })
}

resource "aws_iam_user" "this" {
  name = "types"
}

resource "aws_iam_policy" "this" {
  name = "types"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "s3:ListAllMyBuckets", Resource = "*" }]
  })
}

resource "aws_iam_instance_profile" "this" {
  name = "types"
  role = aws_iam_role.this.name
}

resource "aws_iam_openid_connect_provider" "this" {
  url             = "https://types.example"
  client_id_list  = ["types"]
  thumbprint_list = ["9e99a48a9960b14926bb7f3b02e22da2b0ab7280"]
}

resource "aws_iam_saml_provider" "this" {
  name                   = "types"
  saml_metadata_document = "<EntityDescriptor>${join("", [for n in range(1000) : "x"])}</EntityDescriptor>"
}

resource "aws_iam_service_linked_role" "this" {
  aws_service_name = "elasticbeanstalk.amazonaws.com"
}

resource "aws_iam_virtual_mfa_device" "this" {
  virtual_mfa_device_name = "types"
}

resource "aws_ssoadmin_permission_set" "this" {
  name         = "types"
  instance_arn = "arn:aws:sso:::instance/ssoins-1111111111111111"
}

resource "aws_cognito_user_pool" "this" {
  name = "types"
}

resource "aws_cognito_identity_pool" "this" {
  identity_pool_name = "types"
}

resource "aws_ram_resource_share" "this" {
  name = "types"
}

resource "aws_organizations_organization" "this" {}

resource "aws_organizations_organizational_unit" "this" {
  name      = "types"
  parent_id = aws_organizations_organization.this.roots[0].id
}

resource "aws_organizations_account" "this" {
  name  = "types"
  email = "types@example.com"

  depends_on = [aws_organizations_organization.this]
}

resource "aws_organizations_policy" "this" {
  name = "types"
  content = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "*", Resource = "*" }]
  })
}
