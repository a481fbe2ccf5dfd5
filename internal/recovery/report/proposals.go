package report

import (
	"cmp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file merges a second pass, which has accepted the proposals, into the result of the first.

// AddProposals completes the instances that are left out with what accepting the proposals has shown about them.
func (r *Result) AddProposals(supposed *Result) {
	later := map[string]Instance{}
	for _, i := range supposed.Instances {
		later[i.Address] = i
	}
	for n := range r.Instances {
		i := &r.Instances[n]
		first, other := cmp.Or(i.Match, &Match{}), later[i.Address]
		awaited := cmp.Or(later[first.WaitsFor].Match, &Match{})
		switch {
		case i.Outcome != problem.Missing, first.IsSettled(), other.Match == nil, other.Match.Status == match.StatusIdentified:
		case other.Match.Accepted && other.Replace && awaited.Status == match.StatusAmbiguous: // its parent is not known yet
			i.Cause, i.Reason = problem.Dependency, "It waits for the answer about "+first.WaitsFor+"."
			i.Match = &Match{Status: match.StatusUnknown, Evidence: i.Reason, WaitsFor: first.WaitsFor}
		case other.Match.Accepted:
			if i.propose(other); awaited.Status == match.StatusAmbiguous {
				i.Match.WaitsFor = first.WaitsFor // that answer is needed anyway, and may settle the proposal too
			}
		case first.Question > 0 && first.WaitsFor == "": // the user can answer it whatever becomes of the proposals
		case first.OnlyWaits() && other.Match.Question > 0: // more follows from an answer than from an accepted proposal
		default:
			i.Match = other.Match
			i.Cause, i.Reason, i.Choices, i.Steps, i.FollowsFrom = other.Cause, other.Reason, other.Choices, other.Steps, other.FollowsFrom
			if awaited.Status == match.StatusProposed && (i.Match.Status == match.StatusAmbiguous || i.Match.OnlyWaits()) {
				i.Match.WaitsFor = first.WaitsFor
			}
		}
	}
	r.renumberQuestions()
}

// propose describes an instance that is left out by what accepting a proposal has made of it.
func (i *Instance) propose(accepted Instance) {
	const choice = "Check the proposal. If it is right, add its import block and run import again."
	i.Match = new(*accepted.Match)
	i.Match.Accepted, i.ID, i.Changes, i.Replace = false, accepted.ID, accepted.Changes, accepted.Replace
	i.UnredactedID = accepted.UnredactedID
	i.Values, i.Detaches, i.MembersNotCompared = accepted.Values, accepted.Detaches, accepted.MembersNotCompared
	i.Outcome, i.Cause, i.Reason, i.FollowsFrom = problem.Missing, problem.Proposed, i.Match.Evidence, ""
	i.Effect, i.Consequence = "", "Until the proposal is accepted, the next apply creates it a second time."
	i.Choices, i.Steps = []string{choice}, []advice.Step{advice.Do(choice)}
	if i.Match.Decision != i.Address {
		i.FollowsFrom = i.Match.Decision
	}
}

// renumberQuestions gives the questions of both passes the numbers from 1 on.
func (r *Result) renumberQuestions() {
	var questions []*Match
	for _, i := range r.Instances {
		if i.Match != nil && i.Match.Question > 0 {
			questions = append(questions, i.Match)
		}
	}
	slices.SortStableFunc(questions, InQuestionOrder)
	for n, m := range questions {
		m.Question = n + 1
	}
}

// InQuestionOrder sorts the matches of ambiguous instances. Those that wait for another answer come last.
func InQuestionOrder(a, b *Match) int {
	lateness := func(m *Match) int {
		switch {
		case m.WaitsFor != "":
			return 2
		case m.Question == 0:
			return 1
		}
		return 0
	}
	return cmp.Or(lateness(a)-lateness(b), a.Question-b.Question, b.Settles-a.Settles)
}
