package interview

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
)

// This file finds the questions of a solution that can be asked without matching again, although answers have been given since.

// ready returns the questions that no answer since the solution may have changed, without the resources that those answers have taken.
// isClosed reports whether a question has been answered or skipped.
func (s *solution) ready(answers recovery.Answers, isClosed func(address string) bool) (ready []importreport.Question) {
	isCurrent := len(answers) == len(s.answers)
	round, mayChange := 0, false // of the first proposal, and whether a suggestion has been or may be taken
	for _, q := range s.agenda {
		_, isAnswered := answers[q.Address]
		isSkipped := !isAnswered && isClosed(q.Address)
		if isSkipped || q.After != "" {
			continue
		}
		if round == 0 {
			round = q.Match.Round
		}
		mayChange = mayChange || q.IsSuggestion && !(isCurrent && isAnswered)
		if isAnswered || q.Match.Round > round || !q.IsSuggestion && mayChange {
			continue
		}
		all := q.Offers
		q.Offers = slices.DeleteFunc(slices.Clone(all), func(o importreport.Offer) bool { return s.takenBy(answers, q.Type, answerFor(o)) != "" })
		isProposalTaken := q.Match.Round > 0 && len(q.Offers) > 0 && q.Offers[0].ID != all[0].ID
		if len(all) > 0 && len(q.Offers) == 0 || isProposalTaken {
			continue
		}
		ready = append(ready, q)
	}
	return ready
}

// takenBy returns the instance that an answer since the solution has given a resource of a type, or "".
func (s *solution) takenBy(answers recovery.Answers, typeName string, resource recovery.Answer) string {
	for _, q := range s.agenda {
		a, isAnswered := answers[q.Address]
		if _, isSolved := s.answers[q.Address]; !isAnswered || isSolved {
			continue
		}
		if q.Type == typeName && isSameResource(a, resource) {
			return q.Address
		}
		if len(q.Offers) == 0 || !isSameResource(a, answerFor(q.Offers[0])) {
			continue
		}
		for _, i := range q.Offers[0].Followers {
			if i.Type == typeName && isSameResource(recovery.Answer{Target: i.Match.Target, ID: i.ID}, resource) {
				return i.Address
			}
		}
	}
	return ""
}

func isSameResource(a, b recovery.Answer) bool {
	isName := func(id string) bool { return id != "" && (id == b.ID || id == b.ImportID) }
	return isName(a.ID) || isName(a.ImportID) || len(a.Identity) > 0 && maps.Equal(a.Identity, b.Identity)
}

func answerFor(o importreport.Offer) recovery.Answer {
	return recovery.Answer{Target: o.Target, ID: o.ID}
}

// isLikely reports whether yes is the expected answer to a question. Taking a resource from another owner never is, nor is
// taking one of several that are alike.
func isLikely(q importreport.Question, o importreport.Offer) bool {
	return q.IsSuggestion && o.Owner == "" && q.Twins(o) == 0
}

// expected returns the answers that there will be if the user says yes to each ready question for which that is likely.
func (s *solution) expected(answers recovery.Answers, ready []importreport.Question) recovery.Answers {
	answers = maps.Clone(answers)
	for _, q := range ready {
		at := slices.IndexFunc(q.Offers, func(o importreport.Offer) bool { return s.takenBy(answers, q.Type, answerFor(o)) == "" })
		if at >= 0 && isLikely(q, q.Offers[at]) && (at == 0 || q.Match.Round == 0) {
			answers[q.Address] = answerFor(q.Offers[at])
		}
	}
	return answers
}

// remaining counts the questions that may still be asked.
func (s *solution) remaining(answers recovery.Answers, isClosed func(address string) bool) (n int) {
	for _, q := range s.agenda {
		_, mayFollow := answers[q.After]
		if !isClosed(q.Address) && (q.After == "" || mayFollow || !isClosed(q.After)) {
			n++
		}
	}
	return n
}
