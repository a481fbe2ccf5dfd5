package engine

import (
	"context"
	"errors"
	"math"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file decides how much to list for reads by key. If a service cannot filter by estate, the cost of a listing
// depends on the account, so it gets a number of pages that depends on the estate. The rest is read directly.

const (
	// readsBeforeListing is how many resources are cheaper to read one by one than with an unfiltered listing.
	readsBeforeListing = 8
	// instancesPerPage is how many configured instances justify another page, and missesPerPage how many reads do if
	// the configuration does not account for them.
	instancesPerPage = 16
	missesPerPage    = 4
	allPages         = math.MaxInt
)

// budget is what the reads of an index have used.
type budget struct {
	// misses counts the reads that missed the index.
	misses int
	// pages is the limit of the last listing, if that stopped early.
	pages  int
	denied bool
}

// prefetch lists after a read has missed the index, if that is likely to save calls.
func (ix *index) prefetch(ctx context.Context) error {
	if ix.list == nil {
		return nil
	}
	ix.mu.Lock()
	ix.budget.misses++
	ix.mu.Unlock()
	_, err, _ := ix.flight.Do(listingFlight, func() (any, error) {
		spent := ix.spent()
		pages := ix.pagesWorth(spent.misses)
		if spent.denied || pages == 0 || pages/2 < spent.pages { // a listing starts over, so the next must go twice as far
			return nil, nil
		}
		err := ix.fetch(awsclient.LimitPages(ctx, pages))
		ix.mu.Lock()
		defer ix.mu.Unlock()
		if ix.budget.denied = awsclient.IsDenied(err); errors.Is(err, awsclient.ErrPageLimit) {
			ix.budget.pages = pages
		}
		return nil, err
	})
	if awsclient.IsDenied(err) || errors.Is(err, awsclient.ErrPageLimit) {
		return nil
	}
	return ignoreNotFound(err)
}

func (ix *index) spent() budget {
	ix.mu.Lock()
	defer ix.mu.Unlock()
	return ix.budget
}

// pagesWorth returns how many pages to list after a number of misses.
func (ix *index) pagesWorth(misses int) int {
	k, instances := ix.kind, 0
	if !k.ListsAll && k.ListByParent == nil {
		return allPages
	}
	if ix.walk.Instances != nil {
		instances = ix.walk.Instances(k.fullName())
	}
	switch {
	case misses <= readsBeforeListing && (instances <= readsBeforeListing || !ix.walk.refreshing.Load()):
		return 0 // only a refresh is sure to read all instances
	case k.Tier == ByTags: // only the listing shows a second resource with the same address
		return allPages
	case k.ListByParent != nil && misses <= readsBeforeListing: // the instances may belong to other parents
		return 1
	case misses > instances:
		return 1 + misses/missesPerPage
	}
	return 1 + instances/instancesPerPage
}
