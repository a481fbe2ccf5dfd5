package wrapper

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// planDestroy refuses what the apply would refuse, which by then would have destroyed the resource's dependents.
func (p *planRequest) planDestroy(ctx context.Context) (*tfplugin5.PlanResourceChange_Response, error) {
	out, err := p.planUpstream(ctx)
	if err != nil {
		return nil, err
	}
	out.PlannedPrivate = p.private.Join(out.PlannedPrivate)
	check := p.verify(p.private, p.priorAdded, markers.Query{Type: p.in.TypeName})
	switch {
	case p.private.Lent != nil:
	case p.priorAdded.GetString(ownership.OnDestroyAttribute) == ownership.DestroyRefuse:
		p.report(&out.Diagnostics, diagnostics.DestroyRefused(p.subject()))
	// the tags were not read
	case !p.protected(p.in.TypeName, p.binding()), p.private.Seen == nil && p.private.Binding == "":
	case check.OnDelete() == markers.Reject:
		p.report(&out.Diagnostics, diagnostics.DeleteRejected(p.subject(), check))
	case check.OnDelete() == markers.Proceed:
		p.report(&out.Diagnostics, p.warnIfMoved(p.subject(), p.binding(), diagnostics.DestroysFromElsewhere)...)
	}
	return out, nil
}
