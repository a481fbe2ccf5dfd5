package discovery

import (
	"cmp"
	"context"
)

// followMoves looks for the query's address, and then for the earlier ones. An earlier address costs no call unless the
// first lookup has come across it.
func (r *Resolver) followMoves(ctx context.Context, q Query, lookUp func(context.Context, Query) Lookup) Lookup {
	l := lookUp(ctx, q)
	l.Address = q.Address
	if len(l.Matches) > 0 || HidesResource(l.Unreadable) { // a resource that could not be read may be the right one
		return l
	}
	for _, q.Address = range q.MovedFrom {
		if !r.hasMet(l, q) {
			continue
		}
		if earlier := lookUp(ctx, q); len(earlier.Matches) > 0 || earlier.Unreadable != nil {
			earlier.Address, earlier.Unreadable = q.Address, cmp.Or(earlier.Unreadable, l.Unreadable)
			return earlier
		}
	}
	return l
}

// hasMet reports whether a lookup has seen a resource with the address of another query.
func (r *Resolver) hasMet(l Lookup, q Query) bool {
	if l.Occupant != nil && r.HasAddress(l.Occupant.Tags, q.Address) {
		return true
	}
	if !l.Extended {
		return len(r.listedWithAddress(q, l.listing)) > 0
	}
	for _, tags := range l.Listed {
		if r.HasAddress(tags, q.Address) {
			return true
		}
	}
	return false
}
