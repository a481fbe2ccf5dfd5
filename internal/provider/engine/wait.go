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

// This file holds everything that waits. Pauses start at a second and grow to ten.

const (
	firstPause = time.Second
	lastPause  = 10 * time.Second

	// settlingLimit is how long AWS may take to know everywhere of what was made a moment ago: some calls deny it while others
	// show it.
	settlingLimit = 2 * time.Minute
	// graceLimit is how long a refusal is borne that will hardly pass.
	graceLimit = 5 * time.Second
)

// allowance is how long an operation may wait, and until when.
type allowance struct {
	limit time.Duration
	end   time.Time
}

type allowanceKey struct{}

// within bounds what is waited for under ctx, all steps together; of two bounds the nearer one holds. It is no deadline of ctx,
// which would cut off a create call that is under way and lose its answer.
func within(ctx context.Context, limit time.Duration) context.Context {
	a := allowance{limit, time.Now().Add(limit)}
	if outer, ok := ctx.Value(allowanceKey{}).(allowance); ok && outer.end.Before(a.end) {
		return ctx
	}
	return context.WithValue(ctx, allowanceKey{}, a)
}

// errNotYet says that a condition does not hold yet, with what was seen last.
type errNotYet struct{ seen string }

func (e errNotYet) Error() string { return e.seen }

// errTimeout says that a condition did not come to hold in time.
type errTimeout struct {
	limit time.Duration
	last  error
}

func (e errTimeout) Error() string { return fmt.Sprintf("not done after %s: %s", e.limit, e.last) }
func (e errTimeout) Unwrap() error { return e.last }

// until calls check, once at least, until it returns nil or an error other than errNotYet, or the time of ctx is up.
func (w *Walk) until(ctx context.Context, check func() error) error {
	allowed, ok := ctx.Value(allowanceKey{}).(allowance)
	if !ok {
		allowed = allowance{defaultTimeout, time.Now().Add(defaultTimeout)}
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

// Passing is an error of Create, an Update or Delete that passes, whatever Busy says of it. The call is made again until the operation's
// time-out or, where the same words may also mean what lasts, for as long as Within.
type Passing struct {
	Err    error
	Within time.Duration
}

// Error implements error.
func (p Passing) Error() string { return p.Err.Error() }

// Unwrap returns what AWS said.
func (p Passing) Unwrap() error { return p.Err }

// isNotYet tells whether a condition may still come to hold; one whose own time is up does not.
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

// untilReady reads an object until it serves, and returns it complete. missing says that it may not show yet, because
// this walk has just made it.
func (r *managed) untilReady(ctx context.Context, s *awsclient.Session, key Key, missing bool) (*live, error) {
	var found *live
	err := r.walk.until(ctx, func() error {
		if err := r.propagated(ctx, s, key); err != nil {
			return err
		}
		l, err := r.get(ctx, s, key)
		switch {
		case isGone(err) && missing:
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

// untilGone reads an object until it no longer shows.
func (r *managed) untilGone(ctx context.Context, s *awsclient.Session, key Key) error {
	return r.walk.until(ctx, func() error {
		if err := r.propagated(ctx, s, key); err != nil {
			return err
		}
		l, err := r.kind.get(ctx, s, key) // r.get would hide it at once
		switch {
		case isGone(err):
			return nil
		case err != nil:
			return err
		case l.State == Gone || foreign(l, s):
			return nil // the guard has just read it as ours, so that another account has its name now
		case l.State == Failed:
			return fmt.Errorf("AWS reports that the deletion failed: %s", reasonOf(l))
		}
		return errNotYet{"it still exists"}
	})
}

// row counts from the first of the same answers in a row.
type row struct{ since time.Time }

// exceeds adds an answer to the row, and tells whether they have come for longer than limit.
func (r *row) exceeds(limit time.Duration) bool {
	if r.since.IsZero() {
		r.since = time.Now()
	}
	return time.Since(r.since) > limit
}

// untilAccepted makes a call again while the type says that its error is a passing one, and nothing shows that it is not. That
// the object is gone never passes. own is what the call is made of.
func (r *managed) untilAccepted(ctx context.Context, own tftypes.Value, call func() error) error {
	var last error
	var busy, brief, fresh row
	w := r.walk
	err := w.until(ctx, func() error {
		last = call()
		var passing Passing
		switch {
		case last == nil || isGone(last):
			return last
		case errors.As(last, &passing) && passing.Within > 0:
			if brief.exceeds(w.pause(passing.Within)) {
				return last
			}
		case passing.Err != nil || r.Busy != nil && r.Busy(last):
			fresh = row{}
			if busy.exceeds(w.pause(graceLimit)) {
				if by := w.obstacles(ctx, last); slices.ContainsFunc(by, Obstacle.stays) {
					return errObstructed{last, by}
				}
			}
		case r.TooFresh == nil || !r.TooFresh(last) || fresh.exceeds(w.pause(w.patience(own))):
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

// patience is how long AWS may deny what a call names. What this walk has made it may deny for minutes. Of any other id an
// error of the configuration is likelier: if another provider has made the object in the same apply, it has waited until AWS
// showed it before it handed on the id.
func (w *Walk) patience(own tftypes.Value) time.Duration {
	if refersTo(own, &w.writtenIDs) {
		return settlingLimit
	}
	return graceLimit
}

// refersTo reports whether a value contains one of the IDs.
func refersTo(own tftypes.Value, ids *register[string, bool]) (found bool) {
	_ = tftypes.Walk(own, func(_ *tftypes.AttributePath, v tftypes.Value) (bool, error) { // the function returns no error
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
