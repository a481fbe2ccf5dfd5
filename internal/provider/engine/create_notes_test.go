package engine

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

func TestSavedPlanKnowsItsAdoption(t *testing.T) {
	t.Parallel()
	w, c, id := appliedWidget(t)
	after := c.dynamic(c.current(atA).value).MsgPack
	c.lose(atA)
	p := c.plan()
	w.erase("widget", id)
	c.beginCommand().changes = []tfplan.Change{{Address: sure(markers.Parse(atA)), Create: true, After: after}}
	c.provider.Location.Saved = true
	c.apply(p).wantError(t, "Planned adoption no longer possible", id)
	w.wantNoWrites()
}
