package engine

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// findMoved completes a lookup that found no resource of the instance. If the state was lost before a move was applied,
// the resource still has an earlier address. This makes no call for an address that the lookup has not come across.
func (a *lookup) findMoved(ctx context.Context, f *lookupResult) error {
	if f.count() > 0 || a.want.replacing || a.want.mode == ownership.ExistingCreate {
		return nil
	}
	for _, address := range a.walk.declaration(a.want.address).MovedFrom {
		earlier, moved := *a, lookupResult{}
		earlier.want.address = address
		candidates, err := earlier.mayHaveAddress(ctx, f)
		if err != nil {
			return err
		}
		for _, l := range candidates {
			if !earlier.hasAddress(l, address, a.s) || a.isFromThisTest(l) || a.isInState(l) || a.isOfSibling(l) {
				continue
			}
			if err := earlier.addOwned(ctx, l, &moved); err != nil {
				return err
			}
		}
		if len(moved.owned) > 0 {
			*f = moved
			return nil
		}
	}
	return nil
}

// mayHaveAddress returns the resource that has the desired name, or else those that are listed with the address.
func (a *lookup) mayHaveAddress(ctx context.Context, f *lookupResult) ([]*live, error) {
	switch {
	case f.blocking != nil:
		return []*live{f.blocking}, nil
	case a.want.uniqueName:
		return nil, nil
	}
	return a.walk.index(a.kind, a.s).search(ctx, addressTerms(a.tagQuery(a.want.address))...)
}

// isInState reports whether a resource is known to be in the state, which has then taken it along in the move.
func (a *lookup) isInState(l *live) bool {
	_, stored := a.walk.managedKeys()[stateKey(a.Name(), a.idOf(l.Key))]
	return stored || a.walk.inState.has(a.resourceID(a.s, l.Key))
}
