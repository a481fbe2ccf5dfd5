package engine

import (
	"context"
	"slices"
	"strconv"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// updating is the plan of an instance that has a prior state.
type updating struct {
	held
	resp         *resource.ModifyPlanResponse
	config, plan object
	address      markers.Address
	// replace are the attributes that force replacement.
	replace []string
}

// planUpdate plans kept values, replacement, and what the guard would refuse.
func (r *managed) planUpdate(ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse) diag.Diagnostic {
	plan, prior := objectOf(req.Plan.Raw), objectOf(req.State.Raw)
	h, d := r.hold(ctx, prior, req.Private, r.subject(plan, text(prior[attrID])))
	if d != nil {
		return d
	}
	u := &updating{held: h, resp: resp, config: objectOf(req.Config.Raw), plan: plan}
	plan[attrID] = prior[attrID]
	u.planOwn(ctx)
	if d := u.planRegion(); d != nil {
		return d
	}
	if r.Tagged() {
		if u.address, d = r.knownAddress(plan, u.about); d != nil {
			return d
		}
		u.planMarker()
		if d := r.planTags(u.address, plan, nil, nil, u.about); d != nil {
			return d
		}
	}
	resp.Plan.Raw = plan.value(req.Plan.Raw.Type())
	for _, name := range u.replace {
		resp.RequiresReplace = append(resp.RequiresReplace, path.Root(name))
	}
	if len(u.replace) > 0 {
		resp.Diagnostics.Append(r.planReplacement(prior, u.about))
		if r.Tier == Marked && r.onDestroy(prior) == ownership.DestroyRelease && u.keepsName(ctx) {
			resp.Diagnostics.Append(Report(diagnostics.ReplacesKept(u.about, attrOnDestroy, strconv.Quote(ownership.DestroyRelease), strconv.Quote(ownership.DestroyDelete))))
		}
		if r.walk.declaration(u.address).CreatesFirst && u.keepsName(ctx) {
			resp.Diagnostics.Append(Report(diagnostics.ReplacementNeedsName(u.about, u.replace)))
		}
	}
	switch {
	case r.walk.Session == nil || r.walk.Estate.IsUnknown():
	case r.Tagged():
		u.planGuard(ctx, !resp.Plan.Raw.Equal(req.State.Raw))
	case len(u.replace) == 0:
		r.walk.kept.put(u.id, u.about.Address)
		_, given := r.walk.planned(&r.walk.givenUp, u.id)
		if _, taken := r.walk.planned(&r.walk.taken, u.id); taken || given { // no tag could tell the two entries apart
			return Report(diagnostics.ManagedTwice(u.about))
		}
	}
	return nil
}

// planOwn settles the own attributes, and finds those that force replacement.
func (u *updating) planOwn(ctx context.Context) {
	was := u.ownPart(u.prior)
	own := settle(ctx, u.ownType(), u.ownPart(u.config), u.ownPart(u.plan), was)
	due := changes(ctx, u.ownType(), own, was)
	for _, name := range due {
		_, mutable := u.updateOf(name)
		// What an import cannot read is taken on the configuration's word: replacing the object for it would destroy it.
		hearsay := u.isSetting(name) && u.Tagged() && u.prior[attrBinding].IsNull()
		if !mutable && !hearsay {
			u.replace = append(u.replace, name)
		}
	}
	if u.Replaces != nil && own.IsFullyKnown() {
		u.replace = append(u.replace, u.Replaces(&was, &own)...)
	}
	slices.Sort(u.replace)
	u.replace = slices.Compact(u.replace)
	u.plan.put(own)
	for _, name := range u.recomputed(due) {
		if u.config[name].IsNull() {
			u.plan[name] = unknown(u.plan[name])
		}
	}
}

// planRegion serves an object in its own region. A region that the configuration gives is replaced as v6 does; a
// provider default that has changed is an error, for it would replace a whole estate.
func (u *updating) planRegion() diag.Diagnostic {
	was := u.prior[attrRegion]
	switch session := u.walk.Session; {
	case u.Global:
	case !u.config[attrRegion].IsNull():
		// A state that was moved in may not say where its object is: where the provider then read it.
		if !was.IsNull() && !u.plan[attrRegion].Equal(was) {
			u.replace = append(u.replace, attrRegion)
		}
	case session != nil && was.IsNull(): // moved in, and not refreshed
		u.plan[attrRegion] = str(session.Region)
	case session != nil && text(was) != session.Region:
		return Report(diagnostics.RegionChanged(u.about, text(was), session.Region))
	default:
		u.plan[attrRegion] = was
	}
	return nil
}

// planMarker plans the marker: observed values stay unless a write is due.
func (u *updating) planMarker() {
	u.plan[attrEstate] = u.plannedEstate()
	u.plan[attrTagsAll] = planTagsAll(u.plan[attrTags], u.walk.DefaultTags)
	u.plan[attrBinding] = u.prior[attrBinding]
	if writtenBinding(u.prior[attrBinding]) == "" || expectsOther(u.e, u.address) {
		u.plan[attrBinding] = unknown(u.plan[attrBinding])
	}
	switch {
	case !u.address.Slotted():
		u.plan[attrSlot] = rawSlot(nil)
	case u.e != nil && u.e.Slot != nil:
		u.plan[attrSlot] = rawSlot(u.e.Slot)
	case u.prior[attrSlot].IsNull():
		u.plan[attrSlot] = unknown(u.plan[attrSlot])
	default:
		u.plan[attrSlot] = u.prior[attrSlot]
	}
}

// expectsOther tells whether private state expects another address than the planned one: a rename was cut off after its tag
// write, and a refresh has hidden that since. An update makes good for it.
func expectsOther(e *ownership.NativeState, planned markers.Address) bool {
	if e == nil || e.Address == "" {
		return false
	}
	was, err := markers.Parse(e.Address)
	return err == nil && !markers.SameAddress(was, planned)
}

// keepsName tells whether the object that is to take another's place would have its unique name or range.
func (u *updating) keepsName(ctx context.Context) bool {
	if u.Tier == Named {
		key, known := u.keyIn(u.plan)
		return known && slices.Equal(key, u.key)
	}
	if u.s == nil || !u.saysName(u.config) {
		return false
	}
	own := u.ownPart(u.plan)
	key, err := u.Natural(ctx, u.s, &own)
	return err == nil && slices.Equal(key, u.key) // where it cannot be told, the create is refused
}

// planReplacement refuses replacements that would leave two holders or a taken name.
func (r *managed) planReplacement(prior object, about diagnostics.Subject) diag.Diagnostic {
	mode := r.onDestroy(prior)
	switch {
	case mode == ownership.DestroyRefuse:
		return Report(diagnostics.DestroyRefused(about))
	case mode != ownership.DestroyKeep && (mode != ownership.DestroyRelease || r.Tier == Marked):
		return nil
	case text(prior[attrOnDestroy]) != mode:
		return Report(diagnostics.ReplacesKept(about, r.Keeps, "true", "false"))
	}
	return Report(diagnostics.ReplacesKept(about, attrOnDestroy, strconv.Quote(mode), strconv.Quote(ownership.DestroyDelete)))
}

// planGuard says at plan what Update or Delete would refuse, from what Read saw in this walk. Without a Read the guard
// meets it at apply.
func (u *updating) planGuard(ctx context.Context, changed bool) {
	replaced, diags := len(u.replace) > 0, &u.resp.Diagnostics
	seen, ok := u.walk.observed.get(u.id)
	if ok {
		believed := u.believed(u.e, u.prior)
		check := u.verify(believed, u.address, seen.tags)
		switch {
		case seen.recreated:
			diags.Append(Report(diagnostics.Recreated(u.about)))
		case check.Verdict == markers.OfOtherEstate:
			diags.Append(u.reportOnce(diagnostics.UpdateRejected(u.about, check)))
		case replaced && check.OnDelete() == markers.Reject:
			diags.Append(Report(diagnostics.DeleteRejected(u.about, check)))
		case changed && !replaced && check.OnUpdate() == markers.Reject:
			diags.Append(Report(diagnostics.UpdateRejected(u.about, check)))
		case changed && !replaced:
			diags.Append(u.planTags(u.address, u.plan, knownTags(u.prior[attrTagsAll]), seen.tags, u.about))
		}
	}
	before := u.stateAddress(u.prior)
	if u.e != nil && u.e.Address != "" {
		before = u.e.Address
	}
	if was, err := markers.Parse(before); err == nil && !markers.SameAddress(was, u.address) {
		u.planHandOver(u.prior, diagnostics.Subject{Type: u.about.Type, Address: before, ID: u.about.ID}, diags)
	}
	if taker, taken := u.walk.planned(&u.walk.taken, u.id); taken && taker != u.address.String() && !diags.HasError() {
		// Planned before this entry was met: the create of an instance whose token the untagged object carries.
		diags.Append(Report(diagnostics.RemovedAndAdopted(u.about, u.about.Address, taker)))
	}
	diags.Append(u.planSecondHolder(ctx, seen.tags))
}

// planSecondHolder reports another live object with our address: taken, if no state entry of this walk holds it and this
// instance is about to move there. If two runs have made one each, the one with the older binding keeps the address, and the
// plan of the other is refused; else it is a warning.
func (u *updating) planSecondHolder(ctx context.Context, tags map[string]string) (found diag.Diagnostic) {
	moving := markers.Classify(tags, u.question(u.address)).Kind == markers.OtherAddress
	ix := u.walk.index(u.kind, u.s)
	stoppedEarly := ix.spent().pages > 0
	if !stoppedEarly && !ix.isListed() {
		return nil
	}
	if stoppedEarly && moving {
		if err := ix.load(ctx); err != nil && !awsclient.IsDenied(err) {
			return callFailed(u.about, "checking whether its new address is in use", err)
		}
	}
	for _, l := range ix.known(addressTerms(u.question(u.address))...) {
		other := u.objectID(u.s, l.Key)
		if other == u.id || l.State == Gone || foreign(l, u.s) || u.isApart(l) || markers.Classify(l.Tags, u.question(u.address)).Kind != markers.Ours {
			continue
		}
		held := u.walk.inState.has(other)
		switch at := markers.BindingLocation(markers.Observe(l.Tags, u.foldsCase()).Binding); {
		case moving && held, moving && at != "" && u.e != nil && at == markers.BindingLocation(u.e.Binding):
			// An entry of this state, that the plan has yet to come to: members of a count move up one by one. Both were bound
			// where the state lived then, which may be another place now.
		case moving:
			return Report(diagnostics.AddressInUse(u.about, other.id))
		case u.Tier == Marked && u.e != nil && u.e.Sole && !held && u.isOlder(l, u.e.Binding):
			return u.losesAddress(u.s, l, u.about)
		case found == nil:
			found = Report(diagnostics.SharedAddress(u.about, other.id))
		}
	}
	return found
}
