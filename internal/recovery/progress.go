package recovery

import (
	"slices"
	"sync"
	"time"
)

// slowListing is how long a listing runs before it is shown in the place of its step.
const slowListing = 5 * time.Second

// stepProgress reports a step whose instances are worked on in parallel or, while there is one, its oldest slow listing.
type stepProgress struct {
	report func(Progress)

	mu       sync.Mutex
	step     Progress
	listings []*Progress
}

// change makes a change, and reports the result.
func (s *stepProgress) change(do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if do(); len(s.listings) > 0 {
		s.report(*s.listings[0])
	} else {
		s.report(s.step)
	}
}

// advance counts an instance.
func (s *stepProgress) advance() { s.change(func() { s.step.Done++ }) }

// watch is a bounded.Watcher.
func (s *stepProgress) watch(subject, unit string) (advance, end func()) {
	p, shown := &Progress{Step: "Listing " + subject}, make(chan struct{})
	if unit != "" {
		p.Step, p.Total = p.Step+" ("+unit+")", -1
	}
	timer := time.AfterFunc(slowListing, func() {
		defer close(shown)
		s.change(func() { s.listings = append(s.listings, p) })
	})
	return func() { s.change(func() { p.Done++ }) }, func() {
		if !timer.Stop() {
			<-shown
			s.change(func() { s.listings = slices.DeleteFunc(s.listings, func(other *Progress) bool { return other == p }) })
		}
	}
}
