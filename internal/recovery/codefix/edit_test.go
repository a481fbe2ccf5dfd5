package codefix

import (
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2/hclwrite"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

const variable = "variable \"v\" { default = \"v\" }\n"

func TestEdits(t *testing.T) {
	for name, c := range map[string]struct{ before, live, after string }{
		"scalar":             {`size = 1 # small|on   = true`, `{size = 20.5, on = false}`, `size = 20.5 # small|on   = false`},
		"missing":            {`a = 1||tags = {}||disk {}`, `{longer = true}`, `a      = 1|longer = true||tags = {}||disk {}`},
		"before a block":     {`disk {}`, `{a = 1}`, `a = 1||disk {}`},
		"null":               {`a = null`, `{a = "x"}`, `a = "x"`},
		"unset":              {`a   = 1|key = "k" # why|b   = 2`, `{key = ""}`, `a = 1|# why|b = 2`},
		"unset between gaps": {`a = 1||key = "k"||b = 2`, `{key = null}`, `a = 1||b = 2`},
		"empty description":  {`a = 1|description = "x"`, `{description = ""}`, `a = 1`},
		"empty attribute":    {`ingress = [{ port = 1, to = "x" }]`, `{ingress = [{port = 1, to = ""}]}`, `ingress = [{ port = 1, to = null }]`},
		"empty tag":          {`tags = { A = "x" }`, `{tags = {A = ""}}`, `tags = { A = "" }`},
		"template sequences": {`a = "x"`, `{a = "$${b} %%{c} \"\\ $ é"}`, `a = "$${b} %%{c} \"\\ $ é"`},
		"heredoc":            {`a = <<-E|  x|E|b = 1`, `{a = "y"}`, `a = "y"|b = 1`},
		"after a heredoc":    {`a = <<-E|  x|E`, `{b = 1}`, `a = <<-E|  x|E|b = 1`},
		"prefix for a name":  {`key_prefix = "k"`, `{key = "x", key_prefix = ""}`, `key = "x"`},
		"after a comment":    {`a = 1 /* one|two */`, `{b = 2}`, `a = 1 /* one|two */|b = 2`},

		"list":            {`zones = ["a", "b", "c"]`, `{zones = ["b", "d"]}`, `zones = ["b", "d"]`},
		"last of a list":  {`zones = toset(["a", "b"])`, `{zones = ["a"]}`, `zones = toset(["a"])`},
		"ordered list":    {`l = ["b", "d"]`, `{l = ["a", "b", "c", "d"]}`, `l = ["a", "b", "c", "d"]`},
		"order":           {`l = ["b", "a"]`, `{l = ["a", "b"]}`, `l = ["a", "b"]`},
		"empty list":      {`l = []`, `{l = ["a", "b"]}`, `l = ["a", "b"]`},
		"missing list":    {`a = 1`, `{l = ["a", "b"]}`, `a = 1|l = ["a", "b"]`},
		"unset list":      {`a = 1|l = ["a"]`, `{l = []}`, `a = 1`},
		"with references": {`zones = [var.v]`, `{zones = ["a", "v"]}`, `zones = [var.v, "a"]`},
		"list on lines":   {`zones = [|  "a",|  "b" # two|]`, `{zones = ["b", "c", "d"]}`, `zones = [|  "b", # two|  "c",|  "d"|]`},

		"tags": {`tags = {|  A = "1" # one|  B = var.v|  C = "3"|}`, `{tags = {A = "2", B = "v", "x/y" = "4"}}`,
			`tags = {|  A     = "2" # one|  B     = var.v|  "x/y" = "4"|}`},
		"tags on a line": {`tags = { "A" = "1", "B" = "2" }`, `{tags = {B = "2", C = "3"}}`, `tags = { "B" = "2", "C" = "3" }`},
		"missing tags":   {`a = 1`, `{tags = {A = "1", for = "2"}}`, `a = 1|tags = {|  A     = "1"|  "for" = "2"|}`},
		"empty tags":     {`tags = {}`, `{tags = {A = "1"}}`, `tags = {|  A = "1"|}`},
		"last tag":       {`tags = {|  A = "1"|}`, `{tags = {}}`, `tags = {}`},
		"merged tags": {`tags = merge({ V = var.v }, { A = "1" })`, `{tags = {V = "v", A = "2", B = "3"}}`,
			`tags = merge({ V = var.v }, { A = "2", B = "3" })`},

		"in a block":       {`disk {|  size = 8|}`, `{disk = [{size = 9, kind = "gp3"}]}`, `disk {|  size = 9|  kind = "gp3"|}`},
		"in a short block": {`disk { size = 8 }`, `{disk = [{size = 8, kind = "x"}]}`, `disk {|  size = 8|  kind = "x"|}`},
		"named block": {`rule {|  name = "p"|  v    = 1|}|rule {|  name = "q"|  v    = 2|}`, `{rule = [{name = "p", v = 1}, {name = "q", v = 3}]}`,
			`rule {|  name = "p"|  v    = 1|}|rule {|  name = "q"|  v    = 3|}`},
		"missing block": {`a = 1||lifecycle {}`, `{disk = [{size = 8, on = false, key = "", limit = [{n = 1}]}]}`,
			`a = 1||disk {|  on   = false|  size = 8||  limit {|    n = 1|  }|}||lifecycle {}`},
		"first block":   {`rule {|  n = 2|}`, `{rule = [{n = 1}, {n = 2}]}`, `rule {|  n = 1|}||rule {|  n = 2|}`},
		"surplus block": {`a = 1||rule {|  n = 1|}||rule {|  n = 2|}`, `{rule = [{n = 1}]}`, `a = 1||rule {|  n = 1|}`},
		"similar rule": {`ingress {|  port   = 1 # web|  groups = [var.v]|}`,
			`{ingress = [{port = 0, cidr_blocks = ["c"], self = false}, {port = 1, groups = ["v"], description = "d"}]}`,
			`ingress {|  port        = 1 # web|  groups      = [var.v]|  description = "d"|}||ingress {|  cidr_blocks = ["c"]|  port        = 0|}`},

		"jsonencode": {`policy = jsonencode({|  Statement = [{|    Action   = "get"|    Resource = var.v|  }]|})`,
			`{policy = "{\"Statement\":[{\"Action\":[\"get\",\"put\"],\"Resource\":\"v\"}],\"Version\":\"1\"}"}`,
			`policy = jsonencode({|  Statement = [{|    Action   = ["get", "put"]|    Resource = var.v|  }]|  Version = "1"|})`},
		"statement": {`policy = jsonencode({|  Statement = [|    { Sid = "a" },|  ]|})`, `{policy = "{\"Statement\":[{\"Sid\":\"a\"},{\"Sid\":\"b\"}]}"}`,
			`policy = jsonencode({|  Statement = [|    { Sid = "a" },|    {|      Sid = "b"|    },|  ]|})`},
		"heredoc document": {`policy = <<-E|  {|      "A": "1", "B": "1"|  }|E`, `{policy = "{\"A\":\"$${aws:username}\",\"B\":\"2\"}"}`,
			`policy = <<-E|  {|      "A": "$${aws:username}",|      "B": "2"|  }|E`},
		"missing document": {`a = 1`, `{policy = "{\"A\":\"1\"}"}`, `a      = 1|policy = "{\"A\":\"1\"}"`},
	} {
		for style, save := range map[string]func(string) string{
			"LF":           func(text string) string { return text },
			"CRLF and BOM": func(text string) string { return "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n") },
		} {
			t.Run(name+"/"+style, func(t *testing.T) {
				file := func(body string) string { return save(string(hclwrite.Format([]byte(variable + resource(body))))) }
				p := newProject(t, ofA(c.live), "main.tf", file(c.before))
				if advice := p.apply(); advice != "" || p.read("main.tf") != file(c.after) {
					t.Fatalf("%s\ngot\n%s\nwant\n%s", advice, p.read("main.tf"), file(c.after))
				}
				for _, left := range p.propose().Findings {
					if !report.IsSame(left.Configured, left.Live) { // a provider also disregards the spelling
						t.Errorf("after the edit: %+v", left)
					}
				}
			})
		}
	}
}

func TestEditsKeepTheLayout(t *testing.T) {
	const head = `resource "aws_x" "a" {`
	for name, c := range map[string]struct{ before, live, after string }{
		"one line":            {head + " a = 1 }", `{b = 2}`, head + "\n  a = 1\n  b = 2\n}"},
		"empty":               {head + "}\r\n", `{b = 2}`, head + "\r\n  b = 2\r\n}\r\n"},
		"unformatted":         {"locals {\nx=1\n}\n" + head + "\n\ta=1\n\tbb   = 2\n}\n", `{a = 3, c = 4}`, "locals {\nx=1\n}\n" + head + "\n\ta=3\n\tbb   = 2\n\tc = 4\n}\n"},
		"not of the resource": {resource(`a = 1`), `{tofu_address = "x"}`, resource(`a = 1`)},
		"mixed endings":       {head + "\r\n  a = 1\n  b = 2\r\n}\n", `{a = 3}`, head + "\r\n  a = 3\n  b = 2\r\n}\n"},
		"computed":            {resource(`a = 1`), `{disk = [{size = 1, volume_id = "v"}]}`, resource(`a = 1||disk {|  size = 1|}`)},
		"beside a dynamic block": {resource(`dynamic "ingress" {|  for_each = []|  content {}|}`), `{ingress = [{port = 1}]}`,
			resource(`dynamic "ingress" {|  for_each = []|  content {}|}||ingress {|  port = 1|}`)},
	} {
		p := newProject(t, ofA(c.live), "main.tf", c.before)
		if advice := p.apply(); p.read("main.tf") != c.after {
			t.Errorf("%s: %s\ngot  %q\nwant %q", name, advice, p.read("main.tf"), c.after)
		}
	}
}

func TestElementWithAComputedLabel(t *testing.T) {
	const body = `for_each = toset(["j", "k"])|rule {|  name = "fixed"|}|rule {|  name = each.key|  v    = 1|}`
	of := func(key, v string) string {
		return `{rule = [{name = "fixed"}, {name = "` + key + `", v = ` + v + `}]}`
	}
	for second, want := range map[string]string{"2": "", "3": `Set rule["k"].v = 3 at main.tf:8.`} {
		p := newProject(t, map[string]string{`aws_x.a["j"]`: of("j", "2"), `aws_x.a["k"]`: of("k", second)}, "main.tf", resource(body))
		if advice := p.apply(); !strings.Contains(advice, want) || strings.Contains(p.read("main.tf"), "= 2") != (want == "") {
			t.Errorf("%s\n%s", advice, p.read("main.tf"))
		}
	}
}

func TestBlockThatTheProviderFillsInIsNoDifference(t *testing.T) {
	p := newProject(t, nil, "main.tf", resource("a = 1"))
	p.adjust = func(r *report.Result) {
		d, _ := report.Compare("aws_x", "disk", []any{}, []any{map[string]any{"on": false}}, []any{map[string]any{"on": nil}})
		d.Shape = shapes()["disk"]
		r.Instances[0].Values = []report.Difference{d}
	}
	if got := p.propose().describe(80); got != "" {
		t.Error(got)
	}
}

func TestEmptyValueDoesNotOverrideADefault(t *testing.T) {
	for _, c := range []struct {
		typeName, argument, body string
		configured, planned      any
		want                     string
	}{
		{"aws_x", "mode", "", nil, "public", `"public" by default; AWS has "" AWS has no value for it, and the provider's default applies. ` +
			"To keep the resource as it is, add mode to ignore_changes."},
		{"aws_route53_zone", "comment", "", nil, "Managed by Terraform", `Set comment = "" at main.tf:1.`},
		{"aws_route53_zone", "comment", `comment = "x"`, "x", "x", `Set comment = "" at main.tf:2.`},
	} {
		p := newProject(t, nil, "main.tf", strings.Replace(resource(c.body), "aws_x", c.typeName, 1))
		p.adjust = func(r *report.Result) {
			d, _ := report.Compare(c.typeName, c.argument, c.configured, c.planned, "")
			d.Replaces = true
			r.Instances[0].Values = []report.Difference{d}
		}
		got := p.propose()
		if f := got.Findings[0]; got.Diff(All) != "" || !strings.Contains(f.Detail+" "+f.Advice, c.want) {
			t.Errorf("%+v\n%s", f, got.Diff(All))
		}
	}
}

func TestValuesThatAreNotEdited(t *testing.T) {
	for name, c := range map[string]struct{ body, live, advice string }{
		"template":             {`a = "${var.v}-x"`, `{a = "y"}`, `Change the expression at main.tf:3 so that a is "y".`},
		"function":             {`a = upper("x")`, `{a = "y"}`, `Change the expression at main.tf:3 so that a is "y".`},
		"surplus reference":    {`zones = [var.v]`, `{zones = ["a", "b"]}`, "zones has the same members as in AWS"},
		"merged tag":           {`tags = merge({ A = "1" }, { A = "2" })`, `{tags = {}}`, `Remove tags.A at main.tf:3.`},
		"read-only":            {`a = 1`, `{arn = "x"}`, "The provider computes arn"},
		"required":             {`engine = "x"`, `{engine = ""}`, "The argument is required."},
		"conflict":             {`key_prefix = "k"`, `{key = "x"}`, "It conflicts with key_prefix"},
		"comments":             {`l = ["b", /* c */ "a"]`, `{l = ["a", "b"]}`, "would lose the comments"},
		"computed block":       {`rule {|  n = var.v|}|rule {|  n = 1|}`, `{rule = [{n = 1}]}`, `Remove the rule block at main.tf:3.`},
		"dynamic list":         {`dynamic "rule" {|  for_each = []|  content {}|}`, `{rule = [{n = 1}]}`, `rule has { n = 1 }`},
		"template document":    {`policy = <<E|{"A": "${var.v}"}|E`, `{policy = "{\"A\":\"x\"}"}`, `policy.A is "x"`},
		"secret":               {`password = "a"`, `{password = "Zq3v"}`, "may be a secret"},
		"secret in a document": {`policy = "{\"A\":1,\"Token\":\"x\"}"`, `{policy = "{\"A\":2,\"Token\":\"x\"}"}`, "may be secret"},
	} {
		p := newProject(t, ofA(c.live), "main.tf", variable+resource(c.body))
		if advice := p.apply(); !strings.Contains(advice, c.advice) || p.read("main.tf") != variable+resource(c.body) {
			t.Errorf("%s: %s\n%s", name, advice, p.read("main.tf"))
		}
	}
}
