package engine

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// updateApply is one call of Update.
type updateApply struct {
	stateInstance
	resp         *resource.UpdateResponse
	plan, config attrMap
	model        tftypes.Value
	marker       markers.Marker
	created      int64
	// planned is the address for the tags if that is not the plan's tofu_address, and otherwise "".
	planned string
}

// Update implements resource.Resource. It reads the resource's tags immediately before it acts, and acts only if they
// show that this instance owns it.
func (r *managedResource) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	plan, prior := attrsOf(req.Plan.Raw), attrsOf(req.State.Raw)
	about := r.subject(plan, text(prior[attrID]))
	defer writePlannedAddress(ctx, resp.Private, nil)
	if d := r.needSession(about); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	h, d := r.loadInstance(ctx, prior, req.Private, about)
	if d == nil {
		r.walk.mutated.Store(true)
		if prior[attrRegion].IsNull() { // moved from a state without a region
			h.s = r.session(r.regionIn(plan))
		}
		c := &updateApply{stateInstance: h, resp: resp, plan: plan, config: attrsOf(req.Config.Raw), model: r.modelPart(plan)}
		c.planned = readPlannedAddress(ctx, req.Private).Tag
		d = c.run(logContext(ctx, h.about))
		r.record(resp.State.Raw, func() markers.Address { return r.instanceOf(prior) })
	}
	resp.Diagnostics.Append(d)
}

// run determines what must change in AWS, checks ownership, and updates the resource.
func (c *updateApply) run(ctx context.Context) diag.Diagnostic {
	var due []string
	for _, name := range changes(ctx, c.modelType(), c.model, c.modelPart(c.prior)) {
		if u, ok := c.updateOf(name); ok && u.Apply != nil {
			due = append(due, name)
		}
	}
	if len(due) == 0 && !c.tagsDue() {
		c.save(ctx, c.model) // only the state changes
		return nil
	}
	l, d := c.guard(ctx, len(due) > 0)
	if d != nil {
		return d
	}
	if ctx = within(ctx, c.timeout(c.plan, "update")); l == nil {
		return c.recreate(ctx)
	}
	if err := c.update(ctx, l, due); err != nil {
		return callFailed(c.about, "changing", err)
	}
	return nil
}

// tagsDue reports whether any tag must be written.
func (c *updateApply) tagsDue() bool {
	if !c.Tagged() {
		return false
	}
	for _, name := range []string{attrEstate, attrSlot, attrBinding, attrTagsAll} {
		if !c.plan[name].Equal(c.prior[name]) {
			return true
		}
	}
	return c.stateAddress(c.plan) != c.stateAddress(c.prior)
}

// guard reads the resource and rejects it if this instance does not own it. If more than tags will change, its
// immutable attributes must also still match the plan. It returns neither a resource nor an error for one to recreate.
func (c *updateApply) guard(ctx context.Context, whole bool) (*live, diag.Diagnostic) {
	l, d := c.read(ctx, "changing")
	switch {
	case d == nil && l == nil && c.UpdateRecreates:
		_, d = c.guardParents(ctx, c.s, c.key, c.about, "changing")
		return nil, d
	case d == nil && l == nil:
		return nil, Report(diagnostics.Gone(c.about))
	case d == nil && c.Tagged():
		d = c.guardTags(ctx, l)
	}
	if d != nil {
		return nil, d
	}
	if !whole {
		return l, nil
	}
	l, err := c.completed(ctx, c.s, l)
	if err != nil {
		return nil, callFailed(c.about, "changing: reading it first (nothing was done)", err)
	}
	if moved := c.immutableDifferences(ctx, c.config, c.model, l); len(moved) > 0 {
		return nil, Report(diagnostics.ChangedSincePlan(c.about, moved))
	}
	return l, nil
}

// guardTags checks the owner, and computes the ownership tags to write.
func (c *updateApply) guardTags(ctx context.Context, l *live) diag.Diagnostic {
	a, err := markers.Parse(c.planned)
	if err != nil {
		a, err = c.resolve(c.plan)
	}
	if err != nil {
		return badAttribute(c.about, err)
	}
	expected := c.expectation(c.private, c.prior)
	check := c.verify(expected, a, l.Tags)
	logVerdict(ctx, check.Class)
	if check.OnUpdate() == markers.Reject {
		return Report(diagnostics.UpdateRejected(c.about, check))
	}
	c.created = max(l.Created.Unix(), 0)
	c.marker = markers.Marker{
		Estate: c.walk.Estate.ValueString(), Address: a, Binding: writtenBinding(c.prior[attrBinding]),
		Pending: check.Class.Observed.Pending,
	}
	if c.marker.Binding == "" {
		c.marker.Binding = markers.NewBinding(c.walk.Location.ID)
	}
	if c.marker.Slot, err = c.walk.slotOf(ctx, c.kind, c.s, a,
		cmp.Or(slotIn(c.plan[attrSlot]), check.Class.Observed.Slot)); err != nil {
		return callFailed(c.about, "choosing a slot (nothing was changed)", err)
	}
	return nil
}

// update writes the tags, and then runs the updates. It saves the state right after the tags, so that a later failure
// cannot leave the state and the resource with different bindings.
func (c *updateApply) update(ctx context.Context, l *live, due []string) (err error) {
	c.walk.wrote(c.resourceID(c.s, c.key))
	if c.Tagged() {
		if l, err = c.writeTags(ctx, c.s, l, c.marker, knownTags(c.plan[attrTagsAll]),
			knownTags(c.prior[attrTagsAll])); err != nil {
			return err
		}
		c.save(ctx, c.modelPart(c.prior))
	}
	if len(due) > 0 { // include drift since the refresh, so that the new state is accurate
		target := c.withoutUnconfigured(due, l)
		if l, err = c.applyUpdates(ctx, c.s, c.key, target, l, append(due, c.differences(ctx, target, l.Model)...)); err != nil {
			return err
		}
	}
	if l, err = c.completed(ctx, c.s, l); err != nil {
		return err
	}
	c.walk.indexOf(c.kind, c.s, c.key).put(l)
	if c.marker.Pending != "" {
		if err := c.runFinish(ctx, c.s, c.key, c.model); err != nil {
			return err
		}
	}
	c.save(ctx, c.completedModel(ctx, c.model, l.Model))
	return nil
}

// withoutUnconfigured returns the planned model with the live values of the attributes that the configuration leaves to
// AWS. Another resource may have changed those since the refresh, as an estate_route changes the routes of its table.
func (c *updateApply) withoutUnconfigured(due []string, l *live) tftypes.Value {
	target, is := attrsOf(c.model), attrsOf(l.Model)
	for name := range target {
		if c.leftToAWS(c.config, name) && !c.isConfigOnly(name) && !slices.Contains(due, name) {
			target[name] = is[name]
		}
	}
	return target.value(c.model.Type())
}

// recreate creates a resource of a type with UpdateRecreates again.
func (c *updateApply) recreate(ctx context.Context) diag.Diagnostic {
	c.walk.wrote(c.id)
	err := c.untilAccepted(ctx, c.model, func() error {
		_, err := c.kind.Create(ctx, c.s, &c.model, nil, "")
		return err
	})
	var l *live
	if err == nil {
		l, err = c.untilReady(ctx, c.s, c.key, true)
	}
	if err != nil {
		return callFailed(c.about, "changing: it no longer existed, so it was being created again", err)
	}
	c.walk.indexOf(c.kind, c.s, c.key).put(l)
	c.save(ctx, c.completedModel(ctx, c.model, l.Model))
	return nil
}

// save sets the state, identity and private state of the response.
func (c *updateApply) save(ctx context.Context, model tftypes.Value) {
	next := maps.Clone(c.plan)
	next.put(model)
	if c.marker.Estate != "" {
		next[attrEstate] = str(c.marker.Estate)
		next[attrBinding] = str(c.marker.Binding)
		next[attrSlot] = rawSlot(c.marker.Slot)
		e := c.privateState(c.marker, c.s)
		e.Created = c.created
		if c.private != nil { // keep the account if this run did not request it
			e.Account, e.Lent, e.Sole = cmp.Or(e.Account, c.private.Account), c.private.Lent, c.private.Sole &&
				c.private.Binding == c.marker.Binding
		}
		c.resp.Diagnostics.Append(writePrivate(ctx, c.resp.Private, e)...)
	}
	c.resp.State.Raw = next.value(c.resp.State.Raw.Type())
	if c.resp.Identity != nil && identityEmpty(c.resp.Identity.Raw) {
		c.setIdentity(c.resp.Identity, c.s.Region, c.key)
	}
}
