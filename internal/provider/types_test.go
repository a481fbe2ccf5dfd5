package provider

import (
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
)

// TestTypesCheck runs Check for every type. Its errors name the type.
func TestTypesCheck(t *testing.T) {
	if len(resourceTypes) == 0 {
		t.Fatal("no types are registered")
	}
	for _, typ := range resourceTypes {
		if err := typ.Check(); err != nil {
			t.Error(err)
		}
	}
}

// TestDefaultsAreDocumented checks that an attribute's description gives its default.
func TestDefaultsAreDocumented(t *testing.T) {
	for _, typ := range resourceTypes {
		for name, a := range schemaOf(t, typ).Attributes {
			d := defaultOf(a)
			if d == nil {
				continue
			}
			value := strings.TrimPrefix(d.Description(t.Context()), "value defaults to ")
			says := regexp.MustCompile("Default `" + regexp.QuoteMeta(value) + "`")
			if value == "" {
				says = regexp.MustCompile("Default (none|empty)")
			}
			if doc := a.GetMarkdownDescription(); !says.MatchString(doc) {
				t.Errorf("%s.%s: its description has to say %s, and says: %s", typ.Name(), name, says, doc)
			}
		}
	}
}

// TestTypesHaveImportIDs checks that the table of import IDs has each type, with its ARN format or the fact that it has
// none.
func TestTypesHaveImportIDs(t *testing.T) {
	for _, typ := range resourceTypes {
		name, want := "estate_"+typ.Name(), " is imported by its arguments"
		if typ.Tagged() {
			want = ", whose ARNs are "
		}
		if _, err := imports.Of(name, "arn:::::"); err == nil || !strings.Contains(err.Error(), name+want) {
			t.Errorf("%s: got %v, want an error with %q; its row belongs into internal/aws/imports", name, err, name+want)
		}
	}
}
