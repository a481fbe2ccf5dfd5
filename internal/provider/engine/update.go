package engine

import (
	"cmp"
	"context"
	"maps"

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
}

// Update implements resource.Resource. It reads the resource's tags immediately before it acts, and acts only if they
// show that this instance owns it.
func (r *managedResource) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	plan, prior := attrsOf(req.Plan.Raw), attrsOf(req.State.Raw)
	about := r.subject(plan, text(prior[attrID]))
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
		d = c.run(logContext(ctx, h.about))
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
	if err := c.update(within(ctx, c.timeout(c.plan, "update")), l, due); err != nil {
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
// immutable attributes must also still match the plan.
func (c *updateApply) guard(ctx context.Context, whole bool) (*live, diag.Diagnostic) {
	l, d := c.read(ctx, "changing")
	switch {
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
	a, d := c.knownAddress(c.plan, c.about)
	if d != nil {
		return d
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
	var err error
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
		if l, err = c.applyUpdates(ctx, c.s, c.key, c.model, l, append(due, c.differences(ctx, c.model, l.Model)...)); err != nil {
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
