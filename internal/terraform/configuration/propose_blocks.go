package configuration

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// This file makes few moved blocks of many moves of single objects.

// ProposedFile holds blocks that belong to one module.
type ProposedFile struct {
	// Dir is the module's folder.
	Dir string `json:"dir"`
	// Modules are the calls of the module, as addresses without keys; empty for the root.
	Modules []string       `json:"modules"`
	Blocks  []ProposedMove `json:"blocks"`
	// Text is what to paste into a file of the module.
	Text  string `json:"text"`
	moves []*Move
}

// ProposedMove is a moved block.
type ProposedMove struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// moves returns the statements that bring each instance to its partner.
func (p *proposer) moves() []*statement {
	var moves []*statement
	isMoved := func(x *party) bool {
		return slices.ContainsFunc(moves, func(s *statement) bool { return addrs.HasPrefix(x.at, s.from) })
	}
	for _, x := range p.gone {
		if x.partner == nil || isMoved(x) {
			continue
		}
		all := p.ways(x.at, x.partner.at)
		n := slices.IndexFunc(all, func(s *statement) bool { return p.holds(s, isMoved) })
		if n >= 0 {
			moves = append(moves, all[n])
			continue
		}
		from, to := x.at, x.partner.at
		if from[len(from)-1].Key == noKey && to[len(to)-1].Key == noKey {
			// Without keys the block would name both resources as a whole. A key on the way says that one instance is meant.
			between := addrs.WithKey(to, markers.Index{Kind: markers.KeyIndex, Key: "moved"})
			moves = append(moves, p.move(from, between))
			from = between
		}
		moves = append(moves, p.move(from, to))
	}
	// A block that names a resource keeps the tools from the moves that they imply there.
	for _, h := range p.stays {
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
		out = append(out, p.move(from, to)) // place drops the repetitions
		if !slices.Equal(s.from[1:], s.to[1:]) {
			out = append(out, p.move(slices.Concat(to, s.from[1:]), s.to))
		}
	}
	return out
}

// isRenamed reports whether everything in one module instance moves to another, and nothing else does.
func (p *proposer) isRenamed(from, to []addrs.Step) bool {
	return !p.after.root.declares(from) && !slices.ContainsFunc(p.gone, func(x *party) bool {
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

// ways are the moves of more than one instance that bring an address to another one, those of the most first.
func (p *proposer) ways(from, to []addrs.Step) []*statement {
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

// holds tells whether all that begins with one end of a move has to go to the other, and nothing is there, has moved there or stays declared.
func (p *proposer) holds(s *statement, isMoved func(*party) bool) bool {
	return !p.after.root.declares(s.from) &&
		!slices.ContainsFunc(p.stays, func(h *held) bool { return addrs.HasPrefix(h.steps, s.from) || addrs.HasPrefix(h.steps, s.to) }) &&
		!slices.ContainsFunc(p.gone, func(x *party) bool {
			if to, ok := s.apply(x.at); ok {
				return x.partner == nil || addrs.Format(to) != x.partner.String()
			}
			return x.partner != nil && addrs.HasPrefix(x.partner.at, s.to) && isMoved(x)
		})
}

// place writes the moves down: where they are the same in each instance of a module of this configuration, once in its folder, and else
// in the root.
func (p *proposer) place(moves []*statement, inside bool) []ProposedFile {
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
				f.Modules = append(f.Modules, addrs.Format(m.anywhere()))
			}
		})
		for n, b := range f.Blocks {
			f.Text += fmt.Sprintf("%smoved {\n  from = %s\n  to   = %s\n}\n", strings.Repeat("\n", min(n, 1)), b.From, b.To)
		}
		if dir == root.Dir {
			out = slices.Insert(out, 0, *f)
		} else {
			out = append(out, *f)
		}
	}
	return out
}

// asWritten is how an address is read again: without a key it names all instances.
func asWritten(address []addrs.Step) []addrs.Step {
	if address[len(address)-1].Key == noKey {
		return addrs.WithKey(address, addrs.AllKeys)
	}
	return address
}

// try plans with the blocks, as if they were written in the files. It is false where a plan refuses them, or where an object would become
// another one than its partner.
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
	for _, x := range p.fresh {
		for _, c := range plan.Changes {
			if c.Address == x.String() && c.Action == Keep && (x.partner == nil || c.Previous != x.partner.origin) {
				return nil, false
			}
		}
	}
	return plan, true
}
