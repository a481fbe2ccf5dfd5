package configuration_test

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

const sourceDeclarations = `
resource "random_id" "a" {}
resource "random_id" "b" {}
resource "aws_x" "one" { name = random_id.a.hex }
resource "aws_x" "list" { count = random_id.a.dec }
resource "aws_x" "map" { for_each = { k = random_id.a.hex } }
resource "aws_x" "set" { for_each = toset([random_id.b.hex]) }
resource "terraform_data" "t" { input = data.aws_d.d.json }
data "aws_d" "d" {
  depends_on = [random_id.b]
  statement { name = ephemeral.e.e.result }
}
ephemeral "e" "e" {}
locals {
  pair  = { a = random_id.a.hex, "b" = random_id.b.hex }
  cycle = local.cycle.next
}
module "m" {
  source   = "./m"
  for_each = { k = local.pair }
  in       = each.value
}`

const sourceModule = `
variable "in" {}
resource "random_pet" "p" {}
output "a" { value = var.in.a }
output "pet" { value = random_pet.p }`

// sources lists the sources of the argument v of aws_x.y, which the files declare.
func sources(t *testing.T, files map[string]string) string {
	t.Helper()
	files["declarations.tf"], files["m/main.tf"] = sourceDeclarations, sourceModule
	return describeSources(configuration.NewReferences(loadFiles(t, files)).Sources(parseAddress(t, "aws_x.y"), "v"))
}

func describeSources(all []configuration.Source) string {
	var out []string
	for _, s := range all {
		out = append(out, s.Block+":"+s.Attribute)
	}
	return strings.Join(out, " ")
}

func TestSources(t *testing.T) {
	const a, b = "random_id.a:hex", "random_id.b:hex"
	for _, c := range [][2]string{
		{`v = "x-${local.pair.a}"`, a},
		{`v = local.pair`, a + " " + b},
		{`v = lookup(merge([{}, local.pair]...), "b", "")`, b},
		{`v = local.pair[*].b`, b},
		{`v = { (local.pair.a) = local.pair.b }.k`, a + " " + b},
		{`v = "%{for x in [local.pair]}${x.b}%{endfor}"`, b},
		{`v = local.pair.a == "" ? 1 : 2`, a},
		{`v = local.cycle`, ""},
		{`v = module.m["k"].a`, a},
		{`v = [for m in module.m : m.pet.id]`, "module.m.random_pet.p:id"},
		{`v = terraform_data.t.output`, "data.aws_d.d:json ephemeral.e.e:result terraform_data.t:output"},
		{`v = resource.aws_x.one.name`, "aws_x.one:name"},
		{`v = sha1(jsonencode(aws_x.one))`, "aws_x.one:"},
		{`v = [for k, x in aws_x.one : x]`, "aws_x.one:"},
		{`v = aws_x.list[*]`, "aws_x.list:"},
		{`v = aws_x.map.k`, "aws_x.map:"},
		{`v = [length(aws_x.list), keys(aws_x.map), aws_x.one != null, can(aws_x.list[0])]`, ""},
		{`v = [aws_x.list[count.index].id, aws_x.list.*.id, one(aws_x.list).id, element(aws_x.list, 1).id]`, "aws_x.list:id"},
		{`v = flatten([aws_x.list, [[aws_x.one]], values(aws_x.map)])[*].id`, "aws_x.list:id aws_x.map:id aws_x.one:id"},
		{`v = { for x in aws_x.list : x.az => x... }["z"][0].id`, "aws_x.list:az aws_x.list:id"},
		{`v = [for p in setproduct(aws_x.list, [1]) : p[0].id]`, "aws_x.list:id"},
		{`v = zipmap(["k"], chunklist(slice(aws_x.list, 0, 1), 1)[0]).k.id`, "aws_x.list:id"},
		{"for_each = aws_x.map\nv = [each.key, each.value.id]", "aws_x.map:id"},
		{"for_each = aws_x.set\nv = each.key", b},
		{"for_each = local.pair\nv = each.key", ""},
		{block("v", block("inner", "x = local.pair.a")) + block("w", "x = local.pair.b"), a},
		{block(`dynamic "v"`, "for_each = [local.pair]", "content { x = v.value.b }"), b},
		{block(`dynamic "v"`, "for_each = [aws_x.list]", "iterator = i",
			block("content", block(`dynamic "w"`, "for_each = i.value", "content { x = w.value.id }"))), "aws_x.list:id"},
	} {
		if got := sources(t, map[string]string{"main.tf": block(`resource "aws_x" "y"`, c[0])}); got != c[1] {
			t.Errorf("%s\ngot %q, want %q", c[0], got, c[1])
		}
	}
}

func TestSourcesOfANestedAttribute(t *testing.T) {
	const a = "random_id.a:hex"
	for _, c := range [][2]string{
		{block("v", "a = substr(local.pair.a, 0, 2)", "labels = local.pair"), a},
		{block("v", `a = "constant"`, "labels = local.pair"), ""},
		{block(`dynamic "v"`, "for_each = [local.pair]", block("content", "a = v.value.a", "b = v.value.b")), a},
		{`v = local.pair`, a},
		{`v = yamldecode("a: ${local.pair.a}")`, a},
		{`v = { a = aws_x.one.name }`, "aws_x.one:name " + a},
		{`v = { a = aws_x.one.id }`, "aws_x.one:id"},
		{`v = { a = terraform_data.t.output }`, "data.aws_d.d:json ephemeral.e.e:result terraform_data.t:output"},
	} {
		files := map[string]string{"main.tf": block(`resource "aws_x" "y"`, c[0]), "declarations.tf": sourceDeclarations, "m/main.tf": sourceModule}
		if got := describeSources(configuration.NewReferences(loadFiles(t, files)).SourcesAt(parseAddress(t, "aws_x.y"), "v.a", nil)); got != c[1] {
			t.Errorf("%s\ngot %q, want %q", c[0], got, c[1])
		}
	}
}

func TestSourcesInJSONOverrides(t *testing.T) {
	for body, want := range map[string]string{
		`"w": 1`:                              "random_id.a:hex",
		`"v": ["${local.pair.b}", null]`:      "random_id.b:hex",
		`"v": {"${local.pair.b}": 1}`:         "random_id.b:hex",
		`"v": {"dynamic": "${local.pair.b}"}`: "random_id.b:hex",
		`"v": {}, "v": {"x": "${aws_x.one}"}`: "aws_x.one:",

		`"dynamic": {"v": {"for_each": "${aws_x.map}", "iterator": "i", "content": {"x": "${i.value.id}"}}}`: "aws_x.map:id",
		`"v": [{"dynamic": {"w": [{"for_each": "${aws_x.map}", "content": {"x": "${w.value.id}"}}]}}]`:       "aws_x.map:id",
	} {
		got := sources(t, map[string]string{
			"main.tf":          block(`resource "aws_x" "y"`, "v { x = local.pair.a }"),
			"override.tf.json": `{"resource": {"aws_x": {"y": {` + body + `}}}}`,
		})
		if got != want {
			t.Errorf("%s\ngot %q, want %q", body, got, want)
		}
	}
}

func TestResourceOfAddress(t *testing.T) {
	g := configuration.NewReferences(loadFiles(t, map[string]string{"main.tf": sourceDeclarations, "m/main.tf": sourceModule}))
	if r := g.Resource(parseAddress(t, `module.m["k"].random_pet.p[1]`)); r == nil || r.Name != "p" {
		t.Errorf("got %v for a declared resource", r)
	}
	if r := g.Resource(parseAddress(t, "aws_d.d")); r != nil {
		t.Errorf("got %v for the name of a data source", r)
	}
}
