// Package batch combines concurrent requests into one call. It caches nothing: a caller only gets the response to a
// call that started after it asked, so a batched read is as current as a read of its own.
package batch

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"
)

// Call returns the values for distinct keys, which are in no particular order. It may leave keys out of its result.
type Call[K comparable, V any] func(ctx context.Context, keys []K) (map[K]V, error)

// Limits decide when a call starts.
type Limits struct {
	// Size is the most keys in one call, or 0 for any number. A full batch starts at once.
	Size int
	// Wait is how long the first request of a batch waits for others.
	Wait time.Duration
}

// Group batches the requests for one operation. The zero value is ready, and safe for concurrent use.
type Group[K comparable, V any] struct {
	mu sync.Mutex
	// open is the batch that new requests join.
	open *pending[K, V]
	// last is closed when the latest call has ended.
	last <-chan struct{}
}

type pending[K comparable, V any] struct {
	// waiting counts the callers of each key.
	waiting    map[K]int
	cancel     context.CancelFunc
	full, done chan struct{}
	values     map[K]V
	err        error
}

// Do returns the value for a key, or the zero value if the response has none. A batch that is not full starts when its
// wait is over and the previous call has ended, so batches grow while a service is slow.
//
// All requests must pass equivalent limits and calls. A call has the context values of its first request, and its
// callers share the result. A caller whose context ends returns at once, and the last one to leave cancels the call.
func (g *Group[K, V]) Do(ctx context.Context, key K, limits Limits, call Call[K, V]) (V, error) {
	var none V
	if err := ctx.Err(); err != nil {
		return none, err
	}
	b := g.join(ctx, key, limits, call)
	select {
	case <-b.done:
		return b.values[key], b.err
	case <-ctx.Done():
		g.leave(b, key)
		return none, ctx.Err()
	}
}

func (g *Group[K, V]) join(ctx context.Context, key K, limits Limits, call Call[K, V]) *pending[K, V] {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := g.open
	if b == nil {
		b = &pending[K, V]{waiting: map[K]int{}, full: make(chan struct{}), done: make(chan struct{})}
		ctx, b.cancel = context.WithCancel(context.WithoutCancel(ctx)) //nolint:gosec // G118: run cancels it.
		go g.run(ctx, b, limits.Wait, g.last, call)
		g.open, g.last = b, b.done
	}
	if b.waiting[key]++; len(b.waiting) == limits.Size {
		g.open = nil
		close(b.full)
	}
	return b
}

func (g *Group[K, V]) leave(b *pending[K, V], key K) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if b.waiting[key]--; b.waiting[key] == 0 {
		delete(b.waiting, key)
	}
	if len(b.waiting) == 0 {
		b.cancel()
		if g.open == b {
			g.open = nil
		}
	}
}

func (g *Group[K, V]) run(ctx context.Context, b *pending[K, V], wait time.Duration, last <-chan struct{}, call Call[K, V]) {
	defer close(b.done)
	defer b.cancel()
	timer, stop := context.WithTimeout(ctx, wait)
	defer stop()
	for _, ready := range []<-chan struct{}{timer.Done(), last} {
		if ready != nil {
			select {
			case <-ready:
			case <-b.full:
			case <-ctx.Done():
			}
		}
	}
	g.mu.Lock()
	if g.open == b {
		g.open = nil
	}
	keys := slices.Collect(maps.Keys(b.waiting))
	g.mu.Unlock()
	if len(keys) > 0 {
		b.values, b.err = call(ctx, keys)
	}
}
