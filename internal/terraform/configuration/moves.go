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

// Blocked is a move that did not happen, because its destination is already in the state.
type Blocked struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// statement is a moved block, or a move that the CLI implies. It applies in each instance of the module that declares it.
type statement struct {
	module *Module
	// from and to start with the path of the module, in any of its instances.
	from, to []addrs.Step
	at       hcl.Range
	implied  bool
}

func (s *statement) String() string { return addrs.Format(s.from) + " -> " + addrs.Format(s.to) }

// anyInstance returns the steps that match every instance of a module.
func (m *Module) anyInstance() []addrs.Step {
	var out []addrs.Step
	for _, name := range m.Path {
		out = append(out, addrs.Step{Name: "module." + name, Key: addrs.AnyKey})
	}
	return out
}

// newStatement gives both ends the same granularity: whole resources or module calls if neither has a key, and single
// instances otherwise.
func newStatement(m *Module, from, to []addrs.Step, at hcl.Range) *statement {
	if addrs.IsBlock(from) && !addrs.IsBlock(to) {
		from = addrs.WithKey(from, noKey)
	} else if addrs.IsBlock(to) && !addrs.IsBlock(from) {
		to = addrs.WithKey(to, noKey)
	}
	return &statement{module: m, from: slices.Concat(m.anyInstance(), from), to: slices.Concat(m.anyInstance(), to), at: at}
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

// apply returns the address after the move, or false if the statement does not affect it.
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

// dependsOn reports whether the other statement must be applied first.
func (s *statement) dependsOn(other *statement) bool {
	if addrs.HasPrefix(s.from, other.to) && addrs.HasPrefix(other.to, s.from) {
		return true // the moves form a chain
	}
	within := func(a, b []addrs.Step) bool { return addrs.HasPrefix(a, b) && !addrs.HasPrefix(b, a) }
	if !within(s.from, other.to) && !within(s.to, other.to) && !within(other.from, s.from) && !within(other.to, s.from) {
		return false
	}
	// A move that only changes a module's key would come both before and after a move inside the module, because that one
	// applies under either key. The outer move then depends on nothing.
	return len(s.module.Path) >= len(other.module.Path) || !s.isNewKey()
}

// isNewKey reports whether the statement changes only the instance key of a module.
func (s *statement) isNewKey() bool {
	return addrs.IsModule(s.from) && !addrs.IsBlock(s.from) && slices.EqualFunc(s.from, s.to, func(a, b addrs.Step) bool { return a.Name == b.Name })
}

// order sorts the statements into the order in which they are applied. cycle has those that depend on each other, if any.
func order(statements []*statement) (ordered, cycle []*statement) {
	const open, done = 1, 2
	seen := map[*statement]int{}
	var path []*statement
	var visit func(*statement)
	visit = func(s *statement) {
		seen[s] = open
		path = append(path, s)
		for _, other := range statements {
			switch {
			case other == s || !s.dependsOn(other):
			case seen[other] == open:
				cycle = slices.Clone(path[slices.Index(path, other):])
			case seen[other] == 0:
				visit(other)
			}
		}
		path = path[:len(path)-1]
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

// implied returns the moves that the CLI adds when count is added or removed, between no key and the key 0. There is none
// for a block that a moved block names, because its author may have meant another instance.
func (t *Tree) implied(explicit []*statement) []*statement {
	var out []*statement
	add := func(m *Module, r Repeat, name string, at hcl.Range) {
		whole := append(m.anyInstance(), addrs.Step{Name: name, Key: addrs.AllKeys})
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

// stateObject is a resource instance object in a state, with its address after the moves applied so far.
type stateObject struct {
	tfstate.Object
	steps []addrs.Step
	// origin is its address in the state. implied is set if its last move was implied, and not from a moved block.
	origin  []addrs.Step
	implied bool
}

// moved applies the configuration's moves to the objects of a state. If a destination is occupied, both objects stay where
// they are.
func (e *Evaluation) moved(s *tfstate.State) ([]*stateObject, map[string]Blocked) {
	return e.tree.moved(s)
}

// Moved returns a copy of a state with the moved blocks and the implied moves applied to its addresses.
func (t *Tree) Moved(s *tfstate.State) *tfstate.State {
	objects, _ := t.moved(s)
	out := &tfstate.State{Lineage: s.Lineage, Serial: s.Serial}
	for _, h := range objects {
		out.Objects = append(out.Objects, h.Object)
	}
	return out
}

func (t *Tree) moved(s *tfstate.State) ([]*stateObject, map[string]Blocked) {
	var out []*stateObject
	for _, o := range s.Objects {
		at := addrs.Steps(o.Mode, o.Address)
		out = append(out, &stateObject{Object: o, steps: at, origin: at})
	}
	blocked := map[string]Blocked{}
	explicit := t.Root.statements()
	ordered, _ := order(slices.Concat(explicit, t.implied(explicit)))
	for _, s := range ordered {
		if !slices.ContainsFunc(out, func(h *stateObject) bool { return addrs.HasPrefix(h.steps, s.from) }) {
			continue // the usual case for an implied move
		}
		// The unit of a move is the content of a module, a whole resource, or one instance.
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

// forgets reports whether a removed block forgets an address instead of destroying it, and whether any covers it.
func (t *Tree) forgets(address []addrs.Step) (forgets, isRemoved bool) {
	t.Root.Walk(func(m *Module) {
		for _, r := range m.Removals {
			from := slices.Concat(m.anyInstance(), r.from)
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

// find returns the module and the resource that an address names, ignoring keys. The resource is nil for the address of a
// module. Both are nil if the address is not declared.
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
