package upstream

import (
	"testing"

	"github.com/zclconf/go-cty/cty"
)

// A NAT gateway has computed sets that its read leaves null.
func TestAdoptedComputedCollectionsAreEmpty(t *testing.T) {
	set := cty.Set(cty.String)
	value := func(computed cty.Value) cty.Value {
		return cty.ObjectVal(map[string]cty.Value{"computed": computed, "unset": cty.NullVal(set)})
	}
	got := ResolveCreated(value(cty.UnknownVal(set)), value(cty.NullVal(set)))
	if want := value(cty.SetValEmpty(cty.String)); !got.RawEquals(want) {
		t.Errorf("got %#v, want %#v", got, want)
	}
}
