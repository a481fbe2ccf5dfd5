package wrapper

import (
	"cmp"
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// update writes the planned ownership tags, and then applies the user's own changes, if there are any.
func (a *applyRequest) update(
	ctx context.Context, live *discovery.Resource,
) (*tfplugin5.ApplyResourceChange_Response, error) {
	tags := live.Tags
	var warnings []*diagnostics.Diagnostic
	if a.private.Retag {
		var wanted map[string]string
		if !a.private.Untag {
			binding := cmp.Or(a.private.Holder, a.newBinding(live.Binding()))
			a.facts.set(factManaged, binding)
			slot := a.reserveSlot(a.address, binding, live.Tags[markers.SlotKey])
			wanted = withSlot(a.ownershipTags(a.address, binding), slot, a.in.TypeName, live.State, a.planned)
		}
		switch err := a.writeTags(ctx, a.in.TypeName, live, wanted); {
		case err == nil:
			tags = wanted
			a.bind(wanted[markers.BindingKey])
		case len(live.Tags) > 0 || ctx.Err() != nil:
			return a.fail(diagnostics.TagWriteFailed(a.about, err)), nil //nolint:nilerr // the error is in the diagnostic
		default:
			a.bind("")
			if !discovery.IsOutage(err.Error()) { // after an outage the next plan tries again
				a.private.Refused = "the tag write failed"
			}
			warnings = append(warnings, diagnostics.TagsRejected(a.about, err, a.Estate))
		}
	}
	unchanged, err := a.upstream.Schemas.Equal(a.in.TypeName, a.prior, a.planned)
	if err != nil {
		return nil, err
	}
	var out *tfplugin5.ApplyResourceChange_Response
	if unchanged {
		out = a.respond(&tfplugin5.ApplyResourceChange_Response{
			NewState: upstream.DynamicValue(a.planned.PlusTags(tags)), Private: a.in.PlannedPrivate,
			NewIdentity: a.in.PlannedIdentity,
		})
	} else if out, err = a.applyUpstream(ctx, tags); err != nil {
		return nil, err
	}
	a.report(&out.Diagnostics, warnings...)
	return out, nil
}
