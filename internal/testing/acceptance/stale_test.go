package acceptance

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// TestReplaceBehindStaleReads replaces a resource under create_before_destroy. The native create makes a new one. The wrapped
// create overwrites the existing one, which must then survive the destroy.
func TestReplaceBehindStaleReads(t *testing.T) {
	tier.Needs(t, tier.CI)
	replace := func(t *testing.T, w *Workspace, address string, deletes int) Result {
		t.Helper()
		w.Apply(t.Context()).Must(t)
		before, mark := w.MustState(t)[address], w.Proxy.Mark()
		w.Proxy.On(faultproxy.Action("tagging:GetResources"), faultproxy.LagListing(3))
		stale := w.Proxy.On(faultproxy.Action("*:*"), faultproxy.StaleReads(1, 2, 4))
		applied := w.Apply(t.Context(), "-replace="+address).Must(t)
		w.MustCall(t, mark, "deletes", deletes, Deletes())
		after := w.MustState(t)[address]
		if (after.ID() == before.ID()) != (deletes == 0) || after.Text("tofu_binding") == before.Text("tofu_binding") {
			t.Errorf("after %d deletes, %s has become %v", deletes, before.ID(), after)
		}
		stale.Remove()
		w.Plan(t.Context()).MustBeEmpty(t)
		return applied
	}
	t.Run("native", func(t *testing.T) {
		withCLI(t, func(t *testing.T, w *Workspace) {
			start(t, w, "stale", "resource \"estate_vpc\" \"a\" {\ntofu_address = \"estate_vpc.a\"\ncidr_block = \"10.0.0.0/16\"\n"+createFirst+"\n}")
			replace(t, w, "estate_vpc.a", 1)
			mustAgree(t, w, "stale")
		})
	})
	t.Run("wrapped", func(t *testing.T) {
		withWrapped(t, "resource \"aws_cloudwatch_event_rule\" \"a\" {\nname = \"a\"\nschedule_expression = \"rate(1 day)\"\n"+createFirst+"\n}",
			func(t *testing.T, w *Workspace) {
				replace(t, w, "aws_cloudwatch_event_rule.a", 0).MustSay(t, "NOT destroyed")
			})
	})
}
