package canned

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// OwnershipTags turns "ESTATE BINDING [ADDRESS]" into tags. A dash omits one.
func OwnershipTags(text string) map[string]string {
	tags, keys := map[string]string{}, []string{markers.EstateKey, markers.BindingKey, markers.AddressKeys[0]}
	for i, value := range strings.Fields(text) {
		if value != "-" {
			tags[keys[i]] = value
		}
	}
	return tags
}

// State builds a state from pairs of an address and its attributes in JSON.
func State(t testing.TB, pairs ...string) *tfstate.State {
	t.Helper()
	s := &tfstate.State{}
	for i := 0; i < len(pairs); i += 2 {
		a, err := markers.Parse(pairs[i])
		if err != nil {
			t.Fatal(err)
		}
		s.Objects = append(s.Objects, tfstate.Object{
			Mode: addrs.Managed, Address: a, Attributes: []byte(`{"tags":null,` + pairs[i+1] + "}"),
		})
	}
	return s
}
