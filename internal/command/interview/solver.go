package interview

import (
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file matches in the background, so that the next questions are ready when the user has read the present one.

// solution is the result for some answers, with its questions.
type solution struct {
	answers recovery.Answers
	result  *report.Result
	agenda  []importreport.Question
	// places has the file and line of each question's block.
	places map[string]string
}

func newSolution(o Options, answers recovery.Answers, result *report.Result) *solution {
	s := &solution{answers: answers, result: result, agenda: importreport.New(result, true).Agenda(), places: map[string]string{}}
	if o.Locate != nil {
		for _, q := range s.agenda {
			s.places[q.Address] = o.Locate(q.Address)
		}
	}
	return s
}

// attempt is one call of Solve. Its solution or its error is set when done is closed.
type attempt struct {
	answers  recovery.Answers
	cancel   context.CancelFunc
	done     chan struct{}
	solution *solution
	err      error
}

// solver runs one attempt at a time.
type solver struct {
	options Options
	last    *attempt
}

// start returns the attempt for some answers. It cancels an attempt for other answers, and begins when that one has ended.
func (s *solver) start(ctx context.Context, answers recovery.Answers) *attempt {
	previous := s.last
	if previous != nil && isEqual(previous.answers, answers) && !previous.hasFailed() {
		return previous
	}
	ctx, cancel := context.WithCancel(ctx)
	a := &attempt{answers: answers, cancel: cancel, done: make(chan struct{})}
	s.last = a
	if previous != nil {
		previous.cancel()
	}
	go func() {
		defer close(a.done)
		if previous != nil {
			<-previous.done
		}
		if a.err = ctx.Err(); a.err != nil {
			return
		}
		var result *report.Result
		if result, a.err = s.options.Solve(ctx, maps.Clone(answers)); a.err == nil {
			a.solution = newSolution(s.options, answers, result)
		}
	}()
	return a
}

// hasFailed is true for an attempt that is worth repeating, because it may have failed long before its result was needed.
func (a *attempt) hasFailed() bool {
	select {
	case <-a.done:
		return a.err != nil
	default:
		return false
	}
}

// includes reports whether all has each answer of part.
func includes(all, part recovery.Answers) bool {
	for address, a := range part {
		b, ok := all[address]
		if !ok || a.ID != b.ID || a.IsNew != b.IsNew || a.ImportID != b.ImportID || !maps.Equal(a.Identity, b.Identity) {
			return false
		}
	}
	return true
}

func isEqual(a, b recovery.Answers) bool { return len(a) == len(b) && includes(a, b) }
