package codefix

import (
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// FuzzEdit checks that an edit of any literal, in any layout, gives the live value.
func FuzzEdit(f *testing.F) {
	for _, code := range []string{
		"[1, 2, 3]", "[\n1, 2,\n3]", "[1 /* a */, 2 // b\n, 3\n]", "[ # a\n]", "[(1), \"${2}\",]", "[<<E\nx\nE\n, 2]", "[{ k = 1 }, {\nk = 2\n}]",
		"{ k = 1, l = 2, }", "{ k = 1\nl = 2 }", "{\nk : 1, l : 2 # c\n}", "{ /* c */ }", "{ k = <<E\nx\nE\n}", "({ (\"k\") = (1) })", "{ 1 = 2 }", "null",
	} {
		for _, live := range []string{"[]", "[2]", "[0, 1, 4]", "[{ k = 2, l = [1] }]", "{}", "{ l = 3 }", "{ k = 1, m = { n = 1 } }"} {
			f.Add(code, live)
		}
	}
	f.Fuzz(func(t *testing.T, code, live string) {
		valueOf := func(text string) (any, bool) {
			file, diags := hclsyntax.ParseConfig([]byte(text), "", hcl.InitialPos)
			if diags.HasErrors() {
				return nil, false
			}
			body := file.Body.(*hclsyntax.Body)
			value, isLiteral := literalOf(node{block: body.Blocks[0]}.field("tags").expr)
			return value, isLiteral && len(body.Blocks) == 1 && len(body.Attributes)+len(body.Blocks[0].Body.Blocks) == 0
		}
		text := func(value string) string { return "resource \"aws_x\" \"a\" {\n  tags = " + value + "\n}\n" }
		_, isLiteral := valueOf(text(code))
		want, isValid := valueOf(text(live))
		if !isLiteral || !isValid {
			return
		}
		p := newProject(t, ofA("{\ntags = "+live+"\n}"), "main.tf", text(code))
		advice := p.apply()
		if got, _ := valueOf(p.read("main.tf")); advice == "" && !report.IsSame(got, want) {
			t.Errorf("want %s in\n%s", live, p.read("main.tf"))
		}
	})
}
