# The default kubernetes provider has a fixed address. The other two provider configurations get theirs from an EKS cluster.

variable "server" {
  type = object({ url = string, token = string, ca = string })
}

resource "aws_iam_role" "cluster" {
  name = "shop-cluster"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "eks.amazonaws.com" } }]
  })
}

resource "aws_eks_cluster" "main" {
  name     = "shop"
  role_arn = aws_iam_role.cluster.arn
  vpc_config {
    subnet_ids = ["subnet-0a0a0a0a", "subnet-0b0b0b0b"]
  }
}

# The emulator's cluster has no real endpoint, so the test stores the server's address and token in a parameter. Like
# aws_eks_cluster_auth, this data source can be read only once the cluster's ID is known.
data "aws_ssm_parameter" "access" {
  name = "/clusters/${aws_eks_cluster.main.id}"
}

locals {
  access = jsondecode(data.aws_ssm_parameter.access.value)
}

provider "kubernetes" {
  host                   = var.server.url
  token                  = var.server.token
  cluster_ca_certificate = var.server.ca
}

provider "kubernetes" {
  alias                  = "eks"
  host                   = local.access.url
  token                  = local.access.token
  cluster_ca_certificate = local.access.ca
}

provider "helm" {
  kubernetes = {
    host                   = local.access.url
    token                  = local.access.token
    cluster_ca_certificate = local.access.ca
  }
}
