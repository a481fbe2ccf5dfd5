// Package pace spaces calls to fit a rate limit that is not known, and that others may share.
package pace

import (
	"context"
	"math"
	"time"

	"golang.org/x/sync/semaphore"
	"sync"
)

const (
	// slowdown is the part of its rate that a Pacer keeps after a throttled call.
	slowdown = 0.85
	// slowest is the lowest rate, in calls a second.
	slowest = 1.0
	// probe sets how fast the rate rises again. It is back within half of this time, has more than doubled after
	// all of it, and then grows so fast that a passing throttle costs little.
	probe = 4 * time.Second
	// forgetAfter ends the pacing of an API that has not throttled for this long.
	forgetAfter = 4 * probe
	// window is the time over which accepted calls are counted.
	window = time.Second
)

// Pacer paces the calls to one API. It delays nothing until a call is throttled. From then on it stays close to the rate
// that the API has accepted, and keeps trying a higher one. It is safe for concurrent use.
type Pacer struct {
	// turn serves the callers in order.
	turn *semaphore.Weighted
	// ceiling is the highest rate, in calls a second.
	ceiling float64

	mu sync.Mutex
	// base is the rate that was set at slowed.
	base   float64
	slowed time.Time
	// last is when the latest call was due, and accepted has the ends of the recent calls that were not throttled.
	last     time.Time
	accepted []time.Time
}

// New returns a Pacer that knows nothing about its API.
func New() *Pacer { return NewBelow(math.Inf(1)) }

// NewBelow returns a Pacer for an API whose limit is known. It never exceeds a number of calls a second, even before a call is
// throttled.
func NewBelow(ceiling float64) *Pacer {
	return &Pacer{turn: semaphore.NewWeighted(1), ceiling: ceiling}
}

// Do waits until a call is due, and makes it. call reports whether it was throttled. The only error is that of ctx, and
// means that the call was not made.
func (p *Pacer) Do(ctx context.Context, call func() (throttled bool)) error {
	if err := p.wait(ctx); err != nil {
		return err
	}
	started := time.Now()
	throttled := call()
	p.record(started, throttled)
	return nil
}

func (p *Pacer) wait(ctx context.Context) error {
	if err := p.turn.Acquire(ctx, 1); err != nil {
		return err
	}
	defer p.turn.Release(1)
	for delay := p.take(); delay > 0; delay = p.take() { // the rate can change during the wait
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// take returns the time until the next call is due. If that is now, it counts the call.
func (p *Pacer) take() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	interval := time.Duration(float64(time.Second) / p.rate(now))
	due := p.last.Add(interval)
	if interval > 0 && due.After(now) {
		return due.Sub(now)
	}
	if p.last = due; interval == 0 || now.Sub(due) > interval { // a late timer does not lower the rate, but a pause earns no burst
		p.last = now
	}
	return 0
}

func (p *Pacer) rate(now time.Time) float64 {
	since := now.Sub(p.slowed)
	if p.slowed.IsZero() || since > forgetAfter {
		return p.ceiling
	}
	x := since.Seconds() / probe.Seconds()
	return min(p.ceiling, p.base*math.Exp(x*x))
}

func (p *Pacer) record(started time.Time, throttled bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	for len(p.accepted) > 0 && now.Sub(p.accepted[0]) > window {
		p.accepted = p.accepted[1:]
	}
	switch {
	case !throttled:
		p.accepted = append(p.accepted, now)
	case !started.Before(p.slowed): // a call that was already under way says nothing about the new rate
		observed := float64(len(p.accepted)+1) / window.Seconds()
		p.base, p.slowed, p.last = max(slowest, slowdown*min(p.rate(now), observed)), now, now
	}
}
