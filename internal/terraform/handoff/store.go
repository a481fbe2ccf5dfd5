package handoff

import (
	"maps"
	"sync"
)

// protocol is part of the socket's name, so that releases with different messages use different holders.
const protocol = "1"

type operation int

const (
	opPing operation = iota
	opFetch
	opNote
	opOnce
	opClaim
	opPublish
)

// request is a message from a Memory to its store.
type request struct {
	Op                  operation
	Process, Key, Value string
	// From is the Next of the previous fetch.
	From int
}

type response struct {
	Notes map[string]string
	Next  int
	// First is set for the caller that wins an opOnce or opClaim.
	First bool
	// Found is set if the value of an opClaim has been published.
	Found bool
	Value string
}

type noteID struct{ process, key string }

// store contains the data of one command.
type store struct {
	mu sync.Mutex
	// log lists the notes in the order of their arrival. Only a process's last value for a key is kept.
	log   []noteID
	notes map[noteID]string
	once  map[string]bool
	// claims names the process that computes each shared value.
	claims, shared map[string]string
}

func newStore() *store {
	return &store{notes: map[noteID]string{}, once: map[string]bool{}, claims: map[string]string{}, shared: map[string]string{}}
}

func (s *store) handle(q request) (r response) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch q.Op {
	case opFetch:
		r.Notes, r.Next = map[string]string{}, len(s.log)
		for _, id := range s.log[q.From:] {
			if id.process != q.Process {
				r.Notes[id.key] = s.notes[id]
			}
		}
	case opNote:
		id := noteID{q.Process, q.Key}
		s.log, s.notes[id] = append(s.log, id), q.Value
	case opOnce:
		r.First, s.once[q.Key] = !s.once[q.Key], true
	case opClaim:
		if r.Value, r.Found = s.shared[q.Key]; !r.Found && s.claims[q.Key] == "" {
			r.First, s.claims[q.Key] = true, q.Process
		}
	case opPublish:
		s.shared[q.Key] = q.Value
	}
	return r
}

// release drops the claims of a process that has ended.
func (s *store) release(process string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.claims, func(_, owner string) bool { return owner == process })
}
