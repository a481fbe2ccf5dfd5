package codefix

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func TestAdviceNamesTheLineThatSetsTheValue(t *testing.T) {
	const inputs = "variable \"name\" { default = \"\" }\nvariable \"l\" { default = [] }\nvariable \"tags\" { default = {} }\n"
	user := variable + resource("a = var.v")
	stored, remove, err := tfcli.WriteWorkspaceValues([]byte(`v = "w"`))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = remove() })
	for name, c := range map[string]struct {
		files      []string
		live, want string
		variables  []tfcli.Option
	}{
		"default": {files: []string{"main.tf", user}, want: `Set var.v = "x" in its default, main.tf:1.`},
		"tfvars":  {files: []string{"main.tf", user, "a.auto.tfvars", "\nv = \"w\""}, want: `Set v = "x" at a.auto.tfvars:2.`},
		"option": {files: []string{"main.tf", user}, variables: []tfcli.Option{{Name: "var", Value: "v=w"}},
			want: `Set var.v = "x" where -var or TF_VAR_v sets it.`},
		"workspace": {files: []string{"main.tf", user}, variables: []tfcli.Option{stored},
			want: `Set var.v = "x" in the workspace in HCP Terraform, or in its variable sets.`},
		"local":  {files: []string{"main.tf", "locals {\n l = {\n k = \"w\"\n }\n}\n" + resource("a = local.l.k")}, want: `Set local.l.k = "x" at main.tf:3.`},
		"shared": {files: []string{"main.tf", user + named("b", "a = var.v")}, want: `Set var.v = "x" in its default, main.tf:1. Other arguments use var.v too.`},
		"shared expression": {files: []string{"main.tf", "locals { n = upper(\"w\") }\n" + resource("a = local.n") + named("b", "a = local.n")},
			want: `Change the expression at main.tf:1 so that local.n is "x". Other arguments use local.n too.`},
		"removed tag": {files: []string{"main.tf", "locals {\n n = upper(\"w\")\n t = { K = local.n }\n}\n" + resource("tags = local.t")},
			live: `{tags = {}}`, want: `Remove local.t.K at main.tf:3.`},
		"removed argument": {files: []string{"main.tf", "locals { n = \"w\" }\n" + resource("a = local.n")},
			live: `{a = ""}`, want: `Change the expression at main.tf:3 so that a is not set.`},
		"for_each": {files: []string{"main.tf", resource(`for_each = {|j = { n = "x" }|k = { n = "w" }|}|a = each.value.n`)},
			want: `Set for_each.k.n = "x" at main.tf:4.`},
		"input":       {files: downloaded(inputs+resource("a = var.name"), `name = "w"`), want: `Set name = "x" in module "m", main.tf:3.`},
		"unset input": {files: downloaded(inputs+resource(`a = var.name != "" ? var.name : null`), ""), want: `Set name = "x" in module "m", main.tf:1.`},
		"passed on": {files: append(downloaded(inputs+resource("a = var.name"), "name = var.v"), "v.tf", variable),
			want: `Set var.v = "x" in its default, v.tf:1.`},
		"element": {files: downloaded(inputs+resource(`count = 2|a = element(concat(var.l, [""]), count.index)`), `l = ["x", "w"]`),
			want: `Set l[1] = "x" in module "m", main.tf:3.`},
		"merged tag": {files: downloaded(inputs+resource(`tags = merge({ Name = var.name }, var.tags)`), `name = "w"`), live: `{tags = {Name = "x"}}`,
			want: `Set name = "x" in module "m", main.tf:3.`},
		"merged tag of a shared input": {
			files: downloaded(inputs+resource(`a = var.name|tags = merge({ Name = var.name }, var.tags)`), `name = "w"`), live: `{tags = {Name = "x"}}`,
			want: `Set tags.Name = "x" in module "m", main.tf:1.`},
		"computed by a module of the module": {
			files: append(downloaded(inputs+call("n", "./n", `v = "${var.name}-a"`), ""), ".terraform/modules/m/n/n.tf", variable+resource("a = upper(var.v)")),
			want:  `Change the inputs of module "m", main.tf:1, so that a is "x". The module computes it from name.`},
		"computed by the module": {files: downloaded(inputs+"locals { n = \"${var.name}-a\" }\n"+resource("a = local.n"), ""),
			want: `Change the inputs of module "m", main.tf:1, so that a is "x". The module computes it from name.`},
	} {
		if c.live == "" {
			c.live = `{a = "x"}`
		}
		live := map[string]string{}
		for _, address := range strings.Fields(`aws_x.a aws_x.a["j"] aws_x.a["k"] module.m.aws_x.a module.m.aws_x.a[0] module.m.aws_x.a[1]
			module.m.module.n.aws_x.a`) {
			live[address] = c.live
		}
		p := newProject(t, live, c.files...)
		if p.variables = c.variables; p.apply() != c.want {
			t.Errorf("%s:\ngot  %s\nwant %s", name, p.apply(), c.want)
		}
	}
}
