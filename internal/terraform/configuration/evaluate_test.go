package configuration_test

import (
	"maps"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

const partlyKnown = `
resource "aws_x" "seen" {
  name = "configured"
  lifecycle { ignore_changes = all }
}
resource "aws_x" "unseen" {
  name   = "configured"
  size   = 1
  ids    = ["b", "a"]
  sorted = ["a", "b"]
  lifecycle { ignore_changes = [name] }
}
resource "aws_x" "map" {
  for_each = { k = 1 }
  size     = 2
}
resource "aws_x" "none" { count = 0 }
resource "aws_x" "wrong" { count = -1 }
resource "aws_x" "open" { count = aws_x.unseen.id }
data "aws_d" "seen" {}
resource "terraform_data" "plain" { input = "in" }
resource "terraform_data" "frozen" {
  input = "in"
  lifecycle { ignore_changes = [input] }
}
`

// TestOnlyCertainValuesAreKnown expects an unknown value where the expected one is empty.
func TestOnlyCertainValuesAreKnown(t *testing.T) {
	supposed := configuration.Assumptions{Outputs: true, Seen: func(r *configuration.Resource, _ string) map[string]cty.Value {
		if r.Name != "seen" {
			return nil
		}
		return map[string]cty.Value{"name": cty.StringVal("live")}
	}}
	for _, c := range [][2]string{
		{`aws_x.seen.name`, `"live"`},
		{`aws_x.unseen.name`, ``},
		{`aws_x.unseen.size`, `1`},
		{`join("", aws_x.unseen.ids)`, ``},
		{`join("", aws_x.unseen.sorted)`, `"ab"`},
		{`terraform_data.plain.output`, `"in"`},
		{`terraform_data.frozen.output`, ``},
		{`try(data.aws_d.seen.name, "")`, `"live"`},
		{`try(data.aws_d.seen.other, "")`, ``},
		{`can(data.aws_d.seen[lower("OTHER")])`, ``},
		{`lookup(data.aws_d.seen, "name", "")`, `"live"`},
		{`lookup(aws_x.seen, "other", "")`, ``},
		{`jsonencode(data.aws_d.seen)`, ``},
		{`length(aws_x.seen)`, ``},
		{`[for k, v in aws_x.seen : k]`, ``},
		{`try(aws_x.map.k.size, 0)`, `2`},
		{`try(aws_x.map[lower("OTHER")].size, 0)`, `0`},
		{`try(aws_x.none[0].id, element(aws_x.none[*].id, 0), "")`, `""`},
		{`try(aws_x.open[0].id, "")`, ``},
		{`try(aws_x.wrong[0].id, "")`, ``},
	} {
		loaded := loadFiles(t, map[string]string{"main.tf": partlyKnown + block("locals", "v = "+c[0])})
		e := configuration.Evaluate(loaded, configuration.Options{Assumptions: supposed})
		got, _ := e.Root().Value(loaded.Root.Locals["v"], configuration.Repetition{})
		if c[1] == "" && got.IsKnown() || c[1] != "" && !got.RawEquals(constant(t, c[1])) {
			t.Errorf("%s: got %#v, want %q", c[0], got, c[1])
		}
	}
}

func TestAbsent(t *testing.T) {
	e := configuration.Evaluate(loadFiles(t, map[string]string{
		"main.tf": partlyKnown + block(`module "some"`, `source = "./m"`, "count = 2", "n = count.index") +
			block(`module "open"`, `source = "./m"`, "count = aws_x.unseen.id", "n = count.index") +
			block(`module "off"`, `source = "./m"`, "count = aws_x.unseen.id", "n = 0"),
		"m/main.tf": block(`variable "n"`) + block(`data "d" "d"`, "count = var.n"),
	}), configuration.Options{})
	for name, want := range map[string]bool{
		"aws_x.none": true, "aws_x.map": false, "aws_x.open": false, "aws_x.wrong": false,
		"module.some.data.d.d": false, "module.open.data.d.d": false, "module.off.data.d.d": true,
	} {
		if got := e.Absent(name); got != want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestDynamicBlocksAreOverriddenByLabel(t *testing.T) {
	dynamic := func(name string) string { return block(`dynamic "`+name+`"`, "for_each = []", "content {}") }
	r := loadFiles(t, map[string]string{
		"main.tf":     block(`resource "aws_x" "y"`, dynamic("kept"), block("replaced")),
		"override.tf": block(`resource "aws_x" "y"`, dynamic("replaced")),
	}).Root.Resources["aws_x.y"]
	if len(r.Blocks) != 2 || !(configuration.ResourceInstance{Resource: r}).HasBlock("kept") {
		t.Errorf("got %d blocks, the first a %s", len(r.Blocks), r.Blocks[0].Type)
	}
}

func TestProviderInstances(t *testing.T) {
	const regions = `for_each = { eu = "eu-west-1", us = "us-east-1" }`
	e := configuration.Evaluate(loadFiles(t, map[string]string{
		"main.tf": block(`provider "aws"`, `region = "home"`) +
			block(`provider "aws"`, `alias = "r"`, regions, "region = each.value") +
			block(`provider "aws"`, `alias = "open"`, "for_each = toset([uuid()])") +
			block(`resource "aws_x" "plain"`) + block(`resource "aws_x" "fixed"`, `provider = aws.r["us"]`) +
			block(`resource "aws_x" "open"`, `provider = aws.r[uuid()]`) +
			block(`module "m"`, `source = "./m"`, regions, "providers = { aws = aws.r[each.key] }"),
		"main.tf.json": `{"resource": {"aws_x": {"json": {"for_each": {"eu": 1}, "provider": "aws.r[each.key]"}}}}`,
		"m/main.tf":    block(`resource "aws_x" "y"`),
	}), configuration.Options{})
	providers, got := e.ProviderInstances(), map[string]string{}
	for _, r := range e.List().Instances {
		if name, ok := r.ProviderInstance(); ok {
			p := providers[name]
			region, _ := p.Module.Argument(p.Resource, p.Repetition, "region")
			got[r.String()] = name + " " + region.AsString()
		}
	}
	const eu, us = `aws.r["eu"] eu-west-1`, `aws.r["us"] us-east-1`
	want := map[string]string{
		"aws_x.plain": "aws home", "aws_x.fixed": us, `aws_x.json["eu"]`: eu,
		`module.m["eu"].aws_x.y`: eu, `module.m["us"].aws_x.y`: us,
	}
	if !maps.Equal(got, want) || len(providers) != 3 {
		t.Errorf("got %v from %d providers, want %v from 3", got, len(providers), want)
	}
}
