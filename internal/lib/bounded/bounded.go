// Package bounded limits the length and the duration of listings, and reports their progress. A listing that reaches a limit
// fails, so that its caller cannot take a missing resource for an absent one.
package bounded

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// ErrIncomplete means that a listing was stopped at its limit.
var ErrIncomplete = errors.New("the listing is incomplete")

// Limit is how far a listing may go.
type Limit struct {
	// Count limits each Counter of the listing. Unit is what a Counter counts, in the plural.
	Count int
	Unit  string
	Time  time.Duration
}

// Pages is the limit for a listing through a service's own API. It allows 500,000 resources in AWS's tagging API.
func Pages() Limit { return Limit{Count: 5000, Unit: "pages", Time: 15 * time.Minute} }

// Watcher is called when a listing starts. The listing calls advance for each unit, possibly concurrently, and then end.
type Watcher func(subject, unit string) (advance, end func())

type (
	watcherKey struct{}
	listingKey struct{}
)

type listing struct {
	Limit
	advance func()
}

// Watch returns a context in which listings report to a Watcher.
func Watch(ctx context.Context, w Watcher) context.Context {
	return context.WithValue(ctx, watcherKey{}, w)
}

// Run calls list under a limit. subject says what is listed, such as a resource type.
func Run[T any](ctx context.Context, subject string, limit Limit, list func(context.Context) (T, error)) (T, error) {
	l := &listing{Limit: limit, advance: func() {}}
	if watch, ok := ctx.Value(watcherKey{}).(Watcher); ok {
		var end func()
		l.advance, end = watch(subject, limit.Unit)
		defer end()
	}
	tooLong := fmt.Errorf("%w: it was stopped at its limit of %.0f minutes", ErrIncomplete, limit.Time.Minutes())
	ctx, cancel := context.WithTimeoutCause(context.WithValue(ctx, listingKey{}, l), limit.Time, tooLong)
	defer cancel()
	result, err := list(ctx)
	if errors.Is(context.Cause(ctx), tooLong) { // a stream that is cut off may end without an error
		var none T
		return none, tooLong
	}
	return result, err
}

// Counter returns a function that one loop of a listing calls before each unit, and that fails beyond the limit. Outside Run
// there is no limit: a loop that deletes the contents of a bucket must reach their end.
func Counter(ctx context.Context) func() error {
	l, isLimited := ctx.Value(listingKey{}).(*listing)
	if !isLimited {
		return func() error { return nil }
	}
	n := 0
	return func() error {
		if n++; n > l.Count {
			return fmt.Errorf("%w: it was stopped at its limit of %d %s", ErrIncomplete, l.Count, l.Unit)
		}
		l.advance()
		return nil
	}
}
