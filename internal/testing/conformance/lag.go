package conformance

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// Lag stands between a provider and its account, and serves the previous response after each write. The first read of a
// resource after a write is stale, the second is current, and then two of every three are stale, as if they reached
// different servers. A write that has been shown once is visible everywhere when the command ends. One that has not stays
// stale into the next command.
//
// T is a resource, whose zero value means that it does not exist. A nil Lag serves current values.
type Lag[T any] struct {
	mu      sync.Mutex
	pending map[string]*version[T]
}

type version[T any] struct {
	previous T
	reads    int
}

// currentRead is the first read that shows a write, and readCycle the distance to the next that does.
const currentRead, readCycle = 2, 3

// Wrote records what a resource was before a write. The caller must not modify previous afterwards.
func (l *Lag[T]) Wrote(resource string, previous T) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.pending == nil {
		l.pending = map[string]*version[T]{}
	}
	l.pending[resource] = &version[T]{previous: previous}
}

// Read returns what a read of one resource shows.
func (l *Lag[T]) Read(resource string, current T) T {
	return l.serve(resource, current, func(v *version[T]) bool {
		v.reads++
		return v.reads%readCycle != currentRead
	})
}

// Listed returns what a listing shows of a resource: no write of this command, and none that no read has shown.
func (l *Lag[T]) Listed(resource string, current T) T {
	return l.serve(resource, current, func(*version[T]) bool { return true })
}

func (l *Lag[T]) serve(resource string, current T, isStale func(*version[T]) bool) T {
	if l == nil {
		return current
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if v := l.pending[resource]; v != nil && isStale(v) {
		return v.previous
	}
	return current
}

// EndCommand makes the writes that a read has shown visible everywhere. Time passes, so that later bindings are newer.
func (l *Lag[T]) EndCommand() {
	if l == nil {
		return
	}
	time.Sleep(time.Second)
	l.mu.Lock()
	defer l.mu.Unlock()
	for resource, v := range l.pending {
		if v.reads >= currentRead {
			delete(l.pending, resource)
		}
	}
}

// RunStale is Run for drivers that put a Lag before their account. Waiting takes no real time.
func RunStale(t *testing.T, newDriver func(*testing.T) Driver) {
	run(t, providerRules, func(t *testing.T) *directory { return newDirectory(t, newDriver(t)) }, synctest.Test)
}
