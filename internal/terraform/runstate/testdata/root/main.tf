# Applied with step = 1 and then with step = 2, which updates and creates. The provisioners start the test
# binary as a child of the CLI, like a provider: once before the changes and once after them.

variable "probe" {}

variable "step" {
  type = number
}

variable "secret" {
  sensitive = true
}

variable "token" {
  ephemeral = true
  default   = "none"
}

resource "terraform_data" "before" {
  count = var.step - 1
  provisioner "local-exec" {
    interpreter = [var.probe, "probe"]
    command     = "before.json"
  }
}

module "child" {
  source     = "./child"
  for_each   = toset(["a \"b\""])
  step       = var.step
  depends_on = [terraform_data.before]
}

resource "terraform_data" "after" {
  count      = var.step - 1
  depends_on = [module.child]
  provisioner "local-exec" {
    interpreter = [var.probe, "probe"]
    command     = "after.json"
  }
}
