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
	// Files are the folders of modules whose blocks are proposed, the root first.
	Files []ProposedFile `json:"files"`
	// Left is what the plan still adds and destroys, and why nothing was proposed for it.
	Left []Left `json:"left"`
	// Before is the plan without the blocks, and After the one with them.
	Before Counts `json:"before"`
	After  Counts `json:"after"`
	// Plan is the one with the blocks.
	Plan *Plan `json:"-"`
}

// Left is a line of a plan that no proposal does away with.
type Left struct {
	Change
	Reason string `json:"reason"`
}

// party is one object that a plan destroys or adds.
type party struct {
	// at is where the object is after the moves that the configuration has already, or will be.
	at []addrs.Step
	// origin is its address in the configuration that declares it.
	origin string
	// likeness is what it is configured to be; nil where that is not known.
	likeness map[string]string
	partner  *party
}

func (x *party) String() string { return addrs.Format(x.at) }

func (x *party) said() string {
	out := x.kind()
	for _, name := range sorted(x.likeness) {
		out += "\n" + name + " = " + x.likeness[name]
	}
	return out
}

func (x *party) kind() string {
	_, a := addrs.FromSteps(x.at)
	return a.Type
}

// proposer finds out which destroyed objects are the added ones.
type proposer struct {
	before, after *Evaluation
	state         *tfstate.State
	gone, fresh   []*party
	// was and is name the objects on both sides, by their addresses there. Objects that have no name yet are in neither.
	was, is map[string]string
	// stays are the objects that need no partner.
	stays []*held
}

// Propose compares the configuration before and after a refactoring over a state. Objects are taken for the same only where type and
// arguments are equal, and where there is no doubt which is which.
func Propose(before, after *Evaluation, s *tfstate.State) (*Proposal, hcl.Diagnostics) {
	base, diags := after.Plan(s)
	if diags.HasErrors() {
		return nil, diags
	}
	p := &proposer{before: before, after: after, state: s, was: map[string]string{}, is: map[string]string{}}
	p.parties(base)
	for p.match(false) || p.match(true) {
		continue
	}
	p.portray(true)
	for _, x := range p.gone { // what was paired while a reference was open has to hold now that it is not
		if y := x.partner; y != nil && x.said() != y.said() {
			x.partner, y.partner = nil, nil
		}
	}
	best := &Proposal{Files: []ProposedFile{}, Left: []Left{}}
	plan := base
	moves := p.moves()
	candidates := [][]ProposedFile{p.place(moves, true), p.place(moves, false)}
	if shorter := p.place(p.throughModules(moves), true); countBlocks(shorter) < countBlocks(candidates[0]) {
		candidates = slices.Insert(candidates, 0, shorter)
	}
	for _, files := range candidates {
		if next, ok := p.try(files); ok && next.rest() < plan.rest() {
			best.Files, plan = files, next
		}
	}
	best.Before, best.After, best.Plan = base.Counts, plan.Counts, plan
	for _, c := range plan.Changes {
		if c.Deposed == "" && (c.Action == Create || c.Action == Destroy) {
			best.Left = append(best.Left, Left{c, p.reason(c)})
		}
	}
	return best, diags
}

// rest is how many objects are still added and destroyed.
func (p *Plan) rest() int { return p.Counts.Add + p.Counts.Destroy }

// StateOf is the state that an apply of the configuration would leave.
func (e *Evaluation) StateOf() *tfstate.State {
	s := &tfstate.State{}
	for _, r := range e.List().Instances {
		if r.Mode != addrs.Ephemeral {
			s.Objects = append(s.Objects, tfstate.Object{Mode: r.Mode, Address: r.Address, SkipDestroy: r.Resource.SkipDestroy})
		}
	}
	return s
}

// parties collects what is destroyed and added, and names what stays.
func (p *proposer) parties(base *Plan) {
	isGone := map[string]bool{}
	for _, c := range base.Changes {
		x := &party{at: addrs.Steps(addrs.Managed, c.at), origin: c.Address}
		switch {
		case c.Deposed != "":
		case c.Action == Destroy:
			x.origin = cmp.Or(c.Previous, c.Address)
			p.gone, isGone[c.Address] = append(p.gone, x), true
		case c.Action == Create:
			p.fresh = append(p.fresh, x)
		}
	}
	objects, _ := p.after.moved(p.state)
	for _, h := range objects {
		if address := h.String(); !isGone[address] {
			p.stays = append(p.stays, h)
			p.was[addrs.Format(h.origin)], p.is[address] = address, address
		}
	}
}

// match makes partners of those that are alike, if each is the other's only or clearly nearest choice. It tells whether it made any. With
// open, references to objects without a partner are taken for equal.
func (p *proposer) match(open bool) bool {
	p.portray(open)
	modules := map[[2]string]bool{} // between which objects have moved
	way := func(x, y *party) [2]string {
		return [2]string{addrs.Format(x.at[:len(x.at)-1]), addrs.Format(y.at[:len(y.at)-1])}
	}
	near := func(x, y *party) int {
		if modules[way(x, y)] || modules[way(y, x)] {
			return kinship(x.at, y.at) + 32
		}
		return kinship(x.at, y.at)
	}
	alike := func(side []*party) map[string][]*party {
		out := map[string][]*party{}
		for _, x := range side {
			if x.partner != nil {
				modules[way(x, x.partner)] = true
			} else if x.likeness != nil {
				out[x.said()] = append(out[x.said()], x)
			}
		}
		return out
	}
	found, gone, fresh := false, alike(p.gone), alike(p.fresh)
	for _, said := range sorted(gone) {
		for _, x := range gone[said] {
			y := nearest(x, fresh[said], near)
			if y == nil || nearest(y, gone[said], near) != x {
				continue
			}
			x.partner, y.partner, found = y, x, true
			p.was[x.origin], p.is[y.origin] = y.String(), y.String()
		}
	}
	return found
}

// nearest is the one that is nearer than all others; nil where there is none.
func nearest(x *party, from []*party, near func(a, b *party) int) *party {
	var best *party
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

// kinship counts the names and keys that two addresses have in common, from their ends. Those of the resource count most.
func kinship(a, b []addrs.Step) int {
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
	side, others, verb := p.gone, p.fresh, "added"
	if c.Action == Create {
		side, others, verb = p.fresh, p.gone, "destroyed"
	}
	n := slices.IndexFunc(side, func(x *party) bool { return x.String() == c.Address })
	switch {
	case n < 0:
		return "it is new in this plan"
	case side[n].likeness == nil:
		return "the configuration before does not declare it, so that its arguments are not known"
	case side[n].partner != nil:
		return "it is like " + side[n].partner.String() + ", but no moved block can lead from one to the other"
	}
	x := side[n]
	differences := func(y *party) []string { return differ(x.likeness, y.likeness) }
	others = slices.DeleteFunc(slices.Clone(others), func(y *party) bool { return y.kind() != x.kind() || y.likeness == nil || y.partner != nil })
	if len(others) == 0 {
		return fmt.Sprintf("nothing of its type is %s that has no partner already", verb)
	}
	near := slices.MinFunc(others, func(a, b *party) int { return len(differences(a)) - len(differences(b)) })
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

func differ(a, b map[string]string) []string {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return slices.DeleteFunc(sorted(all), func(name string) bool { return a[name] == b[name] })
}
