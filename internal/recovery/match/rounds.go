package match

import (
	"cmp"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// A run tries its proposals out, to show the user what follows from each. Round 0 has the matches that rest on none. Each later round
// starts by accepting some proposals, and whatever the rules then find rests on the nearest of those.

// carefulRounds is the number of rounds that accept one proposal from each group of related blocks, so that the others may
// follow from it. Each round costs several plans, so the later ones accept all proposals at once.
const carefulRounds = 4

// acceptProposals starts the next round, if the policy wants that.
func acceptProposals(s *solver) {
	if !s.policy.AcceptsProposals || len(s.proposals) == 0 {
		return
	}
	s.result.Round++
	for _, n := range s.nextProposals() {
		n.Proposal = n.Verdict
		s.take(n, s.proposals[n], ByProposal, n.Proposal.Reason)
		n.Match.Rules = slices.Concat(n.Proposal.Rules, n.Match.Rules)
	}
}

// nextProposals returns, for each group of related blocks, the proposals of the block that most others depend on.
func (s *solver) nextProposals() (next []*node) {
	all := s.where(func(n *node) bool { return s.isOpen(n) && s.proposals[n].resource != nil })
	if s.result.Round > carefulRounds {
		return all
	}
	neighbors := s.neighbors(func(n *node) bool { return !n.hasResource() && !n.IsSolved })
	weight := func(n *node) int { return len(neighbors[n.Block]) + len(n.Values)*len(neighbors) }
	slices.SortStableFunc(all, func(a, b *node) int { return weight(b) - weight(a) })
	leaders, solving := map[string]string{}, map[string]bool{}
	for _, n := range all {
		if leaders[n.Block] == "" {
			spread(leaders, []string{n.Block}, neighbors, nil)
		}
		if leaders[n.Block] == n.Block && (len(n.Values) == 0 || !solving[n.Values[0]]) {
			next = append(next, n)
			for _, value := range n.Values {
				solving[value] = true
			}
		}
	}
	return next
}

// neighbors returns the blocks that each block uses or is used by, among the blocks with an instance that passes a test.
func (s *solver) neighbors(passes func(*node) bool) map[string][]string {
	blocks, out := map[string]*node{}, map[string][]string{}
	for _, n := range s.where(passes) {
		blocks[n.Block] = n
	}
	for _, block := range slices.Sorted(maps.Keys(blocks)) {
		for _, source := range blocks[block].SourceBlocks() {
			if blocks[source] != nil {
				out[block], out[source] = append(out[block], source), append(out[source], block)
			}
		}
	}
	return out
}

// SourceBlocks returns the blocks whose values the arguments of an instance use, in the order of the arguments.
func (i *Instance) SourceBlocks() (out []string) {
	for _, argument := range slices.Sorted(maps.Keys(i.Sources)) {
		out = append(out, i.Sources[argument]...)
	}
	return tfvalue.Distinct(out)
}

// endRound settles the instances that this round has found, and assigns each to the nearest of the round's proposals.
func endRound(s *solver) {
	isNew := func(n *node) bool { return n != nil && !n.IsSettled && (n.Match != nil || n.IsSolved) }
	found := s.where(isNew)
	var roots []string
	linked, follows := map[string][]string{}, map[string]string{}
	for _, n := range found {
		if n.Match != nil && n.Match.Method == ByProposal {
			roots = append(roots, n.Address)
		}
		for _, source := range s.graph.Trace.from[n.Address] {
			linked[n.Address], linked[source] = append(linked[n.Address], source), append(linked[source], n.Address)
		}
	}
	spread(follows, roots, linked, func(address string) bool { return isNew(s.byAddress[address]) })

	// A random value and a data source leave no trace, so the static references place the rest.
	byBlock, blocks := map[string]string{}, []string(nil)
	for _, n := range found {
		if root := follows[n.Address]; root != "" && byBlock[n.Block] == "" {
			byBlock[n.Block], blocks = root, append(blocks, n.Block)
		}
	}
	spread(byBlock, blocks, s.neighbors(isNew), nil)
	for _, n := range found {
		if n.IsSettled, n.Round, n.isChanged = true, s.result.Round, true; len(roots) > 0 {
			n.Follows = cmp.Or(follows[n.Address], byBlock[n.Block], roots[0])
		}
	}
}

// spread labels each node that roots reach with the nearest root. Only the nodes that enters allows are passed.
func spread(labels map[string]string, roots []string, neighbors map[string][]string, enters func(string) bool) {
	queue := slices.Clone(roots)
	for _, root := range roots {
		if labels[root] == "" {
			labels[root] = root
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, next := range neighbors[queue[0]] {
			if labels[next] == "" && (enters == nil || enters(next)) {
				labels[next], queue = labels[queue[0]], append(queue, next)
			}
		}
	}
}
