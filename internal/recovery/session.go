package recovery

import (
	"context"
	"errors"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Answer is what the user has said about an instance: that it has a resource, or that it is new.
type Answer struct {
	// Target names the resource. ID does too, also for a type that cannot be imported.
	source.Target
	ID    string `json:"id,omitempty"`
	IsNew bool   `json:"new,omitempty"`
}

// Answers are by instance address.
type Answers map[string]Answer

func (all Answers) about(address string) *graph.Answer {
	switch a := all[address]; {
	case a.IsNew:
		return &graph.Answer{}
	case a.ID == "" && a.IsZero():
		return nil
	default:
		return &graph.Answer{ImportID: a.ImportID, ID: a.ID, Identity: a.Identity}
	}
}

// Session matches one configuration several times, with other answers or after an edit. It lists and reads each thing once.
type Session struct {
	run     *run
	options Options
	// lifetime is the context of all calls to AWS and the CLI.
	lifetime context.Context
}

// InSession does some work while the providers run. The context of that work also ends when the terminal is closed. When InSession
// returns, it has stopped its processes and removed its files.
func InSession(ctx context.Context, o Options, work func(context.Context, *Session) error) error {
	r, err := newStateRun(o)
	if err != nil {
		return err
	}
	r.fetcher.KeepsReads = true
	var failure error // of the work, which may be a diagnostic that has to stay one
	err = r.inScratch(ctx, func(ctx context.Context) error {
		failure = work(ctx, &Session{run: r, options: r.Options, lifetime: ctx})
		return nil
	})
	if err != nil {
		return err
	}
	return failure
}

// Solve reads the configuration again, and matches it from the start. So a result does not depend on the order of the answers, nor
// on answers that were taken back. If ctx ends, Solve returns before its next plan, and the session stays usable. Calls must not overlap.
func (s *Session) Solve(ctx context.Context, answers Answers) (*report.Result, error) {
	r := s.run
	tree, prior, err := s.options.load()
	if err != nil {
		return nil, err
	}
	r.begin(s.options, tree, prior)
	r.ledger.answers, r.isAbandoned = maps.Clone(answers), func() bool { return ctx.Err() != nil }
	if err := r.planner.StartOver(r.plannerOptions()); err != nil {
		return nil, err
	}
	result, err := r.rebuild(s.lifetime)
	switch {
	case err == nil:
		return result, nil
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	}
	return nil, errors.New(r.newReport().Redact(err.Error()))
}

// Tree returns the configuration as the last call of Solve has read it.
func (s *Session) Tree() *configuration.Tree { return s.run.graph.Tree }
