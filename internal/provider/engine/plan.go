package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ModifyPlan implements resource.ResourceWithModifyPlan. It is the one place where anything is planned, for all types;
// no type has plan modifiers of its own. It writes nothing.
func (r *managed) ModifyPlan(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	if r.walk == nil {
		return
	}
	if d := r.refuseRegion(req.Config.Raw, req.Plan.Raw); d != nil {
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

// refuseRegion refuses a region that there is not: an endpoint that answers for whatever region would show an empty one.
func (r *managed) refuseRegion(config, plan tftypes.Value) diag.Diagnostic {
	if r.Global || plan.IsNull() || r.walk.Session == nil {
		return nil
	}
	region := objectOf(config)[attrRegion]
	var bad *awsclient.ConfigError
	if region.IsKnown() && !region.IsNull() && errors.As(r.walk.Session.CheckRegion(attrRegion, text(region)), &bad) {
		return Report(diagnostics.Error(bad.Summary, fmt.Sprintf("%s: %s", r.subject(objectOf(plan), ""), bad.Cause), bad.Next))
	}
	return nil
}

// planDestroy records that the plan gives up an object.
func (r *managed) planDestroy(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	prior := objectOf(req.State.Raw)
	about := r.subject(prior, "")
	e, err := readExpectation(ctx, req.Private)
	switch {
	case err != nil:
		resp.Diagnostics.Append(Report(diagnostics.UnreadableState(about, err)))
		return
	case text(prior[attrOnDestroy]) == ownership.DestroyRefuse && !e.IsLent():
		resp.Diagnostics.Append(Report(diagnostics.DestroyRefused(about)))
		return
	}
	r.planHandOver(prior, about, &resp.Diagnostics)
}

// planHandOver refuses a plan in which another instance's create would adopt the object that this one gives up.
func (r *managed) planHandOver(prior object, about diagnostics.Subject, diags *diag.Diagnostics) {
	key, ok := r.keyIn(prior)
	if r.walk.Session == nil || !ok {
		return
	}
	id := r.objectID(r.session(r.regionIn(prior)), key)
	r.walk.givenUp.put(id, about.Address)
	taker, taken := r.walk.planned(&r.walk.taken, id)
	if r.Tagged() && taken {
		diags.Append(Report(diagnostics.RemovedAndAdopted(about, about.Address, taker)))
	}
	if _, kept := r.walk.planned(&r.walk.kept, id); kept { // an adoption in the same plan is a rename, which is safe in either order: see Delete
		diags.Append(Report(diagnostics.ManagedTwice(about)))
	}
}

// creating is the plan of an instance that has no prior state.
type creating struct {
	attempt
	resp *resource.ModifyPlanResponse
}

// planCreate plans an instance that has no prior state.
func (r *managed) planCreate(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) {
	plan, config := objectOf(req.Plan.Raw), objectOf(req.Config.Raw)
	c := &creating{resp: resp, attempt: attempt{managed: r, plan: plan, about: r.subject(plan, ""), want: wanted{config: config}}}
	c.want.mode, c.want.named = r.onExisting(plan)
	c.notePlanned()
	d := c.planMarker()
	if d == nil {
		d = c.run(ctx, req)
		resp.Plan.Raw = plan.value(req.Plan.Raw.Type())
	}
	resp.Diagnostics.Append(d)
}

// planMarker plans region, marker and tags.
func (c *creating) planMarker() (d diag.Diagnostic) {
	if !c.Global && c.want.config[attrRegion].IsNull() && c.walk.Session != nil {
		c.plan[attrRegion] = str(c.walk.Session.Region)
	}
	if !c.Tagged() {
		return nil
	}
	if c.want.address, d = c.knownAddress(c.plan, c.about); d != nil {
		return d
	}
	if c.walk.declaration(c.want.address).Times > 1 {
		return Report(diagnostics.DuplicateAddress(c.about)) // the other instance is that of an alias, in a process of its own
	}
	c.plan[attrEstate] = c.plannedEstate()
	c.plan[attrTagsAll] = planTagsAll(c.plan[attrTags], c.walk.DefaultTags)
	c.plan[attrBinding] = unknown(c.plan[attrBinding])
	if c.plan[attrSlot] = rawSlot(nil); c.want.address.Slotted() {
		c.plan[attrSlot] = unknown(c.plan[attrSlot])
	}
	return c.planTags(c.want.address, c.plan, nil, nil, c.about)
}

// run looks for what exists where that can be told, and plans accordingly.
func (c *creating) run(ctx context.Context, req resource.ModifyPlanRequest) diag.Diagnostic {
	e, err := readExpectation(ctx, req.Private)
	switch {
	case err != nil:
		return Report(diagnostics.UnreadableState(c.about, err))
	case e != nil: // the second call of a replacement: core passes the prior instance's private state
		c.note(isReplaced)
		return c.planReplacement(c.plan, c.about)
	case c.walk.Session == nil || c.walk.Estate.IsUnknown():
		return Report(diagnostics.CreateNotChecked(c.about, diagnostics.ProviderArguments(c.walk.Unknown)))
	case !c.Global && !c.plan[attrRegion].IsKnown():
		return Report(diagnostics.CreateNotChecked(c.about, attrRegion))
	}
	c.want.own = c.ownPart(c.plan)
	if c.Tier != Marked {
		if c.want.key, c.want.fixed = c.keyIn(c.plan); !c.want.fixed && !c.namesLater() {
			return nil // the key comes at apply
		}
	}
	foreseen := c.foreseen(req.Plan.Raw.Type())
	if foreseen == isReplaced {
		return nil
	}
	c.s = c.session(c.regionIn(c.plan))
	c.want.skipName = c.parentIsAbsent() || c.createDecides(req.Plan.Raw.Type())
	return c.planExisting(ctx, foreseen)
}

// namesLater tells whether the name is derived, and nothing that it is made of is unknown.
func (c *creating) namesLater() bool {
	p := c.namedPart()
	return p != nil && c.want.config[p.Attr].IsKnown() && c.want.config[p.Attr].IsNull() && c.want.config[p.Prefix].IsKnown()
}

// planExisting looks, judges, and plans an adoption or a create. foreseen is the object that the plan of this apply has adopted.
func (c *creating) planExisting(ctx context.Context, foreseen string) diag.Diagnostic {
	if !c.Tagged() && c.want.key != nil && c.walk.mutated.Load() {
		defer c.walk.turn(c.objectID(c.s, c.want.key))() // its deletion for another entry may be under way
	}
	found, d := c.look(ctx, "planning")
	if d != nil {
		return d
	}
	c.noteAbsent(found)
	verdict, problem := c.decide(ctx, found)
	switch {
	case problem != nil && c.ownPredecessor(found):
		// An object that this very plan replaces or has tainted stands in its own way until it is destroyed.
		c.note(isReplaced)
		return nil
	case problem != nil:
		return problem
	case verdict.adopt != nil:
		return c.planTaking(ctx, verdict, foreseen)
	case foreseen != "":
		return Report(diagnostics.PlannedGone(c.about, foreseen))
	}
	return c.planMaking(ctx, found, verdict)
}

// planMaking says what a create leaves beside the new object.
func (c *creating) planMaking(ctx context.Context, found finding, verdict decision) diag.Diagnostic {
	c.planAgain(ctx, found)
	switch {
	case len(verdict.alike) > 0:
		return Report(diagnostics.SimilarUntagged(c.about, candidates(verdict.alike)))
	case allHeld(verdict.beside):
		if len(verdict.beside) > 0 { // a tainted resource
			c.note(isReplaced)
		}
		return nil
	}
	if fixed, err := c.holdNatural(ctx, verdict.beside); err != nil {
		return callFailed(c.about, "checking whether its name or range is in use", err)
	} else if fixed {
		return Report(diagnostics.NeedsReplacement(c.about, candidates(verdict.beside)...))
	}
	if c.want.mode == ownership.ExistingCreate {
		return Report(diagnostics.SecondResource(c.about, candidates(verdict.beside)))
	}
	d := diagnostics.TaggedDiffers(c.about, candidates(verdict.beside))
	// In an apply, this may be the create of a replacement. An apply serves no Read, and an empty state replaces nothing.
	managed := c.walk.managed()
	emptyState := managed != nil && len(managed) == 0 && !c.walk.Place.Test
	if c.walk.mutated.Load() || !c.walk.read.Load() && !emptyState {
		d = d.AsWarning()
	}
	return Report(d)
}

// planTaking plans an adoption, unless another entry or another state has a say in it.
func (c *creating) planTaking(ctx context.Context, verdict decision, foreseen string) diag.Diagnostic {
	id := c.objectID(c.s, verdict.adopt.live.Key)
	c.about.ID = id.id
	other, taken := c.walk.planned(&c.walk.taken, id)
	c.walk.taken.put(id, c.about.Address)
	giver, given := c.walk.planned(&c.walk.givenUp, id)
	_, kept := c.walk.planned(&c.walk.kept, id)
	switch {
	case taken && other != c.about.Address:
		return Report(diagnostics.AdoptedTwice(c.about, other))
	case c.Tagged() && given:
		return Report(diagnostics.RemovedAndAdopted(c.about, giver, c.about.Address))
	case kept:
		return Report(diagnostics.ManagedTwice(c.about))
	case c.walk.inState.has(id):
		return Report(diagnostics.MayAdoptFromState(c.about))
	}
	if d := diagnostics.Conflict(c.about, c.asks().CheckAdoption(verdict.adopt.Candidate)); d != nil {
		if c.walk.Place.Test { // the apply refuses, but a run of `test` that only plans does no harm
			return Report(d.AsWarning())
		}
		return c.reportOnce(d)
	}
	c.resp.Diagnostics.Append(c.adoptionChanges(ctx, verdict.adopt.live))
	if c.undecided(verdict.adopt.live) {
		return Report(diagnostics.MayAdoptLater(c.about))
	}
	if d := c.planTags(c.want.address, c.plan, nil, verdict.adopt.live.Tags, c.about); d != nil {
		return d
	}
	c.planAdoption(ctx, verdict.adopt.live)
	if foreseen == "" {
		c.note(id.id)
	}
	return c.adoption(verdict)
}

// isReplaced is what the plan of a replacement notes in place of an object's id. At apply its create looks like any other. Whatever
// stands in its way then is for the create itself to refuse: under create_before_destroy core puts the entry of the old object
// back only where that has failed, not where its plan has.
const isReplaced = "replaced"

// planAgain plans an object without tags that this apply has deleted for another entry, whose block was renamed: what was planned
// was its adoption, with the values that it had, and core takes no others now. Create makes it again with them.
func (c *creating) planAgain(ctx context.Context, found finding) {
	key := c.want.key
	if key == nil {
		key = found.key // a derived name
	}
	if c.Tagged() || key == nil {
		return
	}
	l, _ := c.walk.deleted.get(c.objectID(c.s, key))
	if l == nil || len(c.differences(ctx, c.want.own, l.Model)) > 0 {
		return
	}
	c.planAdoption(ctx, c.spelled(l, key))
}

// holdNatural tells whether one of our own objects holds the unique name or range that the plan gives: no other can be made
// beside it.
func (c *creating) holdNatural(ctx context.Context, ours []match) (bool, error) {
	if !c.saysName(c.want.config) {
		return false, nil
	}
	key, err := c.Natural(ctx, c.s, &c.want.own)
	if err != nil || key == nil {
		return false, notGone(err)
	}
	return slices.ContainsFunc(ours, func(m match) bool { return m.live.Key.String() == key.String() }), nil
}

// ownPredecessor tells whether everything that was found is held by a state entry of this walk, as the object of a tainted
// or replaced instance under a fixed name is.
func (c *creating) ownPredecessor(f finding) bool {
	if f.blocking != nil && f.class.Kind != markers.Untagged {
		return false
	}
	for _, l := range []*live{f.failed, f.blocking} {
		if l != nil && !c.walk.inState.has(c.objectID(c.s, l.Key)) {
			return false
		}
	}
	return !f.nothing() && allHeld(f.ours)
}

func allHeld(found []match) bool {
	return !slices.ContainsFunc(found, func(m match) bool { return !m.InState })
}

// undecided tells whether an immutable attribute that the configuration gives is still unknown, so that candidate and
// predecessor cannot be told apart yet.
func (c *creating) undecided(l *live) bool {
	target := objectOf(c.target(l))
	return slices.ContainsFunc(c.ownNames(), func(name string) bool {
		_, mutable := c.updateOf(name)
		return !mutable && !target[name].IsFullyKnown() && !c.want.config[name].IsFullyKnown()
	})
}

// planAdoption plans the values of the object that will be adopted. Were they left unknown, every child in state would see
// its parent's id as unknown and be replaced. What the configuration says stays in its words: there is no prior value
// whose words core would take.
func (c *creating) planAdoption(ctx context.Context, l *live) {
	types, is := attributesOf(c.ownType()), objectOf(l.Model)
	recomputed := c.recomputed(c.dueOnAdoption(ctx, c.target(l), l.Model))
	for _, name := range c.ownNames() {
		switch v := c.plan[name]; {
		case !c.want.config[name].IsFullyKnown(), !v.IsKnown() && slices.Contains(recomputed, name):
		case c.isSetting(name):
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

// recomputed are the computed attributes that the updates of the due ones may change.
func (k *kind) recomputed(due []string) (names []string) {
	for _, u := range k.Updates {
		if u.concerns(due) {
			names = append(names, u.Recomputes...)
		}
	}
	return names
}

// plannedEstate is the provider's estate, unknown while the provider's configuration is.
func (r *managed) plannedEstate() tftypes.Value {
	if r.walk.Estate.IsUnknown() {
		return tftypes.NewValue(tftypes.String, tftypes.UnknownValue)
	}
	return str(r.walk.Estate.ValueString())
}
