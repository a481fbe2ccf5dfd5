package acceptance

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestReplaceBehindStaleReads replaces a resource whose create comes to the existing one. The native create adopts it, and
// the wrapped one overwrites it.
func TestReplaceBehindStaleReads(t *testing.T) {
	tier.Needs(t, tier.CI)
	replace := func(t *testing.T, w *Workspace, address string) {
		t.Helper()
		w.Apply(t.Context()).Must(t)
		before, mark := w.MustState(t)[address], w.Proxy.Mark()
		w.Proxy.On(faultproxy.Action("tagging:GetResources"), faultproxy.LagListing(3))
		stale := w.Proxy.On(faultproxy.Action("*:*"), faultproxy.StaleReads(1, 2, 4))
		w.Apply(t.Context(), "-replace="+address).Must(t).MustSay(t, "NOT destroyed")
		w.MustCall(t, mark, "deletes", 0, Deletes())
		if after := w.MustState(t)[address]; after.ID() != before.ID() || after.Text("tofu_binding") == before.Text("tofu_binding") {
			t.Errorf("want %s with a new binding, got %v", before.ID(), after)
		}
		stale.Remove()
		w.Plan(t.Context()).MustBeEmpty(t)
	}
	t.Run("native", func(t *testing.T) {
		withCLI(t, func(t *testing.T, w *Workspace) {
			start(t, w, "stale", "resource \"estate_vpc\" \"a\" {\ntofu_address = \"estate_vpc.a\"\ncidr_block = \"10.0.0.0/16\"\n"+createFirst+"\n}")
			replace(t, w, "estate_vpc.a")
			mustAgree(t, w, "stale")
		})
	})
	t.Run("wrapped", func(t *testing.T) {
		withWrapped(t, "resource \"aws_cloudwatch_event_rule\" \"a\" {\nname = \"a\"\nschedule_expression = \"rate(1 day)\"\n"+createFirst+"\n}",
			func(t *testing.T, w *Workspace) { replace(t, w, "aws_cloudwatch_event_rule.a") })
	})
}
