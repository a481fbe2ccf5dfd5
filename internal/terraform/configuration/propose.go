package configuration

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Proposal is the moved blocks that turn a refactoring into moves.
type Proposal struct {
	// Files are the proposed blocks by module directory, the root module first.
	Files []ProposedFile `json:"files"`
	// Unmatched is what the plan still adds and destroys, with the reason why no move was proposed.
	Unmatched []UnmatchedChange `json:"left"`
	// Before counts the plan without the blocks, and After the plan with them.
	Before Counts `json:"before"`
	After  Counts `json:"after"`
	// Plan is the plan with the blocks.
	Plan *Plan `json:"-"`
}

// UnmatchedChange is a create or destroy that no proposed block turns into a move.
type UnmatchedChange struct {
	Change
	Reason string `json:"reason"`
}

// candidate is a resource instance that the plan destroys or creates, and that may be one end of a move.
type candidate struct {
	// at is its address after the moved blocks that the configuration already has.
	at []addrs.Step
	// origin is its address in the configuration that declares it.
	origin string
	// signature is its configuration, or nil if that is not known.
	signature map[string]string
	partner   *candidate
}

func (x *candidate) String() string { return addrs.Format(x.at) }

func (x *candidate) signatureKey() string {
	out := x.resourceType()
	for _, name := range sorted(x.signature) {
		out += "\n" + name + " = " + x.signature[name]
	}
	return out
}

func (x *candidate) resourceType() string {
	_, a := addrs.FromSteps(x.at)
	return a.Type
}

// proposer matches destroyed instances with created ones.
type proposer struct {
	before, after      *Evaluation
	state              *tfstate.State
	destroyed, created []*candidate
	// oldNames and newNames give the same name to an instance's address before and after. Unmatched instances are in
	// neither.
	oldNames, newNames map[string]string
	// kept are the instances that stay, and so need no partner.
	kept []*stateObject
}

// Propose compares the configurations before and after a refactoring, given a state. It matches two instances only if
// their types and arguments are equal, and the match is unambiguous.
func Propose(before, after *Evaluation, s *tfstate.State) (*Proposal, hcl.Diagnostics) {
	base, diags := after.Plan(s)
	if diags.HasErrors() {
		return nil, diags
	}
	p := &proposer{before: before, after: after, state: s, oldNames: map[string]string{}, newNames: map[string]string{}}
	p.collectCandidates(base)
	for p.match(false) || p.match(true) {
		continue
	}
	p.computeSignatures(true)
	for _, x := range p.destroyed { // a relaxed match must still be valid now that more references are resolved
		if y := x.partner; y != nil && x.signatureKey() != y.signatureKey() {
			x.partner, y.partner = nil, nil
		}
	}
	best := &Proposal{Files: []ProposedFile{}, Unmatched: []UnmatchedChange{}}
	plan := base
	moves := p.moves()
	candidates := [][]ProposedFile{p.assignToModules(moves, true), p.assignToModules(moves, false)}
	if shorter := p.assignToModules(p.throughModules(moves), true); countBlocks(shorter) < countBlocks(candidates[0]) {
		candidates = slices.Insert(candidates, 0, shorter)
	}
	for _, files := range candidates {
		if next, ok := p.try(files); ok && next.remaining() < plan.remaining() {
			best.Files, plan = files, next
		}
	}
	best.Before, best.After, best.Plan = base.Counts, plan.Counts, plan
	for _, c := range plan.Changes {
		if c.Deposed == "" && (c.Action == Create || c.Action == Destroy) {
			best.Unmatched = append(best.Unmatched, UnmatchedChange{c, p.reason(c)})
		}
	}
	return best, diags
}

// remaining returns the number of instances that are still added or destroyed.
func (p *Plan) remaining() int { return p.Counts.Add + p.Counts.Destroy }

// StateOf returns the state that an apply of the configuration would leave.
func (e *Evaluation) StateOf() *tfstate.State {
	s := &tfstate.State{}
	for _, r := range e.List().Instances {
		if r.Mode != addrs.Ephemeral {
			s.Objects = append(s.Objects, tfstate.Object{Mode: r.Mode, Address: r.Address, SkipDestroy: r.Resource.SkipDestroy})
		}
	}
	return s
}

// collectCandidates collects what is destroyed and created, and names what stays.
func (p *proposer) collectCandidates(base *Plan) {
	isDestroyed := map[string]bool{}
	for _, c := range base.Changes {
		x := &candidate{at: addrs.Steps(addrs.Managed, c.at), origin: c.Address}
		switch {
		case c.Deposed != "":
		case c.Action == Destroy:
			x.origin = cmp.Or(c.Previous, c.Address)
			p.destroyed, isDestroyed[c.Address] = append(p.destroyed, x), true
		case c.Action == Create:
			p.created = append(p.created, x)
		}
	}
	objects, _ := p.after.moved(p.state)
	for _, h := range objects {
		if address := h.String(); !isDestroyed[address] {
			p.kept = append(p.kept, h)
			p.oldNames[addrs.Format(h.origin)], p.newNames[address] = address, address
		}
	}
}

// match pairs candidates with equal signatures, if each is the other's only or clearly nearest choice, and reports whether
// it has paired any. With relaxed, references to unmatched resources count as equal.
func (p *proposer) match(relaxed bool) bool {
	p.computeSignatures(relaxed)
	modules := map[[2]string]bool{} // pairs of modules between which instances have moved
	modulePair := func(x, y *candidate) [2]string {
		return [2]string{addrs.Format(x.at[:len(x.at)-1]), addrs.Format(y.at[:len(y.at)-1])}
	}
	near := func(x, y *candidate) int {
		if modules[modulePair(x, y)] || modules[modulePair(y, x)] {
			return similarity(x.at, y.at) + 32
		}
		return similarity(x.at, y.at)
	}
	bySignature := func(side []*candidate) map[string][]*candidate {
		out := map[string][]*candidate{}
		for _, x := range side {
			if x.partner != nil {
				modules[modulePair(x, x.partner)] = true
			} else if x.signature != nil {
				out[x.signatureKey()] = append(out[x.signatureKey()], x)
			}
		}
		return out
	}
	found, destroyed, created := false, bySignature(p.destroyed), bySignature(p.created)
	for _, key := range sorted(destroyed) {
		for _, x := range destroyed[key] {
			y := nearest(x, created[key], near)
			if y == nil || nearest(y, destroyed[key], near) != x {
				continue
			}
			x.partner, y.partner, found = y, x, true
			p.oldNames[x.origin], p.newNames[y.origin] = y.String(), y.String()
		}
	}
	return found
}

// nearest returns the candidate that is strictly nearer than all others, or nil.
func nearest(x *candidate, from []*candidate, near func(a, b *candidate) int) *candidate {
	var best *candidate
	top := -1
	for _, y := range from {
		if n := near(x, y); n > top {
			best, top = y, n
		} else if n == top {
			best = nil
		}
	}
	return best
}

// similarity scores the names and keys that two addresses share, starting at their ends. Those of the resource count most.
func similarity(a, b []addrs.Step) int {
	n := 0
	for k := range min(len(a), len(b)) {
		x, y := a[len(a)-1-k], b[len(b)-1-k]
		if x.Name == y.Name {
			n += 16 >> min(k, 4)
		}
		if x.Key == y.Key && x.Key != noKey {
			n += 16 >> min(k, 4)
		}
	}
	return n
}

func (p *proposer) reason(c Change) string {
	side, others, verb := p.destroyed, p.created, "added"
	if c.Action == Create {
		side, others, verb = p.created, p.destroyed, "destroyed"
	}
	n := slices.IndexFunc(side, func(x *candidate) bool { return x.String() == c.Address })
	switch {
	case n < 0:
		return "it is new in this plan"
	case side[n].signature == nil:
		return "the configuration before does not declare it, so that its arguments are not known"
	case side[n].partner != nil:
		return "it is like " + side[n].partner.String() + ", but no moved block can lead from one to the other"
	}
	x := side[n]
	differences := func(y *candidate) []string { return differingKeys(x.signature, y.signature) }
	others = slices.DeleteFunc(slices.Clone(others), func(y *candidate) bool {
		return y.resourceType() != x.resourceType() || y.signature == nil || y.partner != nil
	})
	if len(others) == 0 {
		return fmt.Sprintf("nothing of its type is %s that has no partner already", verb)
	}
	near := slices.MinFunc(others, func(a, b *candidate) int { return len(differences(a)) - len(differences(b)) })
	if by := differences(near); len(by) > 0 {
		return fmt.Sprintf("no %s object has its arguments; of those without a partner %s is nearest, which differs in %s", verb, near, strings.Join(by, ", "))
	}
	var same []string
	for _, y := range others {
		if len(differences(y)) == 0 && len(same) < 4 {
			same = append(same, y.String())
		}
	}
	return "ambiguous: its arguments are those of " + strings.Join(same, ", ") + ", and of others like it"
}

func differingKeys(a, b map[string]string) []string {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return slices.DeleteFunc(sorted(all), func(name string) bool { return a[name] == b[name] })
}
