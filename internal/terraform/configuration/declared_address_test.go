package configuration_test

import (
	"reflect"
	"testing"
)

// TestMisnamed finds blocks that still declare the address that they, or their module, had before a rename.
func TestMisnamed(t *testing.T) {
	x := tree{files: map[string]string{
		"main.tf": `
resource "aws_vpc" "new" { tofu_address = "aws_vpc.old" }
resource "aws_vpc" "right" { tofu_address = "aws_vpc.right" }
resource "aws_vpc" "silent" {}
resource "aws_vpc" "keyless" {
  tofu_address = "aws_vpc.keyed"
  tofu_key     = null
}
resource "aws_eip" "e" {
  count        = 2
  tofu_address = "aws_eip.e"
  tofu_key     = count.index
}
module "m" {
  source      = "./m"
  for_each    = toset(["a"])
  tofu_module = "module.m."
}`,
		"m/main.tf": `
variable "tofu_module" {}
resource "aws_vpc" "v" { tofu_address = "${var.tofu_module}aws_vpc.v" }`,
	}}
	got := map[string]string{}
	for declared, own := range x.evaluated(t, x.write(t, t.TempDir(), "")).Misnamed() {
		got[declared] = own.String()
	}
	if want := map[string]string{"aws_vpc.old": "aws_vpc.new", "aws_vpc.keyed": "aws_vpc.keyless", "module.m.aws_vpc.v": `module.m["a"].aws_vpc.v`}; !reflect.DeepEqual(got, want) {
		t.Errorf("it finds %v, want %v", got, want)
	}
}
