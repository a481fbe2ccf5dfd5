package configuration

import (
	"testing"
	"testing/fstest"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// FuzzLoad checks that no file crashes the loader or the checks that evaluate nothing.
func FuzzLoad(f *testing.F) {
	f.Add("variable \"v\" { type = list(any) }\nresource \"a\" \"b\" {\ndepends_on = [a.c]\ndynamic \"d\" { for_each = var.v }\n}", false)
	f.Add("moved {\nfrom = a.b[0]\nto = module.m.a.b\n}\noutput \"o\" { value = a.b.c }\ncheck \"c\" {}", false)
	f.Add(`{"resource":{"a":{"b":{"count":"${local.n}","lifecycle":[{"ignore_changes":["x[0]"]}]}}},"locals":{"n":1}}`, true)
	f.Add("locals { a = b.c[5..1] }", false)
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, text string, isJSON bool) {
		name := "m-/main.tf"
		if isJSON {
			name += ".json"
		}
		tree, diags := LoadSnapshot(dir, tfcli.OpenTofu, fstest.MapFS{name: {Data: []byte(text)}})
		if !diags.HasErrors() {
			e := Evaluate(tree, Options{})
			e.validateSyntax(tree.Root)
			e.validateReferences(tree.Root)
			e.validateCycles()
			diags = e.Diagnostics()
		}
		for _, d := range diags {
			if d == nil || d.Summary == "" {
				t.Fatalf("empty diagnostic in %#v", diags)
			}
		}
	})
}
