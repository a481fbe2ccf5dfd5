package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ModifyPlan implements resource.ResourceWithModifyPlan. It does all planning for all types, none of which has plan
// modifiers. It changes nothing in AWS.
func (r *managedResource) ModifyPlan(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	if r.walk == nil {
		return
	}
	if d := r.checkRegion(req.Config.Raw, req.Plan.Raw); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	switch {
	case req.Plan.Raw.IsNull():
		r.planDestroy(ctx, req, resp)
	case req.State.Raw.IsNull():
		r.planCreate(ctx, req, resp)
	default:
		resp.Diagnostics.Append(r.planUpdate(ctx, req, resp))
	}
	if r.Parents != nil && !resp.Plan.Raw.Equal(req.State.Raw) {
		r.walk.bindings() // read the state before the apply can drop a fenced parent from it
	}
}

// checkRegion rejects a region that does not exist. A custom endpoint may accept any region, and would show it as
// empty.
func (r *managedResource) checkRegion(config, plan tftypes.Value) diag.Diagnostic {
	if r.Global || plan.IsNull() || r.walk.Session == nil {
		return nil
	}
	region := attrsOf(config)[attrRegion]
	var bad *awsclient.ConfigError
	if region.IsKnown() && !region.IsNull() && errors.As(r.walk.Session.CheckRegion(attrRegion, text(region)), &bad) {
		return Report(diagnostics.Error(bad.Summary, fmt.Sprintf("%s: %s", r.subject(attrsOf(plan), ""), bad.Cause), bad.Next))
	}
	return nil
}

// planDestroy records that the plan removes a resource from its instance.
func (r *managedResource) planDestroy(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	prior := attrsOf(req.State.Raw)
	about := r.subject(prior, "")
	e, err := readPrivate(ctx, req.Private)
	switch {
	case err != nil:
		resp.Diagnostics.Append(Report(diagnostics.UnreadableState(about, err)))
		return
	case text(prior[attrOnDestroy]) == ownership.DestroyRefuse && !e.IsLent():
		resp.Diagnostics.Append(Report(diagnostics.DestroyRefused(about)))
		return
	}
	r.checkRemoval(prior, about, &resp.Diagnostics)
}

// checkRemoval rejects a plan in which another instance would adopt or keep the resource that this one gives up.
func (r *managedResource) checkRemoval(prior attrMap, about diagnostics.Subject, diags *diag.Diagnostics) {
	key, ok := r.keyIn(prior)
	if r.walk.Session == nil || !ok {
		return
	}
	id := r.resourceID(r.session(r.regionIn(prior)), key)
	r.walk.givenUp.put(id, about.Address)
	adopter, taken := r.walk.planned(&r.walk.adopted, id)
	if r.Tagged() && taken {
		diags.Append(Report(diagnostics.RemovedAndAdopted(about, about.Address, adopter)))
	}
	// For an untaggable resource, an adoption in the same plan is a rename, which is safe in either order: see Delete.
	if _, kept := r.walk.planned(&r.walk.kept, id); kept {
		diags.Append(Report(diagnostics.ManagedTwice(about)))
	}
}

// recomputed returns the computed attributes that an update of the due ones may change.
func (k *kind) recomputed(due []string) (names []string) {
	for _, u := range k.Updates {
		if u.covers(due) {
			names = append(names, u.Recomputes...)
		}
	}
	return names
}

// plannedEstate returns the provider's estate, which may be unknown.
func (r *managedResource) plannedEstate() tftypes.Value {
	if r.walk.Estate.IsUnknown() {
		return tftypes.NewValue(tftypes.String, tftypes.UnknownValue)
	}
	return str(r.walk.Estate.ValueString())
}
