resource "kubernetes_namespace_v1" "shop" {
  metadata {
    name = "shop"
  }
}

resource "kubernetes_storage_class_v1" "fast" {
  storage_provisioner = "ebs.csi.aws.com"
  metadata {
    name = "fast"
  }
}

resource "kubernetes_config_map_v1" "plain" {
  for_each = toset(["flags", "limits", "routes"])
  data     = { purpose = each.key }
  metadata {
    name      = each.key
    namespace = kubernetes_namespace_v1.shop.id
  }
}

# Only the secret stores the password.
resource "random_password" "session" {
  length = 24
}

resource "kubernetes_secret_v1" "session" {
  provider = kubernetes.eks
  data     = { key = random_password.session.result }
  metadata {
    name      = "session"
    namespace = kubernetes_namespace_v1.shop.id
  }
}

# The service account shows the suffix. Until it has been read, the names of the next two objects are not known.
resource "random_id" "revision" {
  byte_length = 4
}

resource "kubernetes_service_account_v1" "web" {
  metadata {
    name      = "web"
    namespace = kubernetes_namespace_v1.shop.id
    annotations = {
      "eks.amazonaws.com/role-arn" = aws_iam_role.cluster.arn
      "example.com/revision"       = random_id.revision.hex
    }
  }
}

resource "kubernetes_config_map_v1" "revision" {
  data = { theme = "dark" }
  metadata {
    name      = "theme-${substr(random_id.revision.hex, 0, 3)}"
    namespace = kubernetes_namespace_v1.shop.id
    labels    = { revision = random_id.revision.hex }
  }
}

resource "kubernetes_manifest" "banner" {
  provider = kubernetes.eks
  manifest = {
    apiVersion = "v1"
    kind       = "ConfigMap"
    metadata   = { name = "banner-${random_id.revision.hex}", namespace = "default" }
    data       = { text = "Sale" }
  }
}

# Two releases with one name, in two namespaces.
resource "helm_release" "storefront" {
  for_each  = { shop = kubernetes_namespace_v1.shop.id, preview = "default" }
  name      = "storefront"
  namespace = each.value
  chart     = "${path.module}/chart"
  values    = [yamlencode({ title = each.key })]
}
