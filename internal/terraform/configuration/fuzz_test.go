package configuration

import (
	"testing"
	"testing/fstest"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// requireRoundTrip fails unless the printed address of an instance parses to the same instance.
func requireRoundTrip(t *testing.T, o tfstate.Object) {
	t.Helper()
	mode, address, err := addrs.ParseInstance(o.String())
	if again := (tfstate.Object{Mode: mode, Address: address}); err != nil || again.String() != o.String() {
		t.Fatalf("%q parses to %q: %v", o, again, err)
	}
}

func FuzzParseInstance(f *testing.F) {
	for _, seed := range []string{
		"", "a.b", "data.a.b[0]", `module.m["a.b"].module.n[3].t.b["\"$${"]`, "module.m", `a.b["\u00e9\n"]`, "a.b[1.5]", "a.b[",
		`a.b["\u0001\u0007\\x"]`, "a.b[5..1]", "a\xca.\xca.",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if mode, address, err := addrs.ParseInstance(text); err == nil {
			requireRoundTrip(t, tfstate.Object{Mode: mode, Address: address})
		}
	})
}

func FuzzParseState(f *testing.F) {
	for _, seed := range []string{
		"", "\xff\xfe{\x00}\x00", "\ufeff{\"version\":4}", `{"encrypted_data":"x"}`, `{"version":4,"resources":[null]}`,
		`{"version":4,"resources":[{"module":"module.m[0]","mode":"managed","type":"t","name":"n",` +
			`"instances":[{"index_key":"k","private":"aGk="},{"index_key":1,"deposed":"d"}]}]}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := tfstate.Parse(text)
		if err != nil {
			return
		}
		for _, o := range s.Objects {
			if mode, a, err := addrs.ParseInstance(o.String()); err != nil || mode != o.Mode || BlockOf(a) != BlockOf(o.Address) {
				t.Fatalf("%q parses to %q: %v", o, a, err)
			}
		}
	})
}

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
