package engine

import (
	"context"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// createPlan plans an instance that has no prior state.
type createPlan struct {
	lookup
	resp *resource.ModifyPlanResponse
}

// planCreate plans a create or an adoption.
func (r *managedResource) planCreate(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	plan, config := attrsOf(req.Plan.Raw), attrsOf(req.Config.Raw)
	c := &createPlan{resp: resp, lookup: lookup{
		managedResource: r, plan: plan, about: r.subject(plan, ""), want: desired{config: config},
	}}
	c.want.mode, c.want.explicit = r.onExisting(plan)
	c.notePlanned()
	if instance := readPlannedAddress(ctx, req.Private).Instance; instance != "" && r.isSecondCall(ctx, req) {
		r.walk.shareNote(recreatedNote+instance, isReplaced)
	}
	d := c.planOwnership()
	if d == nil {
		if c.want.pool != nil { // the lookup only reports: the apply cannot tell which member was planned with which values
			c.plan = maps.Clone(plan)
		}
		d = c.run(ctx, req)
		resp.Plan.Raw = plan.value(req.Plan.Raw.Type())
		r.record(resp.Plan.Raw, c.newInstance)
	}
	resp.Diagnostics.Append(d)
}

// isSecondCall reports whether a create is planned for a replacement, in which case the CLI passes the prior private state.
func (r *managedResource) isSecondCall(ctx context.Context, req resource.ModifyPlanRequest) bool {
	e, _ := readPrivate(ctx, req.Private) // run reports an error
	return e != nil
}

// planOwnership plans the region, the ownership attributes and the tags.
func (c *createPlan) planOwnership() (d diag.Diagnostic) {
	if !c.Global && c.want.config[attrRegion].IsNull() && c.walk.Session != nil {
		c.plan[attrRegion] = str(c.walk.Session.Region)
	}
	if !c.Tagged() {
		return nil
	}
	if c.want.config[attrAddress].IsNull() {
		c.plan[attrAddress] = unknownOf(c.plan[attrAddress])
	}
	if d = c.setAddress(); d != nil {
		return d
	}
	if c.walk.declaration(c.want.address).Count > 1 {
		return Report(diagnostics.DuplicateAddress(c.about)) // the other instance has a provider alias, and so another process
	}
	c.plan[attrEstate] = c.plannedEstate()
	c.plan[attrTagsAll] = planTagsAll(c.plan[attrTags], c.walk.DefaultTags)
	c.plan[attrBinding] = unknownOf(c.plan[attrBinding])
	if c.plan[attrSlot] = rawSlot(nil); c.want.address.Slotted() || c.want.address.IsZero() {
		c.plan[attrSlot] = unknownOf(c.plan[attrSlot])
	}
	if c.want.address.IsZero() {
		return nil
	}
	return c.planTags(c.want.address, c.plan, nil, nil, c.about)
}

// run plans according to what exists, if enough is known for a lookup.
func (c *createPlan) run(ctx context.Context, req resource.ModifyPlanRequest) diag.Diagnostic {
	e, err := readPrivate(ctx, req.Private)
	switch {
	case err != nil:
		return Report(diagnostics.UnreadableState(c.about, err))
	case e != nil: // see isSecondCall
		c.note(isReplaced)
		if d := c.planReplacement(c.plan, c.about); d != nil {
			return d
		}
		return c.checkNameIsFree(ctx, e.Binding)
	case c.walk.Session == nil || c.walk.Estate.IsUnknown():
		return Report(diagnostics.CreateNotChecked(c.about, diagnostics.ProviderArguments(c.walk.Unknown)))
	case !c.Global && !c.plan[attrRegion].IsKnown():
		return Report(diagnostics.CreateNotChecked(c.about, attrRegion))
	}
	if c.Tagged() && c.want.address.IsZero() {
		return nil // the address is not known until apply
	}
	c.want.model = c.modelPart(c.plan)
	if c.want.key, c.want.uniqueName = c.plannedKey(c.plan); c.Tier != ByTags && !c.want.uniqueName && !c.willGenerateName() {
		return nil // the key is not known until apply
	}
	earlier := c.plannedDecision(req.Plan.Raw.Type())
	if earlier == isReplaced {
		return nil
	}
	c.s, c.want.plannedID = c.session(c.regionIn(c.plan)), earlier
	c.want.skipName = c.parentIsAbsent() || c.createDecides(req.Plan.Raw.Type())
	return c.planExisting(ctx, earlier)
}

// checkNameIsFree rejects a replacement under create_before_destroy that needs the name of its predecessor, which has the
// binding. The apply would fail, and would use up the trigger of a replace_triggered_by.
func (c *createPlan) checkNameIsFree(ctx context.Context, binding string) diag.Diagnostic {
	if c.walk.Session == nil || binding == "" || !c.walk.declaration(c.want.address).CreateBeforeDestroy ||
		!c.Global && !c.plan[attrRegion].IsKnown() {
		return nil
	}
	s, model := c.session(c.regionIn(c.plan)), c.modelPart(c.plan)
	key, _ := c.plannedKey(c.plan)
	if c.hasUniqueName(c.want.config) {
		key, _ = c.FindConflict(ctx, s, &model) // after an error, the create reports any conflict
	}
	if key == nil {
		return nil
	}
	if l, err := c.walk.indexOf(c.kind, s, key).read(ctx, key); err == nil && c.bindingOn(l) == binding {
		return Report(diagnostics.ReplacementNeedsName(c.about, nil))
	}
	return nil
}

// willGenerateName reports whether the name is generated from a known prefix.
func (c *createPlan) willGenerateName() bool {
	p := c.generatedPart()
	return p != nil && c.want.config[p.Attr].IsKnown() && c.want.config[p.Attr].IsNull() && c.want.config[p.Prefix].IsKnown()
}

// planExisting runs the lookup, and plans an adoption or a create. During an apply, plannedID is the resource that the
// original plan adopts.
func (c *createPlan) planExisting(ctx context.Context, plannedID string) diag.Diagnostic {
	if !c.Tagged() && c.want.key != nil && c.walk.mutated.Load() {
		defer c.walk.lock(c.resourceID(c.s, c.want.key))() // another instance may be deleting it
	}
	found, d := c.find(ctx, "planning")
	if d != nil {
		return d
	}
	c.noteAbsent(found)
	decided, problem := c.decide(ctx, found)
	switch holder := c.holder(found); {
	case problem != nil && holder != nil && !c.expectsName(holder):
		return problem
	case problem != nil && c.onlyPredecessors(found):
		// The conflict is with a tainted or replaced resource, which this plan destroys.
		c.note(isReplaced)
		return nil
	case problem != nil && holder != nil: // the apply waits until the holder has given up the name
		return nil
	case problem != nil:
		return problem
	case decided.adopt != nil:
		return c.planAdopt(ctx, decided, plannedID)
	case plannedID != "":
		return Report(diagnostics.PlannedGone(c.about, plannedID))
	}
	return c.planNew(ctx, found, decided)
}

// planNew plans a new resource, and reports the existing ones that would remain beside it.
func (c *createPlan) planNew(ctx context.Context, found lookupResult, decided decision) diag.Diagnostic {
	c.planRecreate(ctx, found)
	switch {
	case len(decided.similar) > 0:
		return Report(diagnostics.SimilarUntagged(c.about, candidates(decided.similar)))
	case allInState(decided.beside):
		if len(decided.beside) > 0 { // a tainted resource
			c.note(isReplaced)
		}
		return nil
	}
	if fixed, err := c.usesUniqueName(ctx, decided.beside); err != nil {
		return callFailed(c.about, "checking whether its name or range is in use", err)
	} else if fixed {
		return Report(diagnostics.NeedsReplacement(c.about, candidates(decided.beside)...))
	}
	if c.want.mode == ownership.ExistingCreate {
		return Report(diagnostics.SecondResource(c.about, candidates(decided.beside)))
	}
	d := diagnostics.TaggedDiffers(c.about, candidates(decided.beside))
	// In an apply, this may be the create of a replacement. An apply serves no Read, and an empty state replaces nothing.
	managed := c.walk.managedKeys()
	emptyState := managed != nil && len(managed) == 0 && !c.walk.Location.Test
	if c.walk.mutated.Load() || !c.walk.read.Load() && !emptyState {
		d = d.AsWarning()
	}
	return Report(d)
}

// planAdopt plans an adoption, unless another instance or another state manages the resource.
func (c *createPlan) planAdopt(ctx context.Context, decided decision, plannedID string) diag.Diagnostic {
	id := c.resourceID(c.s, decided.adopt.live.Key)
	c.about.ID = id.id
	other, taken := c.walk.planned(&c.walk.adopted, id)
	c.walk.adopted.put(id, c.about.Address)
	previous, given := c.walk.planned(&c.walk.givenUp, id)
	_, kept := c.walk.planned(&c.walk.kept, id)
	switch {
	case taken && other != c.about.Address:
		return Report(diagnostics.AdoptedTwice(c.about, other))
	case c.Tagged() && given:
		return Report(diagnostics.RemovedAndAdopted(c.about, previous, c.about.Address))
	case kept:
		return Report(diagnostics.ManagedTwice(c.about))
	case c.walk.inState.has(id) && c.Tagged() && c.walk.sharesNotes():
		c.note(isReplaced) // a tainted resource
		return c.checkNameIsFree(ctx, decided.adopt.Binding)
	case c.walk.inState.has(id) && !c.walk.ReadOnly: // a read-only walk also reads what it has only found
		return Report(diagnostics.MayAdoptFromState(c.about))
	}
	if d := diagnostics.Conflict(c.about, c.ownershipRequest().CheckAdoption(decided.adopt.Candidate)); d != nil {
		if c.walk.Location.Test { // the apply rejects it, but a test that only plans does no harm
			return Report(d.AsWarning())
		}
		return c.reportOnce(d)
	}
	c.resp.Diagnostics.Append(c.adoptionChanges(ctx, decided.adopt.live))
	if c.hasUnknownImmutable(decided.adopt.live) {
		return Report(diagnostics.MayAdoptLater(c.about))
	}
	if d := c.planTags(c.want.address, c.plan, nil, decided.adopt.live.Tags, c.about); d != nil {
		return d
	}
	c.planAdoptedValues(ctx, decided.adopt.live)
	if plannedID == "" {
		c.note(id.id)
	}
	return c.adoptionWarning(decided)
}

// isReplaced is the note, in place of an ID, for the create of a replacement, which during the apply looks like any
// other. A conflict must then be reported by Create and not by its plan: with create_before_destroy, the CLI restores
// the deposed instance only if Create fails.
const isReplaced = "replaced"

// planRecreate handles an untaggable resource that this apply has deleted for the old instance of a renamed block. The
// original plan showed an adoption with the resource's values, and the CLI accepts no others now. So it plans the same
// values, and Create creates the resource again.
func (c *createPlan) planRecreate(ctx context.Context, found lookupResult) {
	key := c.want.key
	if key == nil {
		key = found.key // a generated name
	}
	if c.Tagged() || key == nil {
		return
	}
	l, _ := c.walk.deleted.get(c.resourceID(c.s, key))
	if l == nil || len(c.differences(ctx, c.want.model, l.Model)) > 0 {
		return
	}
	c.planAdoptedValues(ctx, c.withKey(l, key))
}

// usesUniqueName reports whether an owned resource has the planned unique name or range, so that no second one can be
// created.
func (c *createPlan) usesUniqueName(ctx context.Context, owned []match) (bool, error) {
	if !c.hasUniqueName(c.want.config) {
		return false, nil
	}
	key, err := c.FindConflict(ctx, c.s, &c.want.model)
	if err != nil || key == nil {
		return false, ignoreNotFound(err)
	}
	return slices.ContainsFunc(owned, func(m match) bool { return m.live.Key.String() == key.String() }), nil
}

// onlyPredecessors reports whether all resources that were found are in this state, as when an instance with a unique
// name is tainted or replaced.
func (c *createPlan) onlyPredecessors(f lookupResult) bool {
	if f.blocking != nil && f.class.Kind != markers.Untagged {
		return false
	}
	for _, l := range []*live{f.failed, f.blocking} {
		if l != nil && !c.walk.inState.has(c.resourceID(c.s, l.Key)) {
			return false
		}
	}
	return !f.isEmpty() && allInState(f.owned)
}

func allInState(found []match) bool {
	return !slices.ContainsFunc(found, func(m match) bool { return !m.InState })
}

// hasUnknownImmutable reports whether a configured immutable attribute is still unknown. It is then too early to tell
// whether the resource can be adopted or is a predecessor.
func (c *createPlan) hasUnknownImmutable(l *live) bool {
	target := attrsOf(c.target(l))
	return slices.ContainsFunc(c.modelNames(), func(name string) bool {
		_, mutable := c.updateOf(name)
		return !mutable && !target[name].IsFullyKnown() && !c.want.config[name].IsFullyKnown()
	})
}

// planAdoptedValues plans the values of the resource to adopt. If they stayed unknown, every child in the state would
// be replaced because of its parent's unknown ID. Configured values keep their exact form, since the CLI allows an
// equivalent form only if it is the prior value.
func (c *createPlan) planAdoptedValues(ctx context.Context, l *live) {
	types, is := attributeTypes(c.modelType()), attrsOf(l.Model)
	recomputed := c.recomputed(c.changedOnAdoption(ctx, c.target(l), l.Model))
	for _, name := range c.modelNames() {
		switch v := c.plan[name]; {
		case !c.want.config[name].IsFullyKnown(), !v.IsKnown() && slices.Contains(recomputed, name):
		case c.isConfigOnly(name):
			c.plan[name] = withoutUnknown(v)
		default:
			c.plan[name] = complete(ctx, types[name], v, is[name])
		}
	}
	c.plan[attrID] = str(c.idOf(l.Key))
	if slot := markers.Observe(l.Tags, c.foldsCase()).Slot; c.want.address.Slotted() && slot != nil {
		c.plan[attrSlot] = rawSlot(slot)
	}
}
