resource "aws_dynamodb_table" "this" {
  name         = "types"
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_db_subnet_group" "this" {
  name       = "types"
  subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
}

resource "aws_db_parameter_group" "this" {
  name   = "types"
  family = "postgres16"
}

resource "aws_db_option_group" "this" {
  name                 = "types"
  engine_name          = "mysql"
  major_engine_version = "8.0"
}

resource "aws_db_instance" "this" {
  identifier          = "types"
  engine              = "postgres"
  engine_version      = "16.3"
  instance_class      = "db.t3.micro"
  allocated_storage   = 20
  username            = "types"
  password            = "types-types"
  skip_final_snapshot = true
}

resource "aws_db_snapshot" "this" {
  db_instance_identifier = aws_db_instance.this.identifier
  db_snapshot_identifier = "types"
}

resource "aws_db_snapshot_copy" "this" {
  source_db_snapshot_identifier = aws_db_snapshot.this.db_snapshot_arn
  target_db_snapshot_identifier = "types-copy"
}

resource "aws_db_event_subscription" "this" {
  name      = "types"
  sns_topic = aws_sns_topic.this.arn
}

resource "aws_db_proxy" "this" {
  name           = "types"
  engine_family  = "POSTGRESQL"
  role_arn       = aws_iam_role.this.arn
  vpc_subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]

  auth {
    secret_arn = aws_secretsmanager_secret.this.arn
  }
}

resource "aws_rds_cluster" "this" {
  cluster_identifier  = "types-aurora"
  engine              = "aurora-postgresql"
  engine_version      = "16.3"
  master_username     = "types"
  master_password     = "types-types"
  skip_final_snapshot = true
}

resource "aws_rds_cluster_instance" "this" {
  identifier         = "types-aurora-1"
  cluster_identifier = aws_rds_cluster.this.id
  engine             = "aurora-postgresql"
  instance_class     = "db.r6g.large"
}

resource "aws_rds_cluster_parameter_group" "this" {
  name   = "types"
  family = "aurora-postgresql16"
}

resource "aws_db_cluster_snapshot" "this" {
  db_cluster_identifier          = aws_rds_cluster.this.id
  db_cluster_snapshot_identifier = "types"
}

resource "aws_rds_global_cluster" "this" {
  global_cluster_identifier = "types"
  engine                    = "aurora-postgresql"
}

resource "aws_docdb_cluster" "this" {
  cluster_identifier  = "types-documents"
  master_username     = "types"
  master_password     = "types-types"
  skip_final_snapshot = true
}

resource "aws_docdb_cluster_instance" "this" {
  identifier         = "types-documents-1"
  cluster_identifier = aws_docdb_cluster.this.id
  instance_class     = "db.r5.large"
}

resource "aws_docdb_cluster_parameter_group" "this" {
  name   = "types-documents"
  family = "docdb5.0"
}

resource "aws_docdb_subnet_group" "this" {
  name       = "types-documents"
  subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
}

resource "aws_neptune_cluster" "this" {
  cluster_identifier  = "types-graph"
  skip_final_snapshot = true
}

resource "aws_neptune_cluster_instance" "this" {
  identifier         = "types-graph-1"
  cluster_identifier = aws_neptune_cluster.this.id
  instance_class     = "db.r5.large"
}

resource "aws_neptune_cluster_parameter_group" "this" {
  name   = "types-graph"
  family = "neptune1.3"
}

resource "aws_neptune_parameter_group" "this" {
  name   = "types-graph"
  family = "neptune1.3"
}

resource "aws_neptune_subnet_group" "this" {
  name       = "types-graph"
  subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
}

resource "aws_redshift_cluster" "this" {
  cluster_identifier  = "types"
  node_type           = "ra3.large"
  master_username     = "types"
  master_password     = "Types-types-1"
  skip_final_snapshot = true
}

resource "aws_redshift_subnet_group" "this" {
  name       = "types"
  subnet_ids = [aws_subnet.this.id, aws_subnet.other.id]
}

resource "aws_redshift_parameter_group" "this" {
  name   = "types"
  family = "redshift-1.0"
}

resource "aws_redshift_snapshot_copy_grant" "this" {
  snapshot_copy_grant_name = "types"
}

resource "aws_timestreamwrite_database" "this" {
  database_name = "types"
}

resource "aws_timestreamwrite_table" "this" {
  database_name = aws_timestreamwrite_database.this.database_name
  table_name    = "types"
}

resource "aws_dsql_cluster" "this" {}
