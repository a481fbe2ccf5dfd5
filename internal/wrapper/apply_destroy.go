package wrapper

import (
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// destroy ends the management of a resource as tofu_on_destroy says.
func (a *applyRequest) destroy(
	ctx context.Context, live *discovery.Resource,
) (*tfplugin5.ApplyResourceChange_Response, error) {
	release := func(tags map[string]string, diags ...*diagnostics.Diagnostic) (*tfplugin5.ApplyResourceChange_Response, error) {
		if err := a.writeTags(ctx, a.in.TypeName, live, tags); err != nil && !tagrules.Of(a.in.TypeName).Shared {
			return a.fail(diagnostics.TagsNotReleased(a.about, err.Error())), nil
		}
		return a.forget(diags...), nil
	}
	switch mode := a.priorAdded.GetString(ownership.OnDestroyAttribute); {
	case a.private.LentTags != nil:
		return release(*a.private.LentTags, diagnostics.ReturnedByTest(a.about))
	case a.private.Lent != nil:
		before := maps.Clone(live.Tags)
		if delete(before, markers.BindingKey); *a.private.Lent != "" {
			before[markers.BindingKey] = *a.private.Lent
		}
		return release(before, diagnostics.ReturnedByTest(a.about))
	case mode == ownership.DestroyRefuse:
		return a.fail(diagnostics.DestroyRefused(a.about)), nil
	case mode == ownership.DestroyKeep:
		return a.forget(), nil
	case mode == ownership.DestroyRelease:
		return release(nil)
	}
	out, err := a.applyUpstream(ctx, live.Tags)
	if err == nil && !upstream.HasErrors(out.Diagnostics) {
		a.slots.freed.Store(a.binding(), true)
		a.writes.Forget(a.writesKey(a.in.TypeName, live.State))
	}
	if err == nil {
		a.report(&out.Diagnostics, a.warnIfMoved(a.about, a.binding(), diagnostics.DestroysFromElsewhere)...)
	}
	return out, err
}
