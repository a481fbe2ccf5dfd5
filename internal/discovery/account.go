package discovery

import (
	"context"
	"slices"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Account finds the resources of some estates in one AWS account. It is safe for concurrent use.
type Account struct {
	open    func() (*awsclient.Session, error)
	estates []string
	results memo.Cache
}

// New returns an Account that calls open when it first needs AWS. In its methods, region "" is the provider's.
func New(open func() (*awsclient.Session, error), estates []string) *Account {
	return &Account{open: sync.OnceValues(open), estates: slices.Clone(estates)}
}

func (a *Account) session(region string) (*awsclient.Session, error) {
	s, err := a.open()
	if err != nil {
		return nil, err
	}
	return s.In(region), nil
}

// Home returns the partition, region and account of a resource in a region.
func (a *Account) Home(region string) (arn.ARN, error) {
	s, err := a.session(region)
	if err != nil {
		return arn.ARN{}, err
	}
	return arn.ARN{Partition: s.Partition, Region: s.Region, AccountID: s.Account}, nil
}

func (a *Account) owns(tags map[string]string) bool {
	estate, tagged := tags[markers.EstateKey]
	return tagged && slices.Contains(a.estates, estate)
}

// once returns what load returned for a region and name. It keeps an error too, so that a denied listing is not
// repeated for every resource, unless the caller's context ended.
func once[T any](ctx context.Context, a *Account, region, name string, load func() (T, error)) (T, error) {
	return memo.GetContext(ctx, &a.results, region+"\x00"+name, load)
}

// parallelCalls limits the concurrent calls of a lookup that needs one for each resource.
const parallelCalls = 4

// inParallel returns the result of call for each item, in order. It stops at the first error.
func inParallel[T, R any](ctx context.Context, items []T, call func(context.Context, T) (R, error)) ([]R, error) {
	out := make([]R, len(items))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelCalls)
	for i, item := range items {
		group.Go(func() (err error) {
			if err = ctx.Err(); err == nil {
				out[i], err = call(ctx, item)
			}
			return err
		})
	}
	return out, group.Wait()
}
