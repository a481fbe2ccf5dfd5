package recovery

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// This file runs the lookups of a step in parallel, and reports progress.

const (
	// parallelism limits the instances of one type that are worked on at a time. It is the CLIs' default.
	parallelism = 10
	// totalParallelism leaves room for other types while some wait for their rate limits.
	totalParallelism = 3 * parallelism
	// route53Parallelism is for all types of Route 53 together, which share five calls a second with the rest of the account. More
	// reads would only wait in hashicorp/aws, while their timeouts run.
	route53Parallelism = 2
)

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

// each calls work for instances in parallel, and leaves those out for which it fails. Only a fatal error ends the run.
func (r *run) each(ctx context.Context, step string, all []*instance, work func(context.Context, *instance) error) error {
	shown := &stepProgress{report: r.progress, step: Progress{step, 0, len(all)}}
	if len(all) > 0 {
		r.progress(shown.step)
	}
	return inQueues(bounded.Watch(ctx, shown.watch), all, func(ctx context.Context, i *instance) error {
		err := work(ctx, i)
		if p, ok := errors.AsType[*problem](err); ok {
			i.leaveOut(p)
		} else if isFatal(err) {
			return fmt.Errorf("reading %s: %w", i.name, err)
		} else if err != nil {
			i.leaveOut(unreadable(i, err))
		}
		shown.advance()
		return nil
	})
}

// inQueues gives each type a queue, because each has its own rate limit. An untaggable type starts when the types that may
// be its parent have been read. The first error ends all queues.
func inQueues(ctx context.Context, all []*instance, work func(context.Context, *instance) error) error {
	byType, finished := map[string][]*instance{}, map[string]chan struct{}{}
	for _, i := range all {
		name := i.Address.Type
		if byType[name] = append(byType[name], i); i.trusted[allTags] != nil && finished[name] == nil {
			finished[name] = make(chan struct{})
		}
	}
	group, ctx := errgroup.WithContext(ctx)
	slots, route53 := semaphore.NewWeighted(totalParallelism), semaphore.NewWeighted(route53Parallelism)
	for name, instances := range byType {
		group.Go(func() error {
			if finished[name] != nil {
				defer close(finished[name])
			}
			for parent, read := range finished {
				if finished[name] == nil && mayBeParent(parent, name) {
					<-read
				}
			}
			queue, ctx := errgroup.WithContext(ctx)
			queue.SetLimit(parallelism)
			for _, i := range instances {
				queue.Go(func() error {
					if isOfRoute53(name) {
						if err := route53.Acquire(ctx, 1); err != nil {
							return err
						}
						defer route53.Release(1)
					}
					if err := slots.Acquire(ctx, 1); err != nil {
						return err
					}
					defer slots.Release(1)
					return work(ctx, i)
				})
			}
			return queue.Wait()
		})
	}
	return group.Wait()
}

// isOfRoute53 is false for the types of Route 53 Resolver, which is another service.
func isOfRoute53(typeName string) bool {
	rest, ok := strings.CutPrefix(awstypes.Name(typeName), "aws_route53_")
	return ok && !strings.HasPrefix(rest, "resolver_")
}

// mayBeParent reports whether the lookup of an untaggable type may read a resource of another type.
func mayBeParent(parent, child string) bool {
	known := awstypes.Of(child).Parent
	return known == "" || awstypes.Name(known) == awstypes.Name(parent)
}

// listingError is the failure of a listing that the resolver did not make.
type listingError struct{ error }

func (e listingError) Unwrap() error { return e.error }

// isFatal reports whether an error could hide many resources that another run may find: that of credentials, or of a listing
// unless it was denied. A denial would end every run, so it costs only the instances that need the denied call.
func isFatal(err error) bool {
	return err != nil && (isOfListing(err) && !isDeniedCall(err) || discovery.CredentialsFailed(err.Error()))
}

func isOfListing(err error) bool {
	return errors.As(err, &discovery.ListingError{}) || errors.As(err, &listingError{})
}

// isDeniedCall is false for a role that cannot be assumed, which fails every call.
func isDeniedCall(err error) bool {
	_, hasNoSession := errors.AsType[*awsclient.ConfigError](err)
	return !hasNoSession && discovery.IsDenied(err.Error())
}
