package wrapper

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

func TestComposedTakenFromItsOwnParentAlone(t *testing.T) {
	w := &wrapper{Settings: ownership.Settings{Estate: "shop"}, location: location.Location{ID: "s3/default/here"}}
	here, there := markers.NewBinding("s3/default/here"), markers.NewBinding("s3/other/there")
	for name, c := range map[string]struct {
		p    parent
		free bool
	}{
		"lost with its state":   {parent{estate: "shop", binding: here}, true},
		"of a state that moved": {parent{estate: "shop", binding: there, ours: true}, true},
		"without a marker":      {parent{}, false},
		"another workspace's":   {parent{estate: "shop", binding: there}, false},
		"another estate's":      {parent{estate: "bank", binding: here}, false},
	} {
		if why, _ := w.whyNotOwned(c.p); (why == "") != c.free {
			t.Errorf("%s: %q", name, why)
		}
	}
	w.OnExisting = ownership.ExistingAdopt
	if why, final := w.whyNotOwned(parent{estate: "bank"}); why == "" || !final {
		t.Error("on_existing takes over from another estate")
	}
}

func TestDifferences(t *testing.T) {
	m := &discovery.Comparison{Unknown: []string{"state"}}
	if got := differences(m); got != "" {
		t.Errorf("an unknown value differs: %s", got)
	}
	m.Replaces, m.Changes = []string{"gateway_id"}, []string{"gateway_id", "origin"}
	if got := differences(m); !strings.HasSuffix(got, " in gateway_id, origin") {
		t.Errorf("differences: %s", got)
	}
}
