package configuration_test

import (
	"reflect"
	"testing"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

func loadFiles(t *testing.T, files map[string]string) *configuration.Tree {
	t.Helper()
	loaded, diags := configuration.Load(tree{files: files}.write(t, t.TempDir(), ""), tfcli.OpenTofu)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return loaded
}

func constant(t *testing.T, text string) cty.Value {
	t.Helper()
	e, diags := hclsyntax.ParseExpression([]byte(text), "", hcl.InitialPos)
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	tags := cty.Map(cty.String)
	value, diags := e.Value(&hcl.EvalContext{Functions: functions.Table(""), Variables: map[string]cty.Value{
		"unknown": cty.UnknownVal(tags), "unset": cty.NullVal(tags), "empty": cty.MapValEmpty(cty.String),
	}})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return value
}

func ignoring(list string) string {
	return "resource \"aws_x\" \"y\" {\n lifecycle { ignore_changes = " + list + " }\n}\n"
}

func TestIgnoreChanges(t *testing.T) {
	cases := []struct{ ignored, prior, config, want string }{
		{`[a]`, `{a=1, b=1}`, `{a=2, b=2}`, `{a=1, b=2}`},
		{`all`, `{a=1, b=1}`, `{a=2, b=2}`, `{a=1, b=1}`},
		{`[all]`, `{all=1, b=1}`, `{all=2, b=2}`, `{all=1, b=2}`},
		{`all`, `null`, `{a=2}`, `{a=2}`},
		{`["a"]`, `{a=1}`, `{a=null}`, `{a=1}`},
		{`[a]`, `{a=empty}`, `{a=unknown}`, `{a=empty}`},
		{`[a.k]`, `{a=tomap({k="1", l="1"})}`, `{a=tomap({k="2", l="2"})}`, `{a=tomap({k="1", l="2"})}`},
		{`[a["k"]]`, `{a=tomap({k="1", l="1"})}`, `{a=unset}`, `{a=tomap({k="1"})}`},
		{`[a["k"]]`, `{a=unset}`, `{a=tomap({k="2"})}`, `{a=empty}`},
		{`[a["k"]]`, `{a=empty}`, `{a=unset}`, `{a=unset}`},
		{`[a["k"]]`, `{a=tomap({k="1"})}`, `{a=unknown}`, `{a=unknown}`},
		{`[a["k"]]`, `{a=tomap({k="1"})}`, `{a=sensitive(empty)}`, `{a=sensitive(tomap({k="1"}))}`},
		{`[a[0].k]`, `{a=tolist([{k=1, l=1}])}`, `{a=tolist([{k=2, l=2}])}`, `{a=tolist([{k=1, l=2}])}`},
		{`["a.0.k"]`, `{a=[{k=1}]}`, `{a=[{k=2}]}`, `{a=[{k=1}]}`},
		{`[a[1]]`, `{a=[1]}`, `{a=tolist([2, 2])}`, `{a=tolist([2, 2])}`},
		{`[a[1]]`, `{a=[1, 1]}`, `{a=[2]}`, `{a=[2]}`},
		{`[a[0], a[0.5], a[null], a["0"]]`, `{a=toset([1])}`, `{a=toset([2])}`, `{a=toset([2])}`},
	}
	var values []cty.Value
	for _, c := range cases {
		values = append(values, constant(t, c.prior), constant(t, c.config))
	}
	values = append(values, cty.NilVal, cty.DynamicVal)
	for _, c := range cases {
		r := loadFiles(t, map[string]string{"main.tf": ignoring(c.ignored)}).Root.Resources["aws_x.y"]
		if got := r.IgnoreChanges(constant(t, c.prior), constant(t, c.config)); !got.RawEquals(constant(t, c.want)) {
			t.Errorf("%+v: got %#v", c, got)
		}
		for _, prior := range values { // mismatched types must not panic
			for _, config := range values {
				r.IgnoreChanges(prior, config)
			}
		}
	}
}

func TestIgnoredPathsInOverrideFiles(t *testing.T) {
	for _, c := range []struct {
		base, override, name string
		paths                []cty.Path
	}{
		{`[a]`, `["tags[\"k\"]"]`, "tags", []cty.Path{cty.GetAttrPath("tags").IndexString("k")}},
		{`[a]`, `[]`, "a", []cty.Path{cty.GetAttrPath("a")}},
		{`[a]`, `"all"`, "all", nil},
		{`all`, `["a"]`, "all", nil},
	} {
		r := loadFiles(t, map[string]string{
			"main.tf":          ignoring(c.base),
			"override.tf.json": `{"resource": {"aws_x": {"y": {"lifecycle": {"ignore_changes": ` + c.override + `}}}}}`,
		}).Root.Resources["aws_x.y"]
		if !reflect.DeepEqual(r.Ignored, []string{c.name}) || !reflect.DeepEqual(r.IgnoredPaths, c.paths) {
			t.Errorf("%s overridden by %s: got %v, %#v", c.base, c.override, r.Ignored, r.IgnoredPaths)
		}
	}
}
