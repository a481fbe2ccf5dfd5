package engine

import (
	"context"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// When a counted list shifts, an instance needs the name or range that another instance of the same state is about to give
// up. The CLI does not order the two. So the plan accepts the conflict unless the holder keeps the name, and the apply waits.

// heldLimit is how long a create waits for the holder of its name. It is short, because the holder may be waiting for the
// place that this create takes among the CLI's concurrent operations.
const heldLimit = 30 * time.Second

// holder returns the resource of another instance in this state that has the desired name, range or key, or nil.
func (a *lookup) holder(f lookupResult) *live {
	switch {
	case f.blocking != nil && f.class.Kind == markers.OtherAddress && a.isInState(f.blocking):
		return f.blocking
	case !a.Tagged() && len(f.owned) == 1 && a.want.mode != ownership.ExistingError && a.isInState(f.owned[0].live):
		return f.owned[0].live
	}
	return nil
}

// expectsName reports whether a plan may count on the holder to give up the name. It may not if the holder's block is gone:
// that is more likely a rename without a moved block, which would destroy the resource.
func (c *createPlan) expectsName(holder *live) bool {
	if c.Tagged() {
		address := markers.Observe(holder.Tags, c.foldsCase()).Address
		if stored := c.walk.stored(); stored != nil && len(stored.byKey[stateKey(c.Name(), c.idOf(holder.Key))]) == 1 {
			address = stored.byKey[stateKey(c.Name(), c.idOf(holder.Key))][0].address
		}
		isSibling := c.want.address.Slotted() && isInBlock(address, c.want.address)
		if !isSibling && c.walk.declaration(address).Count == 0 {
			return false
		}
	}
	id := c.resourceID(c.s, holder.Key)
	c.walk.wanted.put(id, c.about)
	keeps, isPlanned := c.walk.holders.get(id)
	return !isPlanned || !keeps()
}

// checkNameWanted rejects a plan in which this instance keeps a name that a create counts on. Each of the two records its own
// intent first, so that the later one sees the other.
func (u *updatePlan) checkNameWanted(ctx context.Context) diag.Diagnostic {
	if u.Tier == ByTags && u.FindConflict == nil || u.walk.mutated.Load() || u.walk.ReadOnly {
		return nil
	}
	keeps := func() bool { return true } // which does not keep the plans of unchanged instances in memory
	nameCanChange := len(u.replace) > 0 || !u.keyIsConfigured() && !u.generatesName(u.config)
	if nameCanChange && !u.modelPart(u.plan).Equal(u.modelPart(u.prior)) {
		ctx := context.WithoutCancel(ctx)
		keeps = func() bool { return u.keepsName(ctx) }
	}
	u.walk.holders.put(u.id, keeps)
	if wanting, ok := u.walk.wanted.get(u.id); ok && keeps() {
		return Report(diagnostics.NameKept(wanting, u.about))
	}
	return nil
}

// runWhenFree is run, repeated while another instance of this state has the name.
func (c *createApply) runWhenFree(ctx context.Context) (d diag.Diagnostic) {
	want := c.want
	err := c.walk.until(within(ctx, c.walk.pause(heldLimit)), func() error {
		c.want, c.heldBy = want, nil
		if d = c.run(ctx); c.heldBy == nil {
			return nil
		}
		c.walk.Session.Forget()
		return errNotYet{"another instance has its name"}
	})
	if err != nil && c.Tagged() {
		holder := markers.Observe(c.heldBy.Tags, c.foldsCase()).Address.String()
		return Report(diagnostics.NameStillHeld(c.about, diagnostics.Subject{Address: holder, ID: c.idOf(c.heldBy.Key)}))
	}
	return d
}
