package configuration

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Action is what a plan does at an address.
type Action string

// The actions. There is no update, because only a provider can plan one.
const (
	Create  Action = "create"
	Destroy Action = "delete"
	// Forget removes an object from the state without destroying it.
	Forget Action = "forget"
	// Replace is for a tainted object.
	Replace Action = "replace"
	// Adopt is for an object that an import block brings into the state.
	Adopt Action = "import"
	// Keep is for an object that only moves to another address.
	Keep Action = "no-op"
)

// Change is one line of a plan.
type Change struct {
	Action  Action `json:"action"`
	Address string `json:"address"`
	// Previous is the address in the state, if it differs.
	Previous string `json:"previous_address,omitempty"`
	// Implied is set if the move is implied, and not from a moved block.
	Implied bool `json:"implied,omitempty"`
	// Deposed is the key of a deposed object.
	Deposed string `json:"deposed,omitempty"`

	at markers.Address
}

// String formats the change as a sign, the address, and the previous address.
func (c Change) String() string {
	signs := map[Action]string{Create: "+", Destroy: "-", Forget: ".", Replace: "-/+", Keep: "->", Adopt: "<="}
	var notes []string
	if c.Deposed != "" {
		notes = append(notes, "deposed "+c.Deposed)
	}
	if c.Previous != "" {
		notes = append(notes, "was "+c.Previous)
	}
	if c.Implied {
		notes = append(notes, "implied")
	}
	if len(notes) == 0 {
		return signs[c.Action] + " " + c.Address
	}
	return signs[c.Action] + " " + c.Address + " (" + strings.Join(notes, ", ") + ")"
}

// Plan is what a configuration would do to a state, judging by addresses alone.
type Plan struct {
	// Changes are in the order of `state list`.
	Changes []Change  `json:"changes"`
	Blocked []Blocked `json:"blocked"`
	// Unplanned are the blocks whose instances are not known.
	Unplanned []UnplannedBlock `json:"undecided"`
	Counts    Counts           `json:"counts"`
}

// UnplannedBlock is a block whose instances are not known, so that no change can be planned for it.
type UnplannedBlock struct {
	Block string `json:"block"`
	// InState are the addresses in the state that may belong to the block.
	InState []string `json:"held"`
	// Unknown is the expression that decides which instances there are.
	Unknown hcl.Expression `json:"-"`
}

// Counts are the totals of a plan. A replacement counts as one add and one destroy. A move counts only if the instance
// stays in the state.
type Counts struct {
	Add     int `json:"add"`
	Destroy int `json:"destroy"`
	Move    int `json:"move"`
	Forget  int `json:"forget"`
	Import  int `json:"import"`
}

func (c *Counts) add(x Change) {
	switch x.Action {
	case Create:
		c.Add++
	case Destroy:
		c.Destroy++
	case Forget:
		c.Forget++
	case Adopt:
		c.Import++
	case Replace:
		c.Add++
		c.Destroy++
	case Keep:
	}
	if x.Previous != "" && (x.Action == Keep || x.Action == Replace) {
		c.Move++
	}
}

// String returns the summary line of a plan.
func (c Counts) String() string {
	line := fmt.Sprintf("Plan: %d to add, %d to destroy, %d to move", c.Add, c.Destroy, c.Move)
	if c.Forget > 0 {
		line += fmt.Sprintf(", %d to forget", c.Forget)
	}
	if c.Import > 0 {
		line += fmt.Sprintf(", %d to import", c.Import)
	}
	return line + "."
}

// Plan compares the configuration with a state. The plan is nil if the diagnostics have errors.
func (e *Evaluation) Plan(s *tfstate.State) (*Plan, hcl.Diagnostics) {
	diags := e.CheckMoves()
	if diags.HasErrors() {
		return nil, diags
	}
	objects, blocked := e.moved(s)
	p := &Plan{Changes: []Change{}, Blocked: []Blocked{}, Unplanned: []UnplannedBlock{}}
	for _, key := range sorted(blocked) {
		p.Blocked = append(p.Blocked, blocked[key])
	}
	listing := e.List()
	for _, u := range listing.Unexpanded {
		if u.Mode == addrs.Managed {
			p.Unplanned = append(p.Unplanned, UnplannedBlock{Block: u.Block, InState: []string{}, Unknown: u.Unknown})
		}
	}
	declared := map[string]bool{}
	for _, r := range listing.Instances {
		declared[r.String()] = true
	}
	current := map[string]*stateObject{}
	for _, h := range objects {
		address := h.String()
		if h.Mode != addrs.Managed {
			continue
		}
		if n := slices.IndexFunc(p.Unplanned, func(u UnplannedBlock) bool { return UnexpandedBlock{Block: u.Block}.Covers(address) }); n >= 0 {
			p.Unplanned[n].InState = append(p.Unplanned[n].InState, address)
			continue
		}
		if h.Deposed == "" || current[address] == nil {
			current[address] = h
		}
		p.Changes = append(p.Changes, e.change(h, declared[address])...)
	}
	imports := map[string]bool{}
	for _, target := range e.ImportTargets() {
		imports[target.Address.String()] = true
	}
	for _, r := range listing.Instances {
		h, address := current[r.String()], r.String()
		if r.Mode != addrs.Managed || h != nil && h.Deposed == "" {
			continue
		}
		c := Change{Action: Create, Address: address, at: r.Address}
		if imports[address] {
			c.Action = Adopt
		} else if h != nil && addrs.Format(h.origin) != address { // only a deposed object was moved there
			c.Previous = addrs.Format(h.origin)
		}
		p.Changes = append(p.Changes, c)
	}
	slices.SortStableFunc(p.Changes, func(a, b Change) int {
		return cmp.Or(compare(ResourceInstance{Address: a.at}, ResourceInstance{Address: b.at}), strings.Compare(a.Deposed, b.Deposed))
	})
	for _, c := range p.Changes {
		p.Counts.add(c)
	}
	return p, diags
}

// change returns the changes for one object in the state, which are none if it stays at its address.
func (e *Evaluation) change(h *stateObject, declared bool) []Change {
	c := Change{Action: Keep, Address: h.String(), Deposed: h.Deposed, at: h.Address}
	if origin := addrs.Format(h.origin); origin != c.Address {
		c.Previous, c.Implied = origin, h.implied
	}
	_, r := e.tree.Root.find(h.steps)
	kept := r != nil && r.SkipDestroy
	switch {
	case declared && h.Deposed == "" && h.Tainted && kept:
		c.Action = Forget
		return []Change{{Action: Create, Address: c.Address, at: c.at}, c}
	case declared && h.Deposed == "" && h.Tainted:
		c.Action = Replace
	case declared && h.Deposed == "":
		if c.Previous == "" {
			return nil
		}
	default:
		c.Action = Destroy
		if forgets, isRemoved := e.tree.forgets(h.steps); forgets || !isRemoved && (kept || h.SkipDestroy) {
			c.Action = Forget
		}
	}
	return []Change{c}
}
