resource "aws_kms_key" "this" {
  description = "types"
}

resource "aws_kms_external_key" "this" {
  description = "types"
}

resource "aws_kms_key" "regions" {
  multi_region = true
}

resource "aws_kms_replica_key" "this" {
  primary_key_arn = aws_kms_key.regions.arn
}

resource "aws_secretsmanager_secret" "this" {
  name = "types"
}

resource "aws_acm_certificate" "this" {
  domain_name       = "types.example"
  validation_method = "DNS"
}

resource "aws_acmpca_certificate_authority" "this" {
  certificate_authority_configuration {
    key_algorithm     = "RSA_4096"
    signing_algorithm = "SHA512WITHRSA"

    subject {
      common_name = "types.example"
    }
  }
}

resource "aws_signer_signing_profile" "this" {
  name        = "types"
  platform_id = "AWSLambda-SHA384-ECDSA"
}

resource "aws_lambda_code_signing_config" "this" {
  allowed_publishers {
    signing_profile_version_arns = [aws_signer_signing_profile.this.version_arn]
  }
}
