package codefix

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file tells the user what to change where the diff has no edit.

func (p *proposer) adviceFor(c *change, part report.Part, all []*change) string {
	switch service := report.Service(c.of.Type); {
	case c.Argument == "" && len(c.of.Changes) > 0:
		return "The plan does not show which value forces the replacement. Compare these arguments in the plan, or add them to ignore_changes."
	case c.Argument == "" || c.of.resource == nil:
		return "No value prevents this. The instance is tainted, or the apply changes something in its replace_triggered_by."
	case c.Kind == report.NotKnown:
		return p.adviseUnknown(c, all)
	case c.Kind == report.NotReturned:
		return "No value can match. " + ignoreAdvice(c)
	case c.isMasked() && c.Replaces:
		return "The value may be a secret. Look it up in " + service + ", and set it. " + ignoreAdvice(c)
	case c.isMasked() && part.Live != nil:
		return "The value may be a secret. To keep it, look it up in " + service + ", and set it."
	case c.isMasked():
		return "The value may be a secret, so it is neither shown nor written."
	case c.isOnlyDefault() && c.Replaces:
		return onlyDefault(c.of.Type).Error() + " " + ignoreAdvice(c)
	case c.isOnlyDefault():
		return onlyDefault(c.of.Type).Error()
	case !part.Member && argumentOf(c.of.resource, c.Argument).isBlocks() && len(part.Steps) == 0:
		return "Put the " + c.Argument + " blocks in the order that " + service + " has."
	case c.isDefaultTag() && part.Live == nil:
		return "The apply adds this tag from the provider's default_tags."
	case c.isDefaultTag():
		return "To keep the live value, set " + part.Path + " = " + shown(part.Live) + " in this block, or change the provider's default_tags."
	}
	if n, rest, _ := c.written(); part.Member && part.Live == nil && len(rest) == 0 && !c.of.module.IsFetched && n.isBlocks() {
		if index := n.indexOfValue(part.Configured); index >= 0 && len(c.parts) == 1 && !p.hasSiblings(c.of) {
			return strings.TrimSpace("Remove the " + n.blocks[index].Type + " block at " + p.line(n.blocks[index].TypeRange) + ". " + c.obstacle)
		}
	}
	if cause := p.causeOf(c, all); cause != nil && cause.isEdited {
		return "It uses " + cause.Argument + " of " + cause.of.Address + ", which the diff changes."
	} else if cause != nil {
		return "It uses " + cause.Argument + " of " + cause.of.Address + ", so change that first."
	}
	return strings.TrimSpace(p.adviseValue(c, part) + " " + c.obstacle)
}

// ignoreAdvice is the last resort against a replacement.
func ignoreAdvice(c *change) string {
	if c.of.module.IsFetched {
		return "To keep the resource as it is, add " + c.Argument + " to ignore_changes in a copy of the module."
	}
	return "To keep the resource as it is, add " + c.Argument + " to ignore_changes."
}

// adviseUnknown names the instances that the apply must create or change before a value is known.
func (p *proposer) adviseUnknown(c *change, all []*change) string {
	var causes []string
	isPrevented := true
	for _, i := range p.pendingSourcesOf(c) {
		causes = append(causes, i.Address)
		isPrevented = isPrevented && i.isReplaced() &&
			!slices.ContainsFunc(all, func(other *change) bool { return other.of == i && other.Replaces && !other.isEdited })
	}
	if len(causes) > 0 && isPrevented {
		return "It depends on " + problem.List(causes) + ", whose replacement the diff prevents."
	}
	if len(causes) == 0 {
		causes = c.DependsOn
	}
	if len(causes) == 0 {
		return "It uses a value that is read or computed during the apply. " + ignoreAdvice(c)
	}
	return "It depends on " + problem.List(causes) + ", which the apply creates or replaces. Resolve that first."
}

// pendingSourcesOf returns the instances that make the value of a change unknown. The references name only blocks, so the module
// instance and the live value tell which of a block's instances are meant.
func (p *proposer) pendingSourcesOf(c *change) []*instance {
	var pending, named []*instance
	for _, i := range p.instances {
		isPending := i.Action == report.Create || i.isReplaced() || !i.isSettled()
		if i == c.of || !isPending || !slices.Contains(c.DependsOn, configuration.BlockOf(i.address)) || areInSiblingModules(i, c.of) {
			continue
		}
		if pending = append(pending, i); i.ID != "" && slices.Contains(elementsOf(c.Live), any(i.ID)) {
			named = append(named, i)
		}
	}
	if len(named) > 0 && len(named) == len(elementsOf(c.Live)) {
		return named
	}
	return pending
}

// areInSiblingModules reports whether two instances are in different instances of one module call, and so cannot use each other.
func areInSiblingModules(a, b *instance) bool {
	for n, step := range a.address.Module {
		if n >= len(b.address.Module) || b.address.Module[n].Name != step.Name {
			break
		}
		if b.address.Module[n].Index != step.Index {
			return true
		}
	}
	return false
}

// causeOf returns another change whose live value would flow into the argument of this one, or nil.
func (p *proposer) causeOf(c *change, all []*change) *change {
	if p.causes == nil {
		p.causes = map[use][]*change{}
		for _, other := range all {
			if text, _ := other.parts[0].Live.(string); text != "" && other.of.resource != nil { // other values are too common to show a cause
				for _, u := range p.usesOf(other) {
					p.causes[u] = append(p.causes[u], other)
				}
			}
		}
	}
	live := fmt.Sprint(c.parts[len(c.parts)-1].Live)
	for _, other := range p.causes[use{c.of, c.Argument}] {
		if other.of != c.of && !areInSiblingModules(other.of, c.of) && strings.Contains(live, fmt.Sprint(other.parts[0].Live)) {
			return other
		}
	}
	return nil
}

// adviseValue names the value that is needed, and the line that it comes from.
func (p *proposer) adviseValue(c *change, part report.Part) string {
	if part.Live == "" && !part.Member && !hasDefaultLabel(c.of.Type, c.Argument) { // the provider reads an unset text as ""
		part.Live = nil
	}
	n, rest, at := c.written()
	o := origin{name: part.Path, at: at, forEach: c.of.resource.ForEach, isFetched: c.of.module.IsFetched, isRemoval: part.Live == nil}
	o.in, o.rep = p.scopeOf(c.of)
	isFollowable := n.expr != nil && !slices.ContainsFunc(rest, func(s report.Step) bool { return s.Name == "" || s.Label != "" })
	if isFollowable {
		for _, s := range rest {
			o.keys = append(o.keys, cty.StringVal(s.Name))
		}
		o.expr, o.name = n.expr, strings.TrimSuffix(part.Path, pathText(o.keys...))
	}
	o.isUnset = o.isRemoval && !part.Member
	o.isElement = o.isUnset && len(o.keys) > 0
	start := o
	o = p.follow(o, 0)
	// The keys that are left belong to the name only where the expression is still the place's whole value.
	name, where := o.name+pathText(o.keys...), p.line(o.at)
	if o.at == start.at && o.within == "" {
		name = part.Path
	}
	isComputed := n.isDynamic || n.expr != nil && !isFollowable && !n.isLiteral()
	if o.expr != nil {
		isComputed = !node{expr: o.expr}.isLiteral() && (len(o.keys) == 0 || node{expr: o.expr}.object() == nil)
	}
	if o.isElement && len(o.keys) == 0 { // the element goes, whatever computes its value
		isComputed = false
	}
	result := goal(name, part)
	if len(c.parts) > 1 { // one sentence for all members of a list
		result = name + " has the same members as in " + report.Service(c.of.Type)
	}
	switch {
	case o.isFetched:
		return p.adviseInputs(c, part, o, n)
	case isComputed && p.hasSiblings(c.of):
		return fmt.Sprintf("Change the expression at %s so that %s for this instance.", where, result) + o.sharing()
	case isComputed:
		return fmt.Sprintf("Change the expression at %s so that %s.", where, result) + o.sharing()
	case o.isInWorkspace:
		where = "in the workspace in HCP Terraform, or in its variable sets"
	case o.isOption:
		where = "where -var or TF_VAR_" + strings.TrimPrefix(o.name, "var.") + " sets it"
	case o.within != "":
		where = o.within + ", " + where
	default:
		where = "at " + where
	}
	return action(name, part) + " " + where + "." + p.caveat(c, o, start)
}

// sharing warns of the other uses of a variable or a local value that a value has been followed through.
func (o origin) sharing() string {
	if o.shared == "" {
		return ""
	}
	return " Other arguments use " + o.shared + " too."
}

// caveat warns that a place which a value has been followed to reaches further than the instance.
func (p *proposer) caveat(c *change, o, start origin) string {
	isRepeated := c.of.resource.Count != nil || c.of.resource.ForEach != nil
	switch {
	case o.shared != "":
		return o.sharing()
	case o.at != start.at && !o.isPerInstance && isRepeated && p.hasSiblings(c.of):
		return " The block's other instances use that value too."
	}
	return ""
}

// action is the start of a sentence that tells the user to make a change at a named place.
func action(name string, part report.Part) string {
	switch {
	case part.Member && part.Live == nil:
		return "Remove " + shown(part.Configured) + " from " + name
	case part.Member:
		return "Add " + shown(part.Live) + " to " + name
	case part.Live == nil:
		return "Remove " + name
	}
	return "Set " + name + " = " + inline(part.Live)
}

// goal is a clause that describes the result of a change.
func goal(name string, part report.Part) string {
	switch {
	case part.Member && part.Live == nil:
		return name + " lacks " + shown(part.Configured)
	case part.Member:
		return name + " has " + shown(part.Live)
	case part.Live == nil:
		return name + " is not set"
	}
	return name + " is " + inline(part.Live)
}

// adviseInputs is for a value that a downloaded module computes or fixes. It names the inputs that the value depends on, in the
// last module block that the user has written.
func (p *proposer) adviseInputs(c *change, part report.Part, o origin, n node) string {
	m, expressions := c.of.module, []hcl.Expression{n.expr}
	if o.in != nil && (o.in.Module != m || o.expr != nil) {
		m, expressions = o.in.Module, []hcl.Expression{o.expr}
	}
	for _, b := range c.of.resource.Blocks {
		if forEach := b.Body.Attributes["for_each"]; n.isDynamic && forEach != nil && typeOf(b) == c.Argument {
			expressions = append(expressions, forEach.Expr)
		}
	}
	var inputs []string
	var call *configuration.Call
	for call == nil || m.IsFetched {
		inputs = nil
		for _, e := range expressions {
			if e != nil {
				inputs = append(inputs, inputsOf(m, e, map[string]bool{})...)
			}
		}
		caller := p.tree.Root
		for _, name := range m.Path[:len(m.Path)-1] {
			caller = caller.Children[name]
		}
		m, call, expressions = caller, caller.Calls[m.Path[len(m.Path)-1]], nil
		for _, name := range inputs {
			if a := call.Args[name]; a != nil {
				expressions = append(expressions, a.Expr)
			}
		}
	}
	if len(inputs) == 0 {
		return fmt.Sprintf("The downloaded module %q (%s) has no input for this. Use a copy of it in which %s.",
			call.Name, p.line(call.Range), goal(part.Path, part))
	}
	return fmt.Sprintf("Change the inputs of module %q, %s, so that %s. The module computes it from %s.",
		call.Name, p.line(call.Range), goal(part.Path, part), problem.List(inputs))
}
