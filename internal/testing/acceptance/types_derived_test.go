package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

var derivedTypesDir = filepath.Join("testdata", "derived")

// TestDerivedTypes recovers untaggable types by each kind of lookup that only a recovery uses.
func TestDerivedTypes(t *testing.T) {
	tier.Needs(t, tier.CI)
	if strings.Contains(os.Getenv("ESTATE_AWS"), "_v5.") {
		t.Skip("identity schemas need hashicorp/aws 6")
	}
	main, err := os.ReadFile(filepath.Join(derivedTypesDir, "main.tf"))
	must(t, err)
	eachCLI(t, func(t *testing.T, w *Workspace) {
		startAWS(t, w, wrapped, AWSBlock(`estate = "shop"`, "max_retries = 2"), string(main))
		w.Apply(t.Context()).Must(t)
		before := w.MustState(t)
		must(t, w.ForgetState())
		mark := w.Proxy.Mark()
		w.Apply(t.Context()).Must(t)
		w.MustCall(t, mark, "write more than tags", 0, faultproxy.And(faultproxy.Writes(), faultproxy.Not(TagWrites())))
		after := w.MustState(t)
		for address, i := range before {
			if id := after[address].ID(); id != i.ID() {
				t.Errorf("%s had the ID %q and now has %q", address, i.ID(), id)
			}
		}
		w.Plan(t.Context()).MustBeEmpty(t)
	})
}
