variable "step" {}

resource "terraform_data" "updated" {
  input = var.step
}

resource "terraform_data" "created" {
  count = var.step - 1
}
