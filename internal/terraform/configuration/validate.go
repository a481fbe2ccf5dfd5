package configuration

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/functions"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Validate adds to the diagnostics what the CLIs would reject in validate or in the plan of an empty state, as far as
// that needs no provider schema.
func (e *Evaluation) Validate() {
	e.tree.Root.Walk(e.validateSyntax)
	e.root.walk(nil, (*Instance).validate)
	e.tree.Root.Walk(e.validateReferences)
	e.validateCycles()
}

// hold evaluates a condition, and reports the author's message where it does not hold. At is where, unless that is nil: then it
// is the condition.
func (i *Instance) hold(c Condition, rep Repetition, summary string, at *hcl.Range) {
	if at == nil {
		r := c.Condition.Range()
		at = &r
	}
	plain, _ := i.eval(c.Condition, rep).Unmark()
	result, err := convert.Convert(plain, cty.Bool)
	switch {
	case err != nil || result.IsKnown() && result.IsNull():
		i.e.report(failure("Invalid condition result", "A condition has to be true or false.", at))
	case result.IsKnown() && result.False():
		i.e.report(failure(summary, i.message(c, rep), at))
	}
}

// message is the author's own, as far as it can be shown.
func (i *Instance) message(c Condition, rep Repetition) string {
	message := i.eval(c.Message, rep)
	plain, _ := message.UnmarkDeep()
	secret := message.HasMarkDeep(functions.Sensitive) || message.HasMarkDeep(functions.Ephemeral)
	text, err := convert.Convert(plain, cty.String)
	if secret || err != nil || !text.IsKnown() || text.IsNull() {
		return fmt.Sprintf("The condition does not hold, and its message %s.", map[bool]string{true: "is made of sensitive values", false: "cannot be worked out"}[secret])
	}
	return text.AsString()
}

// CheckMoves says what is wrong with the moved and removed blocks of the configuration, whatever the state holds.
func (e *Evaluation) CheckMoves() hcl.Diagnostics {
	found := Findings{} // a block may be wrong in each instance of its module
	e.tree.Root.Walk(func(m *Module) {
		for _, move := range m.Moves {
			if e.tree.tool == tfcli.OpenTofu && (addrs.ModeOf(move.from) == addrs.Ephemeral || addrs.ModeOf(move.to) == addrs.Ephemeral) {
				found.Add(errorAt(move.Range, "Invalid address", "An ephemeral resource is not in the state, so it cannot be moved."))
			}
		}
		for _, r := range m.Removals {
			if addrs.ModeOf(r.from) != addrs.Managed {
				found.Add(errorAt(r.at, "Invalid address", "A removed block can only name a managed resource or a module."))
			} else if declared, _ := m.find(r.from); declared != nil {
				found.Add(failure("Removed block still exists", fmt.Sprintf("%s is still declared. Remove its block, or this one.", addrs.Format(r.from)), &r.at))
			}
		}
	})
	statements := e.tree.Root.statements()
	ends := map[string]string{}
	e.root.walk(nil, func(i *Instance) {
		here := addrs.ModuleSteps(i.Path)
		for _, s := range statements {
			if s.module != i.Module {
				continue
			}
			from, to := slices.Concat(here, s.from[len(here):]), slices.Concat(here, s.to[len(here):])
			if exactly(from) == exactly(to) {
				found.Add(failure("Redundant move statement", fmt.Sprintf("This moves %s to itself.", addrs.Format(from)), &s.at))
				continue
			}
			if e.root.declares(from) {
				found.Add(failure("Moved object still exists", fmt.Sprintf("This moves %s away, which is still declared. Declare it as %s, or remove this block.", addrs.Format(from), addrs.Format(to)), &s.at))
			}
			for end, other := range map[string]string{"from " + exactly(from): exactly(to), "to " + exactly(to): exactly(from)} {
				if ends[end] != "" && ends[end] != other {
					found.Add(failure("Ambiguous move statements", fmt.Sprintf("Another block moves %s elsewhere, or something else to %s. An address can have one object, and an object one address.", addrs.Format(from), addrs.Format(to)), &s.at))
				}
				ends[end] = other
			}
		}
	})
	if _, cycle := order(statements); cycle != nil && !found.All.HasErrors() {
		var lines []string
		for _, s := range cycle {
			lines = append(lines, fmt.Sprintf("\n  - %s: %s", s.at, s))
		}
		found.Add(failure("Cyclic dependency in move statements",
			"Each of these moves continues another one of them, so that nothing ever arrives:"+strings.Join(lines, "")+
				"\nLet the last move of a chain end at an address that is still declared and that no other one starts from.", nil))
	}
	return found.All
}

// exactly is the text of an address that tells a whole call or resource from its one instance without a key.
func exactly(address []addrs.Step) string {
	if addrs.IsBlock(address) {
		return addrs.Format(address) + " (all)"
	}
	return addrs.Format(address)
}

// declares tells whether the module instance has what an address in it names: a whole call or resource, or one instance.
func (i *Instance) declares(address []addrs.Step) bool {
	first, rest := address[0], address[1:]
	if r := i.Module.Resources[first.Name]; r != nil {
		return first.Key == addrs.AllKeys || slices.ContainsFunc(i.Expand(r).Instances, func(rep Repetition) bool { return rep.Index == first.Key && !rep.unknown })
	}
	c := i.Module.Calls[strings.TrimPrefix(first.Name, "module.")]
	if c == nil || first.Key == addrs.AllKeys {
		return c != nil
	}
	return slices.ContainsFunc(i.Called(c), func(child *Instance) bool {
		return child.rep.Index == first.Key && !child.rep.unknown && (len(rest) == 0 || child.declares(rest))
	})
}
