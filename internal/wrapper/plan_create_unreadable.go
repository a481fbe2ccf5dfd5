package wrapper

import (
	"context"
	"errors"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file decides what a resource means that is listed with ownership tags and cannot be read.

// decideUnreadable decides the create of an instance whose address is on such a resource.
func (c *createRequest) decideUnreadable(ctx context.Context, l discovery.Result) outcome {
	createdHere := slices.ContainsFunc(c.orphansIn(l.Lookup), func(o listedOrphan) bool {
		return markers.SameAddress(o.address, c.address)
	})
	if c.mayExist(l.Unreadable, createdHere) {
		return outcome{diagnostic: diagnostics.ListedUnreadable(c.subject(""), l.Unreadable, c.createAnyway())}
	}
	result := c.decideUnmatched(ctx, l)
	if result == (outcome{}) && !c.location.Test && !c.inState && !c.isReplacement() {
		result.diagnostic = diagnostics.ListedMayBeDeleted(c.subject(""), l.Unreadable)
	}
	return result
}

// mayExist reports whether the error from reading a listed resource must stop a create. A resource that may just have
// been deleted stops only a recovery: otherwise no apply could follow a destroy until AWS stops listing it. createdHere
// is set if its binding names this state's location.
func (c *createRequest) mayExist(readErr error, createdHere bool) bool {
	if !errors.Is(readErr, discovery.ErrMayBeDeleted) {
		return readErr != nil
	}
	// A state that has created and destroyed the resource has been written at least twice. A saved plan has passed this check.
	const afterDestroy = 2
	isNewState := c.state().IsEmpty() && c.state().Serial < afterDestroy && !c.location.Test && !c.location.Saved
	return createdHere && isNewState || c.recovering()
}

// isUnreadOrphan reports whether an orphan whose read has failed is evidence of a lost state.
func (w *wrapper) isUnreadOrphan(o listedOrphan, readErr error) bool {
	return readErr != nil && !errors.Is(readErr, discovery.ErrMayBeDeleted) && !o.address.IsZero() &&
		!w.AllowCreate.Covers(o.address.Type, o.address)
}
