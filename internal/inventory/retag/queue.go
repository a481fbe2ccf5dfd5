package retag

import (
	"context"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
)

// parallelCalls limits the concurrent calls to one API in one region. Throttled clients also slow down by themselves.
const parallelCalls = 8

// queue identifies the resources that share a rate limit, and are read in the same way.
type queue struct {
	credentials awsclient.Credentials
	region, api string
	oneByOne    bool
}

// queues are worked on concurrently, so that a throttled API does not delay the others.
type queues map[queue][]target

func (all queues) add(one target) {
	q := queue{one.session.Credentials(), one.session.Region, tagging.WriteAPI(one.StateResource.ARN), tagging.OneByOne(one.StateResource.ARN)}
	all[q] = append(all[q], one)
}

// eachBatch calls work for each group of resources that one call reads, until ctx ends. work returns the writes for
// its group. With writing set, a batch is not read until the writes before it have started, so that the tags that
// allow a write are recent.
func (all queues) eachBatch(ctx context.Context, writing bool, work func(*awsclient.Session, []target) []func()) {
	var running sync.WaitGroup
	for q, resources := range all {
		running.Go(func() {
			var reads, writes errgroup.Group
			size, readers := tagging.ReadAtOnce, parallelCalls
			if q.oneByOne {
				size = 1
			} else if writing {
				readers = 1
			}
			reads.SetLimit(readers)
			writes.SetLimit(parallelCalls)
			start := func(group *errgroup.Group, task func()) {
				group.Go(func() error {
					if ctx.Err() == nil {
						task()
					}
					return nil
				})
			}
			for batch := range slices.Chunk(resources, size) {
				start(&reads, func() {
					for _, write := range work(batch[0].session, batch) {
						if q.oneByOne {
							write()
						} else {
							start(&writes, write)
						}
					}
				})
			}
			_, _ = reads.Wait(), writes.Wait() // each resource has its own result
		})
	}
	running.Wait()
}
