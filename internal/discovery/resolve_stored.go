package discovery

import "context"

// Reread refreshes a resource that a state has. It returns nil only if the resource does not exist, and not for a denial that the
// provider takes for that. region is "" for the provider's own.
func (r *Resolver) Reread(ctx context.Context, typeName, region string, stored *Resource) (*Resource, error) {
	live, err := r.RefreshWithTimeout(ctx, typeName, stored)
	if live == nil && err == nil {
		err = r.confirmAbsent(ctx, Query{Type: typeName, Region: region}, stored.ID())
	}
	return live, err
}
