package configuration_test

import (
	"slices"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This is not among the refactorings, because the CLIs before Terraform 1.16 reject it.
func TestPlanImportsInModules(t *testing.T) {
	x := tree{tool: tfcli.Terraform, files: map[string]string{
		"main.tf": `
module "outer" {
  source   = "./outer"
  for_each = { a = ["k"], b = [] }
  existing = each.value
}
resource "terraform_data" "x" {}`,
		"outer/main.tf": `
variable "existing" {}
module "inner" { source = "./inner" }
resource "terraform_data" "y" { for_each = toset(["k"]) }
import {
  for_each = var.existing
  to       = terraform_data.y[each.value]
  id       = each.value
}`,
		"outer/inner/main.tf": `
resource "terraform_data" "x" {}
import {
  to = terraform_data.x
  id = "x"
}`,
	}}
	want := inOrder([]string{
		`+ terraform_data.x`,
		`<= module.outer["a"].terraform_data.y["k"]`, `+ module.outer["b"].terraform_data.y["k"]`,
		`<= module.outer["a"].module.inner.terraform_data.x`, `<= module.outer["b"].module.inner.terraform_data.x`,
	})
	if got := planned(t, x, x.write(t, t.TempDir(), ""), &tfstate.State{}); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
