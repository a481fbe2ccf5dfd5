package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Blocked is a move that did not happen, because something is at its end already.
type Blocked struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// statement is a moved block, or one that the tools imagine. It holds in each instance of the module that declares it.
type statement struct {
	module *Module
	// from and to begin with the module, in any of its instances.
	from, to []addrs.Step
	at       hcl.Range
	implied  bool
}

func (s *statement) String() string { return addrs.Format(s.from) + " -> " + addrs.Format(s.to) }

// anywhere are the steps to a module in any of its instances.
func (m *Module) anywhere() []addrs.Step {
	var out []addrs.Step
	for _, name := range m.Path {
		out = append(out, addrs.Step{"module." + name, addrs.AnyKey})
	}
	return out
}

// newStatement brings both sides to what they have in common: whole resources or calls where both can be, and single instances
// otherwise.
func newStatement(m *Module, from, to []addrs.Step, at hcl.Range) *statement {
	if addrs.IsBlock(from) && !addrs.IsBlock(to) {
		from = addrs.WithKey(from, noKey)
	} else if addrs.IsBlock(to) && !addrs.IsBlock(from) {
		to = addrs.WithKey(to, noKey)
	}
	return &statement{module: m, from: slices.Concat(m.anywhere(), from), to: slices.Concat(m.anywhere(), to), at: at}
}

func (m *Module) statements() []*statement {
	var out []*statement
	m.Walk(func(m *Module) {
		for _, move := range m.Moves {
			out = append(out, newStatement(m, move.from, move.to, move.Range))
		}
	})
	return out
}

// apply is where the statement brings an address.
func (s *statement) apply(address []addrs.Step) ([]addrs.Step, bool) {
	if !addrs.HasPrefix(address, s.from) {
		return nil, false
	}
	to := s.to
	if addrs.IsBlock(to) {
		to = addrs.WithKey(to, address[len(s.from)-1].Key)
	}
	n := len(s.module.Path)
	return slices.Concat(address[:n], to[n:], address[len(s.from):]), true
}

// after tells whether the other statement has to be carried out first.
func (s *statement) after(other *statement) bool {
	if addrs.HasPrefix(s.from, other.to) && addrs.HasPrefix(other.to, s.from) {
		return true // it goes on with the same thing
	}
	within := func(a, b []addrs.Step) bool { return addrs.HasPrefix(a, b) && !addrs.HasPrefix(b, a) }
	if !within(s.from, other.to) && !within(s.to, other.to) && !within(other.from, s.from) && !within(other.to, s.from) {
		return false
	}
	// A module that only changes its key is before and after what a block inside of it moves, since that block is there under either
	// key. The outer one waits for nothing then.
	return len(s.module.Path) >= len(other.module.Path) || !s.isNewKey()
}

// isNewKey tells whether the statement gives a module another key and no other name.
func (s *statement) isNewKey() bool {
	return addrs.IsModule(s.from) && !addrs.IsBlock(s.from) && slices.EqualFunc(s.from, s.to, func(a, b addrs.Step) bool { return a.Name == b.Name })
}

// order puts the statements into the order in which they are carried out. A cycle is those that wait for each other.
func order(statements []*statement) (ordered, cycle []*statement) {
	const open, done = 1, 2
	seen := map[*statement]int{}
	var way []*statement
	var visit func(*statement)
	visit = func(s *statement) {
		seen[s] = open
		way = append(way, s)
		for _, other := range statements {
			switch {
			case other == s || !s.after(other):
			case seen[other] == open:
				cycle = slices.Clone(way[slices.Index(way, other):])
			case seen[other] == 0:
				visit(other)
			}
		}
		way = way[:len(way)-1]
		seen[s] = done
		ordered = append(ordered, s)
	}
	for _, s := range statements {
		if seen[s] == 0 {
			visit(s)
		}
	}
	return ordered, cycle
}

var (
	noKey   = markers.Index{}
	zeroKey = markers.Index{Kind: markers.CountIndex}
)

// implied are the statements that the tools add where count has come or gone: the instance without a key is the one with the key 0.
// No moved block may name the thing, since its author may have meant another instance.
func (t *Tree) implied(explicit []*statement) []*statement {
	var out []*statement
	add := func(m *Module, r Repeat, name string, at hcl.Range) {
		whole := append(m.anywhere(), addrs.Step{name, addrs.AllKeys})
		names := func(side []addrs.Step) bool { return len(side) == len(whole) && addrs.HasPrefix(side, whole) }
		if r.Count == nil && r.ForEach != nil || slices.ContainsFunc(explicit, func(s *statement) bool { return names(s.from) || names(s.to) }) {
			return
		}
		from, to := zeroKey, noKey
		if r.Count != nil {
			from, to = noKey, zeroKey
		}
		out = append(out, &statement{module: m, from: addrs.WithKey(whole, from), to: addrs.WithKey(whole, to), at: at, implied: true})
	}
	t.Root.Walk(func(m *Module) {
		for _, name := range sorted(m.Calls) {
			if t.tool == tfcli.OpenTofu {
				add(m, m.Calls[name].Repeat, "module."+name, m.Calls[name].Range)
			}
		}
		for _, name := range sorted(m.Resources) {
			add(m, m.Resources[name].Repeat, name, m.Resources[name].Range)
		}
	})
	return out
}

// held is an object of a state, on its way to where the configuration has it.
type held struct {
	tfstate.Object
	steps []addrs.Step
	// origin is where the state has it, implied says that no moved block asked for its last move.
	origin  []addrs.Step
	implied bool
}

// moved is what a state holds, where the moves of the configuration bring it. What is in the way of a move stays, and so does what was to be
// moved.
func (e *Evaluation) moved(s *tfstate.State) ([]*held, map[string]Blocked) { return e.tree.moved(s) }

// Moved returns a copy of a state with the moved blocks and the implied moves applied to its addresses.
func (t *Tree) Moved(s *tfstate.State) *tfstate.State {
	objects, _ := t.moved(s)
	out := &tfstate.State{Lineage: s.Lineage, Serial: s.Serial}
	for _, h := range objects {
		out.Objects = append(out.Objects, h.Object)
	}
	return out
}

func (t *Tree) moved(s *tfstate.State) ([]*held, map[string]Blocked) {
	var out []*held
	for _, o := range s.Objects {
		at := addrs.Steps(o.Mode, o.Address)
		out = append(out, &held{Object: o, steps: at, origin: at})
	}
	blocked := map[string]Blocked{}
	explicit := t.Root.statements()
	ordered, _ := order(slices.Concat(explicit, t.implied(explicit)))
	for _, s := range ordered {
		if !slices.ContainsFunc(out, func(h *held) bool { return addrs.HasPrefix(h.steps, s.from) }) {
			continue // as most that are implied
		}
		// What moves as one: the content of a module, a whole resource, or one instance.
		unit := func(address []addrs.Step) string {
			switch {
			case addrs.IsModule(s.from):
				return addrs.Format(address[:len(address)-1])
			case addrs.IsBlock(s.from):
				return addrs.Format(addrs.WithKey(address, noKey))
			}
			return addrs.Format(address)
		}
		taken := map[string]bool{}
		for _, h := range out {
			taken[unit(h.steps)] = true
		}
		for _, h := range out {
			to, ok := s.apply(h.steps)
			switch {
			case !ok:
			case taken[unit(to)]:
				blocked[unit(h.steps)] = Blocked{From: unit(h.steps), To: unit(to)}
			default:
				h.steps, h.implied = to, s.implied
				h.Mode, h.Address = addrs.FromSteps(to)
			}
		}
	}
	return out, blocked
}

// forgets tells whether a removed block has an object forgotten, and whether there is one for it.
func (t *Tree) forgets(address []addrs.Step) (forgets, isRemoved bool) {
	t.Root.Walk(func(m *Module) {
		for _, r := range m.Removals {
			from := slices.Concat(m.anywhere(), r.from)
			for n := range from {
				from[n].Key = addrs.AnyKey
			}
			if addrs.HasPrefix(address, from) {
				forgets, isRemoved = !r.destroy && (r.isSet || t.tool == tfcli.OpenTofu), true
			}
		}
	})
	return forgets, isRemoved
}

// find follows the names of an address to a resource, or to a module alone. Both are nil where nothing is declared there.
func (m *Module) find(address []addrs.Step) (*Module, *Resource) {
	for _, s := range address {
		if r := m.Resources[s.Name]; r != nil {
			return m, r
		}
		if m = m.Children[strings.TrimPrefix(s.Name, "module.")]; m == nil {
			return nil, nil
		}
	}
	return m, nil
}
