package recovery

import (
	"context"
	"errors"
)

// This file revises the prior state of an import, as package graph describes. After a revision the match starts again, with its facts.

// revisePrior applies what the last plan shows about the prior state, and reports whether that has changed it.
func (r *run) revisePrior(ctx context.Context) (isRevised bool, err error) {
	if !r.mayRevise() {
		return false, nil
	}
	if r.pairExactly() {
		return true, nil
	}
	return r.dropGone(ctx)
}

// mayRevise is false while the run follows proposals that the user has not accepted, because its result is complete by then.
func (r *run) mayRevise() bool {
	return r.Matching != nil && r.Matching.AcceptProposals == r.fetcher.Policy.AcceptsProposals && len(r.graph.Prior.Objects) > 0
}

var errPriorRejected = errors.New("the stored state is not this configuration's")

// checkPrior lets the caller judge the prior state by the blocks that were renamed.
func (r *run) checkPrior() error {
	if r.Matching == nil || r.Matching.KeepsPrior == nil {
		return nil
	}
	isExact := map[string]bool{}
	for _, rename := range r.graph.Renamed {
		isExact[rename.From.String()] = rename.IsExact
	}
	if !r.Matching.KeepsPrior(isExact) {
		return errPriorRejected
	}
	return nil
}
