resource "aws_elasticache_subnet_group" "this" {
  name       = "types"
  subnet_ids = [aws_subnet.this.id]
}

resource "aws_elasticache_cluster" "this" {
  cluster_id      = "types"
  engine          = "memcached"
  node_type       = "cache.t3.micro"
  num_cache_nodes = 1
}

resource "aws_elasticache_replication_group" "this" {
  replication_group_id = "types-group"
  description          = "types"
  node_type            = "cache.t3.micro"
}

resource "aws_elasticache_parameter_group" "this" {
  name   = "types"
  family = "redis7"
}

resource "aws_elasticache_user" "this" {
  user_id       = "types"
  user_name     = "types"
  engine        = "redis"
  access_string = "on ~* +@all"

  authentication_mode {
    type = "no-password-required"
  }
}

resource "aws_memorydb_subnet_group" "this" {
  name       = "types"
  subnet_ids = [aws_subnet.this.id]
}

resource "aws_memorydb_cluster" "this" {
  name              = "types"
  acl_name          = "open-access"
  node_type         = "db.t4g.small"
  subnet_group_name = aws_memorydb_subnet_group.this.name
}

resource "aws_memorydb_snapshot" "this" {
  name         = "types"
  cluster_name = aws_memorydb_cluster.this.name
}

resource "aws_dax_cluster" "this" {
  cluster_name       = "types"
  iam_role_arn       = aws_iam_role.this.arn
  node_type          = "dax.t3.small"
  replication_factor = 1
}

resource "aws_opensearch_domain" "this" {
  domain_name = "types"

  ebs_options {
    ebs_enabled = true
    volume_size = 10
  }

  timeouts {
    create = "1m"
  }
}

resource "aws_opensearchserverless_security_policy" "this" {
  name = "types"
  type = "encryption"
  policy = jsonencode({
    Rules       = [{ Resource = ["collection/types"], ResourceType = "collection" }]
    AWSOwnedKey = true
  })
}

resource "aws_opensearchserverless_collection" "this" {
  name       = "types"
  depends_on = [aws_opensearchserverless_security_policy.this]
}
