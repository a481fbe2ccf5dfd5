package configuration

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file proposes moved blocks without the earlier configuration, for a caller that compares the instances itself.

// maxSimilarity is above every result of similarity for addresses of a plausible depth.
const maxSimilarity = 1024

// Pair returns, by their indexes, the old and the new addresses that are each other's best and only choice. score compares two instances
// by their indexes, and is negative if they cannot be the same. Between equal scores, the names and keys in the addresses decide.
func Pair(from, to []markers.Address, score func(from, to int) int) map[int]int {
	indexes := map[*candidate]int{}
	candidates := func(all []markers.Address) (out []*candidate) {
		for n, a := range all {
			out = append(out, &candidate{at: addrs.Steps(addrs.Managed, a)})
			indexes[out[n]] = n
		}
		return out
	}
	forward := func(x, y *candidate) int {
		if n := score(indexes[x], indexes[y]); n >= 0 {
			return n*maxSimilarity + similarity(x.at, y.at)
		}
		return -1
	}
	backward := func(y, x *candidate) int { return forward(x, y) }
	destroyed, created, pairs := candidates(from), candidates(to), map[int]int{}
	for _, x := range destroyed {
		if y := nearest(x, created, forward); y != nil && nearest(y, destroyed, backward) == x {
			pairs[indexes[x]] = indexes[y]
		}
	}
	return pairs
}

// MovesFor returns as few moved blocks for the root module as it takes to move some instances of a state to their partners. destroyed is
// true for its other instances that no block declares. Both are by the addresses after the moved blocks that the configuration has.
func (e *Evaluation) MovesFor(s *tfstate.State, partners map[string]markers.Address, destroyed map[string]bool) []ProposedMove {
	p, wanted := &proposer{after: e, state: s}, []string{}
	objects, _ := e.moved(s)
	var single []ProposedMove
	for _, h := range objects {
		x, address := &candidate{at: h.steps}, h.String()
		switch to, isPaired := partners[address]; {
		case h.Mode != addrs.Managed || h.Deposed != "":
			address = "" // it may go anywhere
		case isPaired:
			x.partner, address = &candidate{at: addrs.Steps(addrs.Managed, to), partner: x}, to.String()
			p.destroyed, single = append(p.destroyed, x), append(single, ProposedMove{x.String(), address})
		case destroyed[address]:
			p.destroyed, address = append(p.destroyed, x), ""
		default:
			p.kept = append(p.kept, h)
		}
		wanted = append(wanted, address)
	}
	moves := p.moves()
	choices := [][]ProposedFile{p.assignToModules(moves, false), p.assignToModules(p.throughModules(moves), false)}
	slices.SortStableFunc(choices, func(a, b []ProposedFile) int { return countBlocks(a) - countBlocks(b) })
	for _, files := range choices {
		if len(files) == 1 && p.leadsTo(files[0].moves, wanted) {
			return files[0].Blocks
		}
	}
	return single
}

// leadsTo reports whether the CLI accepts some more moves in the root module, and takes each object of the state to a wanted address.
func (p *proposer) leadsTo(moves []*Move, wanted []string) bool {
	root := p.after.tree.Root
	declared := root.Moves
	root.Moves = slices.Concat(declared, moves)
	defer func() { root.Moves = declared }()
	objects, blocked := p.after.moved(p.state)
	return len(blocked) == 0 && !p.after.CheckMoves().HasErrors() &&
		slices.EqualFunc(objects, wanted, func(h *stateObject, address string) bool { return address == "" || h.String() == address })
}
