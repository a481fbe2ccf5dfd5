package jsonedit

import (
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
)

func TestTranslationKeepsTheValue(t *testing.T) {
	ctx := &hcl.EvalContext{Variables: map[string]cty.Value{"v": cty.StringVal("value")}}
	for _, value := range []string{
		`null`, `-1.5e3`, `{}`, `[true, ""]`, `"${v}"`, `"${(v)}"`, `"a \"${v}\" \\ \t\r\n<é>"`, `"$${v} %%{ $\" %\n$"`,
		`"${v == \"a\\\"\" ? \"b\" : \"c${v}\"}!"`, `"%{ if true }\"%{ endif }"`, `{"${v}": "${true\n? 1\n: 2}", "for": "x"}`,
		`"${[v][*]}"`, `"${{a = v}.a}"`,
	} {
		d := New(`{"a": ` + value + `}`)
		want, diags := d.root().Value(ctx)
		d.Replace("a", "("+d.Argument("a")+")")
		if got, more := d.root().Value(ctx); append(diags, more...).HasErrors() || !got.RawEquals(want) {
			t.Errorf("%s became %s: %v, %v", value, d.Text, diags, more)
		}
	}
}

func TestInsertFollowsTheLayout(t *testing.T) {
	for before, want := range map[string]string{
		`[]`:                      `{"a": {"b": "${v}"}}` + "\n",
		`{"x":1}`:                 `{"x":1,"a":{"b":"${v}"}}`,
		`[{"é": 1}, {"a": [{}]}]`: `[{"é": 1}, {"a": [{"b": "${v}"}]}]`,
		"{\n\t\"y\" : 1\n}":       "{\n\t\"a\" : {\n\t\t\"b\" : \"${v}\"\n\t},\n\t\"y\" : 1\n}",
		"{\n \"a\": {}\n}":        "{\n \"a\": {\n  \"b\": \"${v}\"\n }\n}",
	} {
		d := New(before)
		if d.Insert([]string{"a", "b"}, "v", "x"); d.Text != want {
			t.Errorf("%q became %q, want %q", before, d.Text, want)
		}
	}
}

func TestRemove(t *testing.T) {
	d := New(`{"a": 1, "b": [2], "c": 3}`)
	for _, step := range [][2]string{{"a", `{"b": [2], "c": 3}`}, {"c", `{"b": [2]}`}, {"b", `{}`}} {
		if d.Remove(step[0]); d.Text != step[1] {
			t.Errorf("without %s: %s", step[0], d.Text)
		}
	}
}
