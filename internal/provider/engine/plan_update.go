package engine

import (
	"context"
	"slices"
	"strconv"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// updatePlan plans an instance that has a prior state.
type updatePlan struct {
	stateInstance
	resp         *resource.ModifyPlanResponse
	config, plan attrMap
	// address is the one for the tags. instance is that of the resource instance, if it had to be found.
	address, instance markers.Address
	// replace are the attributes that force replacement.
	replace []string
}

// planUpdate plans an update or a replacement, and reports what the apply would reject.
func (r *managedResource) planUpdate(
	ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse,
) diag.Diagnostic {
	plan, prior := attrsOf(req.Plan.Raw), attrsOf(req.State.Raw)
	h, d := r.loadInstance(ctx, prior, req.Private, r.subject(plan, text(prior[attrID])))
	if d != nil {
		return d
	}
	u := &updatePlan{stateInstance: h, resp: resp, config: attrsOf(req.Config.Raw), plan: plan}
	plan[attrID] = prior[attrID]
	u.planModel(ctx)
	if d := u.planRegion(); d != nil {
		return d
	}
	if r.Tagged() {
		if d = u.setAddress(); d != nil {
			return d
		}
		if !u.instance.IsZero() || r.stateAddress(plan) != u.address.String() {
			resp.Diagnostics.Append(writePlannedAddress(ctx, resp.Private, &plannedAddress{u.instance.String(), u.address.String()})...)
		}
		u.planOwnership()
		if d := r.planTags(u.address, plan, nil, nil, u.about); d != nil {
			return d
		}
	}
	resp.Plan.Raw = plan.value(req.Plan.Raw.Type())
	r.record(resp.Plan.Raw, u.knownInstance)
	for _, name := range u.replace {
		resp.RequiresReplace = append(resp.RequiresReplace, path.Root(name))
	}
	if len(u.replace) > 0 {
		resp.Diagnostics.Append(r.planReplacement(prior, u.about))
		if r.Tier == ByTags && r.onDestroy(prior) == ownership.DestroyRelease && u.keepsName(ctx) {
			resp.Diagnostics.Append(Report(diagnostics.ReplacesKept(u.about, attrOnDestroy,
				strconv.Quote(ownership.DestroyRelease), strconv.Quote(ownership.DestroyDelete))))
		}
		if r.walk.declaration(u.address).CreateBeforeDestroy && u.keepsName(ctx) {
			resp.Diagnostics.Append(Report(diagnostics.ReplacementNeedsName(u.about, u.replace)))
		}
	}
	if r.walk.Session == nil || r.walk.Estate.IsUnknown() {
		return nil
	}
	resp.Diagnostics.Append(u.checkNameWanted(ctx))
	switch {
	case r.Tagged():
		u.planGuard(ctx, !resp.Plan.Raw.Equal(req.State.Raw))
	case len(u.replace) == 0:
		r.walk.kept.put(u.id, u.about.Address)
		_, given := r.walk.planned(&r.walk.givenUp, u.id)
		if _, taken := r.walk.planned(&r.walk.adopted, u.id); taken || given { // no tag could tell the two instances apart
			return Report(diagnostics.ManagedTwice(u.about))
		}
	}
	return nil
}

// planModel plans the model, and finds the attributes that force replacement.
func (u *updatePlan) planModel(ctx context.Context) {
	was := u.modelPart(u.prior)
	model := keepPrior(ctx, u.modelType(), u.modelPart(u.config), u.modelPart(u.plan), was)
	if u.generatesConfig(u.prior) { // the defaults of the omitted attributes are their live values
		model = was
	}
	due := changes(ctx, u.modelType(), model, was)
	for _, name := range due {
		_, mutable := u.updateOf(name)
		// An import cannot read a ConfigOnly attribute, so trust the configuration instead of replacing the resource.
		unreadable := u.isConfigOnly(name) && u.Tagged() && u.prior[attrBinding].IsNull()
		if !mutable && !unreadable {
			u.replace = append(u.replace, name)
		}
	}
	if u.Replaces != nil && model.IsFullyKnown() {
		u.replace = append(u.replace, u.Replaces(&was, &model)...)
	}
	u.replace = append(u.replace, u.presenceChanges(was, model)...)
	slices.Sort(u.replace)
	u.replace = slices.Compact(u.replace)
	u.plan.put(model)
	for _, name := range u.recomputed(due) {
		if u.config[name].IsNull() {
			u.plan[name] = unknownOf(u.plan[name])
		}
	}
}

// planRegion keeps a resource in its region. A change of the region argument forces replacement, as in hashicorp/aws
// v6. A change of the provider's region is an error, because it would replace the whole estate.
func (u *updatePlan) planRegion() diag.Diagnostic {
	was := u.prior[attrRegion]
	switch session := u.walk.Session; {
	case u.Global:
	case !u.config[attrRegion].IsNull():
		// A moved state may have no region. The resource is then where the provider read it.
		if !was.IsNull() && !u.plan[attrRegion].Equal(was) {
			u.replace = append(u.replace, attrRegion)
		}
	case session != nil && was.IsNull(): // moved, and not refreshed since
		u.plan[attrRegion] = str(session.Region)
	case session != nil && text(was) != session.Region:
		return Report(diagnostics.RegionChanged(u.about, text(was), session.Region))
	default:
		u.plan[attrRegion] = was
	}
	return nil
}

// planOwnership plans the ownership attributes, which keep their values unless a write is due.
func (u *updatePlan) planOwnership() {
	u.plan[attrEstate] = u.plannedEstate()
	u.plan[attrTagsAll] = planTagsAll(u.plan[attrTags], u.walk.DefaultTags)
	u.plan[attrBinding] = u.prior[attrBinding]
	isHidden := u.stateAddress(u.plan) != u.address.String() // ignore_changes keeps a stale address in the plan
	if writtenBinding(u.prior[attrBinding]) == "" || expectsOther(u.private, u.address) || isHidden && u.isTaggedOtherwise() {
		u.plan[attrBinding] = unknownOf(u.plan[attrBinding])
	}
	switch {
	case !u.address.Slotted():
		u.plan[attrSlot] = rawSlot(nil)
	case u.private != nil && u.private.Slot != nil:
		u.plan[attrSlot] = rawSlot(u.private.Slot)
	case u.prior[attrSlot].IsNull():
		u.plan[attrSlot] = unknownOf(u.plan[attrSlot])
	default:
		u.plan[attrSlot] = u.prior[attrSlot]
	}
}

// isTaggedOtherwise reports whether the refresh has read another address than the planned one.
func (u *updatePlan) isTaggedOtherwise() bool {
	seen, ok := u.walk.observed.get(u.id)
	return ok && markers.Classify(seen.tags, u.tagQuery(u.address)).Kind != markers.Ours
}

// expectsOther reports whether private state has another address than the plan. That happens if a rename was
// interrupted after it wrote the tags, and a refresh has since hidden the difference. An update repairs it.
func expectsOther(e *ownership.NativeState, planned markers.Address) bool {
	if e == nil || e.Address == "" {
		return false
	}
	was, err := markers.Parse(e.Address)
	return err == nil && !markers.SameAddress(was, planned)
}

// keepsName reports whether the replacement would have the same unique name or range.
func (u *updatePlan) keepsName(ctx context.Context) bool {
	if u.keyIsConfigured() {
		key, known := u.keyIn(u.plan)
		return known && slices.Equal(key, u.key) && !u.generatesName(u.config)
	}
	if u.s == nil || !u.hasUniqueName(u.config) {
		return false
	}
	model := u.modelPart(u.plan)
	key, err := u.FindConflict(ctx, u.s, &model)
	return err == nil && slices.Equal(key, u.key) // after an error, the create reports any conflict
}

// planReplacement rejects a replacement that would leave two resources with the address, or need a name that stays in
// use.
func (r *managedResource) planReplacement(prior attrMap, about diagnostics.Subject) diag.Diagnostic {
	mode := r.onDestroy(prior)
	switch {
	case mode == ownership.DestroyRefuse:
		return Report(diagnostics.DestroyRefused(about))
	case mode != ownership.DestroyKeep && (mode != ownership.DestroyRelease || r.Tier == ByTags):
		return nil
	case text(prior[attrOnDestroy]) != mode:
		return Report(diagnostics.ReplacesKept(about, r.KeepFlag, "true", "false"))
	}
	return Report(diagnostics.ReplacesKept(about, attrOnDestroy, strconv.Quote(mode), strconv.Quote(ownership.DestroyDelete)))
}
