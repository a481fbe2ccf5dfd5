package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
)

// This file runs the lookups of a step in parallel, and reports progress.

// parallelism is the CLIs' default.
const parallelism = 10

func (r *run) progress(p Progress) {
	if r.Progress != nil {
		r.Progress(p)
	}
}

func (r *run) planProgress(planned int) {
	if r.server.checking.Load() {
		r.progress(Progress{"Checking the next plan", planned, -1})
		return
	}
	if r.server.tracing.Load() {
		r.progress(Progress{"Tracing references", planned, -1})
		return
	}
	r.progress(Progress{fmt.Sprintf("Evaluating the configuration (pass %d)", r.plans), planned, -1})
}

// interleave spreads each type evenly, because each has its own rate limit. Untaggable resources come last, when their
// parents have been read.
func interleave(all []*instance) []*instance {
	total, seen, position := map[string]float64{}, map[string]float64{}, map[*instance]float64{}
	for _, i := range all {
		total[i.Address.Type]++
	}
	for _, i := range all {
		position[i] = seen[i.Address.Type] / total[i.Address.Type]
		if seen[i.Address.Type]++; i.trusted[allTags] == nil {
			position[i]++
		}
	}
	return slices.SortedStableFunc(slices.Values(all), func(a, b *instance) int { return cmp.Compare(position[a], position[b]) })
}

// each calls work for instances in parallel, and leaves those out for which it fails. Only a fatal error ends the run.
func (r *run) each(ctx context.Context, step string, all []*instance, work func(context.Context, *instance) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallelism)
	var mu sync.Mutex
	done := 0
	if len(all) > 0 {
		r.progress(Progress{step, 0, len(all)})
	}
	for _, i := range interleave(all) {
		group.Go(func() error {
			if err := ctx.Err(); err != nil {
				return err
			}
			err := work(ctx, i)
			if p, ok := errors.AsType[*problem](err); ok {
				i.leaveOut(p)
			} else if isFatal(err) {
				return fmt.Errorf("reading %s: %w", i.name, err)
			} else if err != nil {
				i.leaveOut(unreadable(i, err))
			}
			mu.Lock()
			defer mu.Unlock()
			done++
			r.progress(Progress{step, done, len(all)})
			return nil
		})
	}
	return group.Wait()
}

// listingError is the failure of a listing that the resolver did not make.
type listingError struct{ error }

// isFatal reports whether an error could hide many resources: that of a listing, or of credentials.
func isFatal(err error) bool {
	return err != nil &&
		(errors.As(err, &discovery.ListingError{}) || errors.As(err, &listingError{}) || discovery.CredentialsFailed(err.Error()))
}
