package recovery

import (
	"context"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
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

// each calls work for instances in parallel, and leaves those out for which it fails. Only a fatal error ends the run.
func (r *run) each(ctx context.Context, step string, all []*graph.Instance, work func(context.Context, *graph.Instance) error) error {
	return r.inParallel(ctx, step, all, func(ctx context.Context, n int) error {
		err := work(ctx, all[n])
		if problem.In(err) == nil && source.IsFatal(err) {
			return err
		} else if err != nil {
			r.ledger.LeaveOut(all[n], source.ProblemOf(all[n], err))
		}
		return nil
	})
}

// inParallel calls work with each index of some instances, which may repeat, and reports the progress of that step.
func (r *run) inParallel(ctx context.Context, step string, all []*graph.Instance, work func(context.Context, int) error) error {
	shown := &stepProgress{report: r.progress, step: Progress{step, 0, len(all)}}
	if len(all) > 0 {
		r.progress(shown.step)
	}
	return inQueues(bounded.Watch(ctx, shown.watch), all, func(ctx context.Context, n int) error {
		if err := work(r.crashes.watch(ctx, all[n]), n); err != nil {
			return fmt.Errorf("reading %s: %w", all[n].Name, err)
		}
		shown.advance()
		return nil
	})
}

// inQueues gives each type a queue, because each has its own rate limit. An untaggable type starts when the types that may
// be its parent have been read. The first error ends all queues.
func inQueues(ctx context.Context, all []*graph.Instance, work func(context.Context, int) error) error {
	byType, finished := map[string][]int{}, map[string]chan struct{}{}
	for n, i := range all {
		name := i.Address.Type
		if byType[name] = append(byType[name], n); i.Known[graph.AllTags] != nil && finished[name] == nil {
			finished[name] = make(chan struct{})
		}
	}
	group, ctx := errgroup.WithContext(ctx)
	slots, route53 := semaphore.NewWeighted(totalParallelism), semaphore.NewWeighted(route53Parallelism)
	for name, indexes := range byType {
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
			for _, n := range indexes {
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
					return work(ctx, n)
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
