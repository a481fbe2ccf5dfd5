package discovery

import (
	"context"
	"errors"
	"time"
)

const (
	// readTimeout bounds one attempt at a read: the provider waits minutes for some resources that do not exist.
	readTimeout = 40 * time.Second
	// readAttempts allows for throttling, under which the provider's own backoff can outlast readTimeout.
	readAttempts = 5
)

// ErrTimeout means that a read did not end, so that the resource may or may not exist.
var ErrTimeout = errors.New("the read timed out: AWS may be limiting the request rate")

// timed runs a read for a query, and starts it again if it times out.
func timed[T any](ctx context.Context, q Query, read func(context.Context) (T, error)) (T, error) {
	for attempt := 1; ; attempt++ {
		deadline := time.Now().Add(readTimeout)
		bounded, cancel := context.WithDeadline(ctx, deadline)
		value, err := read(bounded)
		cancel()
		switch {
		case err == nil, ctx.Err() != nil, time.Now().Before(deadline):
			return value, err
		case attempt == readAttempts, q.ProbablyNew != nil && q.ProbablyNew():
			return value, ErrTimeout
		}
	}
}

// RefreshWithTimeout is Refresh for a resource that may no longer exist.
func (r *Resolver) RefreshWithTimeout(ctx context.Context, typeName string, from *Resource) (*Resource, error) {
	return timed(ctx, Query{}, func(ctx context.Context) (*Resource, error) { return r.Refresh(ctx, typeName, from) })
}
