package engine

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// planGuard reports at plan time what Update or Delete would reject, from what Read saw in this walk. Without a
// refresh, the apply reports it.
func (u *updatePlan) planGuard(ctx context.Context, changed bool) {
	replaced, diags := len(u.replace) > 0, &u.resp.Diagnostics
	seen, ok := u.walk.observed.get(u.id)
	if ok {
		expected := u.expectation(u.private, u.prior)
		check := u.verify(expected, u.address, seen.tags)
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
	if u.private != nil && u.private.Address != "" {
		before = u.private.Address
	}
	if was, err := markers.Parse(before); err == nil && !markers.SameAddress(was, u.address) {
		u.checkRemoval(u.prior, diagnostics.Subject{Type: u.about.Type, Address: before, ID: u.about.ID}, diags)
	}
	if adopter, taken := u.walk.planned(&u.walk.adopted, u.id); taken && adopter != u.address.String() && !diags.HasError() {
		// An instance that was planned earlier adopts this untagged resource, which has its create token.
		diags.Append(Report(diagnostics.RemovedAndAdopted(u.about, u.about.Address, adopter)))
	}
	diags.Append(u.checkSharedAddress(ctx, seen.tags))
}

// checkSharedAddress reports another resource that is tagged with the planned address. That is an error if this
// instance is moving to the address and the other resource is not in the state, or if two runs created one each and the
// other has the older binding. Otherwise it is a warning.
func (u *updatePlan) checkSharedAddress(ctx context.Context, tags map[string]string) (found diag.Diagnostic) {
	moving := markers.Classify(tags, u.tagQuery(u.address)).Kind == markers.OtherAddress
	ix := u.walk.index(u.kind, u.s)
	if moving && ix.list != nil { // a refresh lists only as much as saves calls
		if err := ix.load(ctx); err != nil && !awsclient.IsDenied(err) {
			return callFailed(u.about, "checking whether its new address is in use", err)
		}
	} else if ix.spent().pages == 0 && !ix.isListed() {
		return nil
	}
	for _, l := range ix.known(addressTerms(u.tagQuery(u.address))...) {
		other := u.resourceID(u.s, l.Key)
		if other == u.id || l.State == Gone || foreign(l, u.s) || u.isFromThisTest(l) ||
			markers.Classify(l.Tags, u.tagQuery(u.address)).Kind != markers.Ours {
			continue
		}
		inState := u.walk.inState.has(other)
		switch at := markers.BindingLocation(markers.Observe(l.Tags, u.foldsCase()).Binding); {
		case moving && inState, moving && at != "" && u.private != nil && at == markers.BindingLocation(u.private.Binding):
			// Another instance of this state, which the plan has not reached yet, as when count instances shift by one.
			// Both bindings have the state's location at that time, which may have changed since.
		case moving && u.walk.mayTradePlaces(markers.Observe(tags, u.foldsCase()).Address, u.address):
		// Slots have bound the members of a pool, and the other one is due to be retagged too.
		case moving:
			return Report(diagnostics.AddressInUse(u.about, other.id))
		case u.Tier == ByTags && u.private != nil && u.private.Sole && !inState && u.isOlder(l, u.private.Binding):
			return u.lostRace(u.s, l, u.about)
		case found == nil:
			found = Report(diagnostics.SharedAddress(u.about, other.id))
		}
	}
	return found
}
