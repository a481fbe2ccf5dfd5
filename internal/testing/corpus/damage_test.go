package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/tryfunc"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

const (
	undamagedRoot = `provider "aws" { region = "eu-west-1" }
module "local" { source = "./child" }
module "remote" { source = "example/unused/aws" }
resource "aws_iam_role" "used" {
  name        = var.none == null ? "${var.text}-worker" : null
  name_prefix = var.none
  description = <<-TEXT
    Runs the workers.
  TEXT
  path = "/"
  tags = merge(var.tags, { Name = "worker", "Stage" : var.text }) # A comment.
}
resource "aws_iam_role_policy" "unused" {
  role   = aws_iam_role.used.id
  policy = jsonencode({ Statement = [{ Action = ["s3:GetObject", "s3:PutObject", ] }] })
}`
	undamagedChild = `resource "aws_sqs_queue" "one_line" { name = var.text }
resource "aws_sqs_queue" "tagged" { tags = var.tags }
resource "aws_eip" "null_tags" { tags = var.none }
data "aws_iam_policy_document" "read" {
  statement { actions = ["sqs:ReceiveMessage", "sqs:DeleteMessage"] }
}
`
)

// damagedCopy returns the sources of the root module and of its child module, and what was damaged.
func damagedCopy(t *testing.T, d damager) (sources []string, done []damage) {
	t.Helper()
	dir := tree(t, map[string]string{"main.tf": undamagedRoot, "child/main.tf": undamagedChild, "unused/main.tf": "not read"})
	done, err := d.damage(dir)
	must(t, err)
	for _, name := range []string{"main.tf", "child/main.tf"} {
		source, err := os.ReadFile(filepath.Join(dir, name))
		must(t, err)
		sources = append(sources, string(source))
	}
	return sources, done
}

// evaluated returns the value of each argument, by the address of its block.
func evaluated(t *testing.T, sources ...string) map[string]map[string]string {
	t.Helper()
	scope := &hcl.EvalContext{
		Variables: map[string]cty.Value{
			"var": cty.ObjectVal(map[string]cty.Value{
				"text": cty.StringVal("shop"), "none": cty.NullVal(cty.DynamicPseudoType),
				"tags": cty.MapVal(map[string]cty.Value{"Owner": cty.StringVal("sales")}),
			}),
			"aws_iam_role": cty.DynamicVal,
		},
		Functions: map[string]function.Function{
			"try": tryfunc.TryFunc, "merge": stdlib.MergeFunc, "keys": stdlib.KeysFunc, "jsonencode": stdlib.JSONEncodeFunc,
		},
	}
	all := map[string]map[string]string{}
	for _, source := range sources {
		file, diagnostics := hclsyntax.ParseConfig([]byte(source), "", hcl.InitialPos)
		if diagnostics.HasErrors() {
			t.Fatalf("%v in:\n%s", diagnostics, source)
		}
		for _, block := range file.Body.(*hclsyntax.Body).Blocks {
			values := map[string]string{}
			for _, part := range append([]*hclsyntax.Block{block}, block.Body.Blocks...) {
				for name, attribute := range part.Body.Attributes {
					value, diagnostics := attribute.Expr.Value(scope)
					if diagnostics.HasErrors() {
						t.Fatalf("%v in:\n%s", diagnostics, source)
					}
					if !value.IsNull() {
						values[name] = value.GoString()
					}
				}
			}
			all[strings.TrimPrefix(block.Type+"."+strings.Join(block.Labels, "."), "resource.")] = values
		}
	}
	return all
}

func TestDamageChangesOnlyWhatItLists(t *testing.T) {
	before, effective := evaluated(t, undamagedRoot, undamagedChild), map[damageKind]bool{}
	for seed := range 200 {
		sources, done := damagedCopy(t, damager{seed: fmt.Sprint(seed)})
		after, kinds := evaluated(t, sources...), map[string][]damageKind{}
		for _, d := range done {
			kinds[d.block] = append(kinds[d.block], d.kind)
		}
		for _, block := range sortedKeys(before, after) {
			changed := !maps.Equal(before[block], after[block]) || (before[block] == nil) != (after[block] == nil)
			if changed && len(kinds[block]) == 0 {
				t.Fatalf("seed %d changes %s without listing it:\n%s", seed, block, sources)
			}
			if changed && len(kinds[block]) == 1 {
				effective[kinds[block][0]] = true
			}
		}
		if role := after["aws_iam_role.used"]; role["name"] == "" || role["name_prefix"] != "" {
			t.Fatalf("seed %d removes a block that is used, or gives a null name a value:\n%s", seed, sources)
		}
		if twin := after["aws_iam_role.used"+addedSuffix]; twin != nil && twin["name"] == before["aws_iam_role.used"]["name"] {
			t.Fatalf("seed %d adds a block for a resource that exists:\n%s", seed, sources)
		}
	}
	for _, kind := range []damageKind{
		nameChanged, nameTagChanged, tagChanged, tagDropped, tagAdded, defaultTagAdded, descriptionChanged, descriptionDropped,
		valueChanged, valueDropped, actionDropped, blockRemoved, blockAdded,
	} {
		if !effective[kind] {
			t.Errorf("no seed has the damage %q", kind.name)
		}
	}
}

func TestDamageDependsOnTheSeedAndTheBlock(t *testing.T) {
	sources, done := damagedCopy(t, damager{seed: "1"})
	again, _ := damagedCopy(t, damager{seed: "1"})
	equal(t, again, sources)
	if other, _ := damagedCopy(t, damager{seed: "2"}); slices.Equal(other, sources) {
		t.Error("another seed does the same damage")
	}
	spared := done[len(done)-1].block
	_, rest := damagedCopy(t, damager{seed: "1", spared: []string{spared}})
	equal(t, fmt.Sprint(rest), fmt.Sprint(slices.DeleteFunc(done, func(d damage) bool { return d.block == spared })))
}

func TestEditText(t *testing.T) {
	const suffix, anotherCase, anotherWord = 0, 10, 5 // The variants that choose the word "main".
	for _, test := range []struct {
		source  string
		variant int
		want    string
	}{
		{`"web-${var.a}"`, suffix, `"web-${var.a}-main"`},
		{`"${var.a}-web-01"`, anotherCase, `"${var.a}-Web-01"`},
		{`"/logs/web/${var.a}"`, anotherWord, `"/logs/main/${var.a}"`},
		{`"main"`, anotherWord, `"main-main"`},
		{`var.a ? null : "web"`, anotherWord, `var.a ? null : "main"`},
		{`var.a`, anotherWord, `(var.a == null ? null : "${var.a}-main")`},
	} {
		equal(t, editText(test.source, renaming(test.variant, true)), test.want)
	}
}
