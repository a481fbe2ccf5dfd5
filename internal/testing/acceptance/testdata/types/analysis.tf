resource "aws_athena_workgroup" "this" {
  name = "types"
}

resource "aws_athena_capacity_reservation" "this" {
  name        = "types"
  target_dpus = 24
}

resource "aws_glue_catalog_database" "this" {
  name = "types"
}

resource "aws_glue_job" "this" {
  name     = "types"
  role_arn = aws_iam_role.this.arn

  command {
    script_location = "s3://types/types.py"
  }
}

resource "aws_glue_crawler" "this" {
  name          = "types"
  database_name = aws_glue_catalog_database.this.name
  role          = aws_iam_role.this.arn

  s3_target {
    path = "s3://types"
  }
}

resource "aws_glue_connection" "this" {
  name            = "types"
  connection_type = "NETWORK"

  physical_connection_requirements {
    availability_zone      = "eu-west-1a"
    security_group_id_list = [aws_security_group.this.id]
    subnet_id              = aws_subnet.this.id
  }
}

resource "aws_glue_trigger" "this" {
  name = "types"
  type = "ON_DEMAND"

  actions {
    job_name = aws_glue_job.this.name
  }
}

resource "aws_glue_workflow" "this" {
  name = "types"
}

resource "aws_glue_registry" "this" {
  registry_name = "types"
}

resource "aws_glue_schema" "this" {
  schema_name       = "types"
  registry_arn      = aws_glue_registry.this.arn
  data_format       = "AVRO"
  compatibility     = "NONE"
  schema_definition = jsonencode({ type = "record", name = "types", fields = [{ name = "id", type = "int" }] })
}

resource "aws_datapipeline_pipeline" "this" {
  name = "types"
}

resource "aws_dms_replication_subnet_group" "this" {
  replication_subnet_group_id          = "types"
  replication_subnet_group_description = "types"
  subnet_ids                           = [aws_subnet.this.id, aws_subnet.other.id]
}

resource "aws_dms_replication_instance" "this" {
  replication_instance_id    = "types"
  replication_instance_class = "dms.t3.micro"
}

resource "aws_dms_endpoint" "this" {
  endpoint_id   = "types"
  endpoint_type = "source"
  engine_name   = "postgres"
  server_name   = "types.example"
  port          = 5432
  username      = "types"
  password      = "types"
  database_name = "types"
}

resource "aws_sagemaker_model" "this" {
  name               = "types"
  execution_role_arn = aws_iam_role.this.arn

  primary_container {
    image = "111122223333.dkr.ecr.eu-west-1.amazonaws.com/types:1"
  }
}

resource "aws_sagemaker_endpoint_configuration" "this" {
  name = "types"

  production_variants {
    model_name             = aws_sagemaker_model.this.name
    initial_instance_count = 1
    instance_type          = "ml.t2.medium"
  }
}

resource "aws_sagemaker_endpoint" "this" {
  name                 = "types"
  endpoint_config_name = aws_sagemaker_endpoint_configuration.this.name
}

resource "aws_sagemaker_notebook_instance" "this" {
  name          = "types"
  role_arn      = aws_iam_role.this.arn
  instance_type = "ml.t2.medium"
}

resource "aws_sagemaker_model_package_group" "this" {
  model_package_group_name = "types"
}

resource "aws_rekognition_collection" "this" {
  collection_id = "types"
}

resource "aws_transcribe_vocabulary" "this" {
  vocabulary_name = "types"
  language_code   = "en-US"
  phrases         = ["types"]
}

resource "aws_workspaces_ip_group" "this" {
  name = "types"
}

resource "aws_directory_service_directory" "this" {
  name     = "corp.types.example"
  password = "Types-types-1"
  size     = "Small"

  vpc_settings {
    vpc_id     = aws_vpc.this.id
    subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
  }
}

resource "aws_bedrockagent_agent" "this" {
  agent_name              = "types"
  agent_resource_role_arn = aws_iam_role.this.arn
  foundation_model        = "anthropic.claude-3-haiku-20240307-v1:0"
}
