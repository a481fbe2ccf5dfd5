package configuration_test

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

func TestInterchangeable(t *testing.T) {
	const pool = `resource "aws_x" "pool" { count = 3 }` + "\n"
	use := func(expression string) string { return pool + `resource "aws_y" "user" { v = ` + expression + " }\n" }
	for text, want := range map[string]bool{
		pool:                         true,
		`resource "aws_x" "pool" {}`: false,
		`resource "aws_x" "pool" { for_each = toset(["0"]) }`:                        false,
		"resource \"aws_x\" \"pool\" {\n count = 3\n tofu_key = count.index\n}":      true,
		"resource \"aws_x\" \"pool\" {\n count = 3\n tags = { n = count.index }\n}":  false,
		"resource \"aws_x\" \"pool\" {\n count = 3\n rule { port = count.index }\n}": false,
		pool + "import {\n to = aws_x.pool[1]\n id = \"x\"\n}":                       true,
		pool + "moved {\n from = aws_x.old\n to = aws_x.pool[0]\n}":                  true,
		pool + `output "first" { value = aws_x.pool[0].id }`:                         false,
		use("aws_x.pool[*].id"):                                                true,
		use("[for p in aws_x.pool : p.id]"):                                    true,
		use("var.list[length(aws_x.pool)]"):                                    true,
		use("aws_x.pool[0].id"):                                                false,
		use("concat([aws_x.pool[*].id]...)"):                                   true,
		use("coalesce(aws_x.pool[*].id...)"):                                   false,
		use("provider::p::first(aws_x.pool)"):                                  false,
		use(`templatefile("f", { all = aws_x.pool })`):                         false,
		use("aws_x.pool.0.id"):                                                 false,
		use("aws_x.pool[var.n].id"):                                            false,
		use("element(aws_x.pool[*].id, 1)"):                                    false,
		use("concat(aws_x.pool[*].id, [])[0]"):                                 false,
		use("{ for n, p in aws_x.pool : n => p.id }"):                          false,
		use("[for list in [aws_x.pool] : list[0].id]"):                         false,
		use("local.b") + "locals {\n a = aws_x.pool[*].id\n b = local.a\n}":    true,
		use("local.b[1]") + "locals {\n a = aws_x.pool[*].id\n b = local.a\n}": false,
		use("terraform_data.t.output[0]") + `resource "terraform_data" "t" { input = aws_x.pool[*].id }`: false,
		use("module.m.same") + "module \"m\" {\n source = \"./m\"\n passed = aws_x.pool\n}":              true,
		use("module.m.other[0]") + "module \"m\" {\n source = \"./m\"\n passed = aws_x.pool\n}":          true,
		use("module.m.same[0]") + "module \"m\" {\n source = \"./m\"\n passed = aws_x.pool\n}":           false,
		pool + "module \"m\" {\n source = \"./m\"\n picked = aws_x.pool\n}":                              false,
	} {
		tree := loadFiles(t, map[string]string{"main.tf": text, "m/main.tf": `
variable "passed" { default = [] }
variable "picked" { default = [] }
output "same" { value = var.passed }
output "other" { value = ["a"] }
resource "aws_y" "inner" { v = var.picked[0] }
`})
		if got := configuration.NewReferences(tree).Interchangeable(parseAddress(t, "aws_x.pool[0]")); got != want {
			t.Errorf("got %t for\n%s", got, text)
		}
	}
}
