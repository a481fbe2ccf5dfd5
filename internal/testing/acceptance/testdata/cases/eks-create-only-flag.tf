# Recovery adopts the cluster, although an import cannot read bootstrap_self_managed_addons.

resource "aws_eks_cluster" "apps" {
  name                          = "apps"
  role_arn                      = "arn:aws:iam::111122223333:role/apps"
  bootstrap_self_managed_addons = false
  vpc_config {
    subnet_ids = ["subnet-0a", "subnet-0b"]
  }
  lifecycle { ignore_changes = [bootstrap_self_managed_addons] }
}
