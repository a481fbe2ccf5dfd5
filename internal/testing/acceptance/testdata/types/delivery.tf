resource "aws_codecommit_repository" "this" {
  repository_name = "types"
}

resource "aws_codebuild_project" "this" {
  name         = "types"
  service_role = aws_iam_role.this.arn

  artifacts {
    type = "NO_ARTIFACTS"
  }

  environment {
    compute_type = "BUILD_GENERAL1_SMALL"
    image        = "aws/codebuild/standard:7.0"
    type         = "LINUX_CONTAINER"
  }

  source {
    type     = "GITHUB"
    location = "https://github.com/example/types.git"
  }
}

resource "aws_codedeploy_app" "this" {
  name = "types"
}

resource "aws_codedeploy_deployment_group" "this" {
  app_name              = aws_codedeploy_app.this.name
  deployment_group_name = "types"
  service_role_arn      = aws_iam_role.this.arn
}

resource "aws_codepipeline" "this" {
  name     = "types"
  role_arn = aws_iam_role.this.arn

  artifact_store {
    location = aws_s3_bucket.this.bucket
    type     = "S3"
  }

  stage {
    name = "Source"

    action {
      name             = "Source"
      category         = "Source"
      owner            = "AWS"
      provider         = "CodeCommit"
      version          = "1"
      output_artifacts = ["source"]
      configuration    = { RepositoryName = "types", BranchName = "main" }
    }
  }

  stage {
    name = "Build"

    action {
      name            = "Build"
      category        = "Build"
      owner           = "AWS"
      provider        = "CodeBuild"
      version         = "1"
      input_artifacts = ["source"]
      configuration   = { ProjectName = "types" }
    }
  }
}

resource "aws_appconfig_application" "this" {
  name = "types"
}

resource "aws_appconfig_environment" "this" {
  name           = "types"
  application_id = aws_appconfig_application.this.id
}

resource "aws_appconfig_configuration_profile" "this" {
  name           = "types"
  application_id = aws_appconfig_application.this.id
  location_uri   = "hosted"
}

resource "aws_appconfig_deployment_strategy" "this" {
  name                           = "types"
  deployment_duration_in_minutes = 1
  growth_factor                  = 50
  replicate_to                   = "NONE"
}

resource "aws_servicecatalog_portfolio" "this" {
  name          = "types"
  provider_name = "types"
}

resource "aws_servicecatalogappregistry_application" "this" {
  name = "types"
}
