package match

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file orders the questions to the user. An answer spreads along the references, so of related instances only the one that
// settles most is asked about first.

// needsAnswer reports whether the user can choose a resource for an instance.
func (n *node) needsAnswer() bool {
	if n.hasResource() || !n.canBeLookedUp() || n.Problem == nil {
		return false
	}
	v := n.CurrentVerdict(n.Config)
	if v == nil {
		return n.Rejected != nil && n.finalStatus() == StatusAmbiguous
	}
	return (v.Status == StatusAmbiguous || v.Status == StatusProposed) &&
		slices.ContainsFunc(v.AllCandidates(), func(c Candidate) bool { return c.Owner == "" || c.Holder != nil })
}

// best returns the first candidate of an instance that needs an answer.
func (n *node) best() Candidate {
	if v := n.CurrentVerdict(n.Config); v != nil {
		return v.AllCandidates()[0]
	}
	return *n.Rejected
}

// followers returns the instances without a resource that an answer for one may settle directly: those that refer to it, and
// those that it refers to if it holds them, or if their best candidates have no conflicts.
func (s *solver) followers(n *node) (out []*node) {
	for _, e := range s.ranking.to[n] {
		if !e.from.hasResource() && e.from.finalStatus() != StatusAbsent {
			out = append(out, e.from)
		}
	}
	for _, e := range s.ranking.from[n] {
		if e.to.needsAnswer() && !e.isVague && (!e.to.best().Conflicts || n.hasRole(e.argument, awstypes.RoleHolds)) {
			out = append(out, e.to)
		}
	}
	return out
}

// reach visits an instance's followers and theirs, nearest first, as far as enters allows.
func (s *solver) reach(start *node, enters func(*node) bool) (count int) {
	seen := map[*node]bool{start: true}
	for queue := []*node{start}; len(queue) > 0; queue = queue[1:] {
		for _, next := range s.followers(queue[0]) {
			if !seen[next] && enters(next) {
				seen[next], queue = true, append(queue, next)
			}
		}
	}
	return len(seen) - 1
}

// orderQuestions sets the turn of each instance without a resource.
func orderQuestions(s *solver) {
	for _, n := range s.where(func(n *node) bool { return n.Turn != Turn{} }) {
		n.Turn, n.isChanged = Turn{}, true
	}
	asked, weight := s.where((*node).needsAnswer), map[*node]int{}
	for _, n := range asked {
		if s.awaitedContainer(n) == nil { // its container reaches all that it does
			weight[n] = 1 + s.reach(n, func(*node) bool { return true })
		}
	}
	isProposal := func(n *node) bool { return n.finalStatus() == StatusProposed }
	slices.SortStableFunc(asked, func(a, b *node) int {
		if weight[a] == weight[b] && isProposal(a) != isProposal(b) {
			return map[bool]int{true: -1, false: 1}[isProposal(a)]
		}
		return weight[b] - weight[a]
	})
	isFirst, wanted := map[*node]bool{}, map[[2]string]*node{}
	for _, n := range asked {
		if n.Turn.WaitsFor != "" {
			continue
		}
		// Of instances with the same best candidate, the answer for one takes that resource from the others. Of those whose
		// best candidates have the same holder, it releases the resources of the others.
		first, key := n, [2]string{n.Type, n.best().ID()}
		if h := n.best().Holder; h != nil && (!h.IsOfParent || wanted[[2]string{"", h.ID}] != nil) {
			key = [2]string{"", h.ID}
		}
		if rival := wanted[key]; rival != nil {
			first, n.Turn.WaitsFor = rival, rival.Address
			first.Turn.Settles++
		} else {
			wanted[key], isFirst[n] = n, true
		}
		first.Turn.Settles += s.reach(n, func(other *node) bool {
			if isFirst[other] || other.Turn.WaitsFor != "" || isProposal(other) && isProposal(first) {
				return false
			}
			other.Turn.WaitsFor, other.isChanged = first.Address, true
			return true
		})
		n.isChanged = true
	}
	number := 0
	for _, waits := range []bool{false, true} {
		for _, n := range asked {
			if !isProposal(n) && waits == (n.Turn.WaitsFor != "") {
				number++
				n.Turn.Number, n.isChanged = number, true
			}
		}
	}
	s.explainWaiting()
}

// explainWaiting replaces "unknown arguments" with the question that those depend on.
func (s *solver) explainWaiting() {
	for _, n := range s.where(func(n *node) bool { return n.Turn.WaitsFor != "" && n.finalStatus() == StatusUnknown }) {
		p := n.Problem
		if v := n.CurrentVerdict(n.Config); v != nil {
			p = v.Problem
		}
		if !p.Has(problem.Dependency) { // an answer does not remove its cause
			s.byAddress[n.Turn.WaitsFor].Turn.Settles--
			n.Turn.WaitsFor = ""
			continue
		}
		n.Ranking = waiting(n, "It waits for the answer about "+n.Turn.WaitsFor+".")
		n.Ranking.Rules = s.rulesFor(n)
	}
}
