terraform {
  backend "s3" {
    bucket  = "shop-names"
    key     = "names.tfstate"
    profile = "states"
  }
}

variable "queues" {
  type = list(string)
}

output "queue" {
  value = var.queues[0]
}
