package provider

import (
	"maps"
	"slices"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// otherwise has the arguments and blocks of the provider whose kind differs from hashicorp/aws, each with the reason.
// "" means absent.
var otherwise = map[string]string{
	// A configuration writes both in the same way, and the framework takes seconds to read a set of such members.
	"endpoints": "LIST",
	// It has the provider ask the organisation's tag policy for required keys at plan, a call and a permission that no other
	// rule here needs; AWS enforces such policies itself where they are enforced.
	"tag_policy_compliance": "",
}

// TestProviderSchemaIsThatOfAWS checks that a provider block of hashicorp/aws only needs estate. Everything is optional
// in both.
func TestProviderSchemaIsThatOfAWS(t *testing.T) {
	got := map[string]string{}
	var sensitive []string
	collect := func(prefix string, attributes []*tfprotov6.SchemaAttribute) {
		for _, a := range attributes {
			got[prefix+a.Name] = a.Type.String()
			if !a.Optional || a.Required || a.Computed || a.Description == "" {
				t.Errorf("%s is not optional alone, or has no description", prefix+a.Name)
			}
			if a.Sensitive {
				sensitive = append(sensitive, prefix+a.Name)
			}
		}
	}
	resp, err := New("test").server().GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		t.Fatal(err)
	}
	collect("", resp.Provider.Block.Attributes)
	for _, b := range resp.Provider.Block.BlockTypes {
		got[b.TypeName] = b.Nesting.String()
		if b.TypeName != "endpoints" {
			collect(b.TypeName+".", b.Block.Attributes)
		}
	}
	for _, name := range ourOwn {
		if _, ok := got[name]; !ok {
			t.Errorf("%s: listed as our own, and is not there", name)
		}
		delete(got, name)
	}
	for name, want := range readAWSSchemas(t).Provider {
		if kind, ok := otherwise[name]; ok {
			want = kind
		}
		if got[name] != want {
			t.Errorf("%s: here it is %q, want %q", name, got[name], want)
		}
		delete(got, name)
	}
	for _, name := range slices.Sorted(maps.Keys(got)) {
		t.Errorf("%s: hashicorp/aws has no such argument", name)
	}
	slices.Sort(sensitive)
	if want := []string{"assume_role_with_web_identity.web_identity_token", "secret_key", "token"}; !slices.Equal(sensitive, want) {
		t.Errorf("sensitive are %q, want %q", sensitive, want)
	}
}
