package configuration

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file combines the moves of single instances into as few moved blocks as possible.

// ProposedFile has the proposed blocks of one module.
type ProposedFile struct {
	// Dir is the module's directory.
	Dir string `json:"dir"`
	// Modules are the calls of the module, as addresses without keys; empty for the root.
	Modules []string       `json:"modules"`
	Blocks  []ProposedMove `json:"blocks"`
	// Text is the source of the blocks, to paste into a file of the module.
	Text  string `json:"text"`
	moves []*Move
}

// ProposedMove is a moved block.
type ProposedMove struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// Text returns the source of the block, with its last line break.
func (m ProposedMove) Text() string {
	return fmt.Sprintf("moved {\n  from = %s\n  to   = %s\n}\n", m.From, m.To)
}

// moves returns the statements that move each instance to its partner.
func (p *proposer) moves() []*statement {
	var moves []*statement
	isMoved := func(x *candidate) bool {
		return slices.ContainsFunc(moves, func(s *statement) bool { return addrs.HasPrefix(x.at, s.from) })
	}
	for _, x := range p.destroyed {
		if x.partner == nil || isMoved(x) {
			continue
		}
		all := p.broaderMoves(x.at, x.partner.at)
		n := slices.IndexFunc(all, func(s *statement) bool { return p.canApply(s, isMoved) })
		if n >= 0 {
			moves = append(moves, all[n])
			continue
		}
		from, to := x.at, x.partner.at
		if from[len(from)-1].Key == noKey && to[len(to)-1].Key == noKey {
			// Without keys the block would move the whole resource. An intermediate address with a key selects one
			// instance.
			between := addrs.WithKey(to, markers.Index{Kind: markers.KeyIndex, Key: "moved"})
			moves = append(moves, p.move(from, between))
			from = between
		}
		moves = append(moves, p.move(from, to))
	}
	// A moved block that names a resource disables the CLI's implied move for it.
	for _, h := range p.kept {
		block := addrs.WithKey(h.steps, addrs.AllKeys)
		if h.implied && slices.ContainsFunc(moves, func(s *statement) bool { return addrs.HasPrefix(s.from, block) || addrs.HasPrefix(s.to, block) }) {
			moves = append(moves, p.move(h.origin, h.steps))
		}
	}
	return moves
}

// throughModules rewrites the moves out of a renamed module instance as one move of the module, and moves within it.
func (p *proposer) throughModules(moves []*statement) []*statement {
	var out []*statement
	renamed := map[addrs.Step]bool{}
	for _, s := range moves {
		from, to := s.from[:1], s.to[:1]
		if _, seen := renamed[from[0]]; !seen {
			renamed[from[0]] = p.isRenamed(from, to)
		}
		if !renamed[from[0]] || len(s.from) == 1 || len(s.to) == 1 {
			out = append(out, s)
			continue
		}
		out = append(out, p.move(from, to)) // assignToModules drops duplicates
		if !slices.Equal(s.from[1:], s.to[1:]) {
			out = append(out, p.move(slices.Concat(to, s.from[1:]), s.to))
		}
	}
	return out
}

// isRenamed reports whether everything in one module instance moves to another, and nothing else does.
func (p *proposer) isRenamed(from, to []addrs.Step) bool {
	return !p.after.root.declares(from) && !slices.ContainsFunc(p.destroyed, func(x *candidate) bool {
		return addrs.HasPrefix(x.at, from) != (x.partner != nil && addrs.HasPrefix(x.partner.at, to))
	})
}

func countBlocks(files []ProposedFile) (n int) {
	for _, f := range files {
		n += len(f.Blocks)
	}
	return n
}

func (p *proposer) move(from, to []addrs.Step) *statement {
	return &statement{module: p.after.tree.Root, from: from, to: to}
}

// broaderMoves returns the moves of whole resources and modules that would take one address to another, broadest first.
func (p *proposer) broaderMoves(from, to []addrs.Step) []*statement {
	var out []*statement
	for n := 0; ; n++ {
		from, to := from[:len(from)-n], to[:len(to)-n]
		a, b := from[len(from)-1], to[len(to)-1]
		if n > 0 {
			out = append(out, p.move(from, to))
		}
		if a.Key == b.Key {
			out = append(out, p.move(addrs.WithKey(from, addrs.AllKeys), addrs.WithKey(to, addrs.AllKeys)))
		}
		if a != b || len(from) == 1 || len(to) == 1 {
			slices.Reverse(out)
			return out
		}
	}
}

// canApply reports whether a move is correct: everything under its source has its partner at the matching destination, the
// source is no longer declared, and nothing else is at the destination or has moved there.
func (p *proposer) canApply(s *statement, isMoved func(*candidate) bool) bool {
	return !p.after.root.declares(s.from) &&
		!slices.ContainsFunc(p.kept, func(h *stateObject) bool {
			return addrs.HasPrefix(h.steps, s.from) || addrs.HasPrefix(h.steps, s.to)
		}) &&
		!slices.ContainsFunc(p.destroyed, func(x *candidate) bool {
			if to, ok := s.apply(x.at); ok {
				return x.partner == nil || addrs.Format(to) != x.partner.String()
			}
			return x.partner != nil && addrs.HasPrefix(x.partner.at, s.to) && isMoved(x)
		})
}

// assignToModules groups the moves by the directory in which to declare them. With inside, a move within a local module is
// declared once, in that module. All others are declared in the root module.
func (p *proposer) assignToModules(moves []*statement, inside bool) []ProposedFile {
	files, root := map[string]*ProposedFile{}, p.after.tree.Root
	for _, s := range moves {
		m, from, to := root, s.from, s.to
		for inside && len(from) > 1 && len(to) > 1 && from[0] == to[0] {
			name := strings.TrimPrefix(from[0].Name, "module.")
			if m.Calls[name] == nil || !m.Calls[name].IsLocal() {
				break
			}
			m, from, to = m.Children[name], from[1:], to[1:]
		}
		f := files[m.Dir]
		if f == nil {
			f = &ProposedFile{Dir: m.Dir, Modules: []string{}}
			files[m.Dir] = f
		}
		if block := (ProposedMove{addrs.Format(from), addrs.Format(to)}); !slices.Contains(f.Blocks, block) {
			f.Blocks = append(f.Blocks, block)
			f.moves = append(f.moves, &Move{from: asWritten(from), to: asWritten(to)})
		}
	}
	var out []ProposedFile
	for _, dir := range sorted(files) {
		f := files[dir]
		root.Walk(func(m *Module) {
			if m.Dir == dir && m != root {
				f.Modules = append(f.Modules, addrs.Format(m.anyInstance()))
			}
		})
		for n, b := range f.Blocks {
			f.Text += strings.Repeat("\n", min(n, 1)) + b.Text()
		}
		if dir == root.Dir {
			out = slices.Insert(out, 0, *f)
		} else {
			out = append(out, *f)
		}
	}
	return out
}

// asWritten returns an address as it is parsed from a moved block, where no key means all instances.
func asWritten(address []addrs.Step) []addrs.Step {
	if address[len(address)-1].Key == noKey {
		return addrs.WithKey(address, addrs.AllKeys)
	}
	return address
}

// try plans as if the blocks were in the configuration. It returns false if the plan rejects them, or if an instance would
// move to an address other than its partner's.
func (p *proposer) try(files []ProposedFile) (*Plan, bool) {
	moves := map[string][]*Move{}
	for _, f := range files {
		moves[f.Dir] = f.moves
	}
	root := p.after.tree.Root
	root.Walk(func(m *Module) { m.Moves = slices.Concat(m.Moves, moves[m.Dir]) })
	defer root.Walk(func(m *Module) { m.Moves = m.Moves[:len(m.Moves)-len(moves[m.Dir])] })
	plan, diags := p.after.Plan(p.state)
	if diags.HasErrors() {
		return nil, false
	}
	for _, x := range p.created {
		for _, c := range plan.Changes {
			if c.Address == x.String() && c.Action == Keep && (x.partner == nil || c.Previous != x.partner.origin) {
				return nil, false
			}
		}
	}
	return plan, true
}
