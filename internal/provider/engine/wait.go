package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v5"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// This file has all polling and retries. Pauses start at one second and grow to ten.

const (
	firstPause = time.Second
	lastPause  = 10 * time.Second

	// settlingLimit is how long AWS may take to become consistent after a create. Until then, some calls find the
	// resource and others do not.
	settlingLimit = 2 * time.Minute
	// graceLimit is how long to retry an error that is probably permanent.
	graceLimit = 5 * time.Second
)

// waitLimit is how long an operation may wait, and when that ends.
type waitLimit struct {
	limit time.Duration
	end   time.Time
}

type waitLimitKey struct{}

// within limits the total time of all waits under ctx. Of two limits, the earlier applies. It does not set a deadline
// on ctx, which could interrupt a create call and lose its response.
func within(ctx context.Context, limit time.Duration) context.Context {
	a := waitLimit{limit, time.Now().Add(limit)}
	if outer, ok := ctx.Value(waitLimitKey{}).(waitLimit); ok && outer.end.Before(a.end) {
		return ctx
	}
	return context.WithValue(ctx, waitLimitKey{}, a)
}

// errNotYet means that a condition is not met yet. It describes the last observation.
type errNotYet struct{ seen string }

func (e errNotYet) Error() string { return e.seen }

// errTimeout means that a condition was not met in time.
type errTimeout struct {
	limit time.Duration
	last  error
}

func (e errTimeout) Error() string { return fmt.Sprintf("not done after %s: %s", e.limit, e.last) }
func (e errTimeout) Unwrap() error { return e.last }

// until calls check at least once, until it returns something other than errNotYet or the limit set by within is
// reached.
func (w *Walk) until(ctx context.Context, check func() error) error {
	allowed, ok := ctx.Value(waitLimitKey{}).(waitLimit)
	if !ok {
		allowed = waitLimit{defaultTimeout, time.Now().Add(defaultTimeout)}
	}
	pause := backoff.NewExponentialBackOff()
	pause.InitialInterval, pause.MaxInterval, pause.RandomizationFactor = w.pause(firstPause), w.pause(lastPause), 0
	start := time.Now()
	_, err := backoff.Retry(ctx, func() (struct{}, error) {
		err := check()
		if err != nil && !isNotYet(err) {
			return struct{}{}, backoff.Permanent(err)
		}
		return struct{}{}, err
	}, backoff.WithBackOff(pause), backoff.WithMaxElapsedTime(max(time.Until(allowed.end), 1))) // 0 would be no limit
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("interrupted after %s: %w", time.Since(start).Round(time.Second), ctx.Err())
	case isNotYet(err):
		return errTimeout{allowed.limit, err}
	}
	return err
}

// RetryableError marks an error of Create, an Update or Delete as retryable, whatever IsRetryable reports. The call is
// retried until the operation times out. Set Within to stop earlier, if the same error can also be permanent.
type RetryableError struct {
	Err    error
	Within time.Duration
}

// Error implements error.
func (p RetryableError) Error() string { return p.Err.Error() }

// Unwrap returns the error of AWS.
func (p RetryableError) Unwrap() error { return p.Err }

// isNotYet reports whether a condition may still be met. That is false once a nested wait has timed out.
func isNotYet(err error) bool {
	var notYet errNotYet
	var timeout errTimeout
	return errors.As(err, &notYet) && !errors.As(err, &timeout)
}

// pause scales a pause for tests.
func (w *Walk) pause(d time.Duration) time.Duration {
	if w.pace > 0 {
		return time.Duration(float64(d) * w.pace)
	}
	return d
}

// propagated returns errNotYet while the service reports that the last change of a resource is in progress.
func (k *kind) propagated(ctx context.Context, s *awsclient.Session, key Key) error {
	if k.Propagating == nil {
		return nil
	}
	reason, err := k.Propagating(ctx, s, key)
	if err == nil && reason != "" {
		return errNotYet{"still pending: " + reason}
	}
	return err
}

// untilReady polls until a resource is ready, and returns it with a complete model. Set missing if this walk has just
// created it, so that AWS may not find it yet.
func (r *managedResource) untilReady(ctx context.Context, s *awsclient.Session, key Key, missing bool) (*live, error) {
	var found *live
	err := r.walk.until(ctx, func() error {
		if err := r.propagated(ctx, s, key); err != nil {
			return err
		}
		l, err := r.get(ctx, s, key)
		switch {
		case isNotFound(err) && missing:
			return errNotYet{"AWS does not show it yet"}
		case err != nil:
			return err
		}
		found = l
		switch l.State {
		case Pending:
			return errNotYet{"still pending: " + reasonOf(l)}
		case Failed:
			return fmt.Errorf("AWS reports that it failed: %s", reasonOf(l))
		case Gone:
			return fmt.Errorf("AWS reports that it is being deleted: %s", reasonOf(l))
		}
		return nil
	})
	if err != nil {
		return found, err
	}
	return r.completed(ctx, s, found)
}

// untilGone polls until the resource that had a binding no longer exists. Another instance may create a resource with the same name
// between two polls, as when the list behind a count shifts. That resource has another binding.
func (r *managedResource) untilGone(ctx context.Context, s *awsclient.Session, key Key, binding string) error {
	return r.walk.until(ctx, func() error {
		if err := r.propagated(ctx, s, key); err != nil {
			return err
		}
		l, err := r.kind.get(ctx, s, key) // r.get would hide it at once
		switch {
		case isNotFound(err):
			return nil
		case err != nil:
			return err
		case l.State == Gone || foreign(l, s):
			return nil // it was ours a moment ago, so another account has taken its name
		case binding != "" && r.bindingOn(l) != "" && r.bindingOn(l) != binding:
			return nil
		case l.State == Failed:
			return fmt.Errorf("AWS reports that the deletion failed: %s", reasonOf(l))
		}
		return errNotYet{"it still exists"}
	})
}

// streak measures the time since the first of several equal responses.
type streak struct{ since time.Time }

// exceeds records a response, and reports whether the streak has lasted longer than limit.
func (r *streak) exceeds(limit time.Duration) bool {
	if r.since.IsZero() {
		r.since = time.Now()
	}
	return time.Since(r.since) > limit
}

// untilAccepted retries a call while its error is retryable and no permanent obstacle is found. ErrNotFound is never
// retried. model has the values that the call sends.
func (r *managedResource) untilAccepted(ctx context.Context, model tftypes.Value, call func() error) error {
	var last error
	var busy, brief, fresh streak
	w := r.walk
	err := w.until(ctx, func() error {
		last = call()
		var retryable RetryableError
		switch {
		case last == nil || isNotFound(last):
			return last
		case errors.As(last, &retryable) && retryable.Within > 0:
			if brief.exceeds(w.pause(retryable.Within)) {
				return last
			}
		case retryable.Err != nil || r.IsRetryable != nil && r.IsRetryable(last):
			fresh = streak{}
			if busy.exceeds(w.pause(graceLimit)) {
				if by := w.obstacles(ctx, last); slices.ContainsFunc(by, Obstacle.isPermanent) {
					return errObstructed{last, by}
				}
			}
		case r.IsParentNotFound == nil || !r.IsParentNotFound(last) || fresh.exceeds(w.pause(w.parentWait(model))):
			return last
		}
		return errNotYet{last.Error()}
	})
	var timeout errTimeout
	if errors.As(err, &timeout) {
		return fmt.Errorf("not accepted within %s: %w", timeout.limit, errObstructed{last, w.obstacles(ctx, last)})
	}
	return err
}

// parentWait returns how long to retry a call that refers to a resource that AWS does not find. That can last minutes
// if this walk created it. For any other ID a configuration error is more likely, because another provider waits until
// its resource is visible before it returns the ID.
func (w *Walk) parentWait(model tftypes.Value) time.Duration {
	if refersTo(model, &w.writtenIDs) {
		return settlingLimit
	}
	return graceLimit
}

// refersTo reports whether a value contains one of the IDs.
func refersTo(model tftypes.Value, ids *syncMap[string, bool]) (found bool) {
	_ = tftypes.Walk(model, func(_ *tftypes.AttributePath, v tftypes.Value) (bool, error) { // the function returns no error
		found = found || ids.has(text(v))
		return !found, nil
	})
	return found
}

func reasonOf(l *live) string {
	if l.Reason == "" {
		return "AWS gives no reason"
	}
	return l.Reason
}
