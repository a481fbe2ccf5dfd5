package codefix

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file decides which changes are edited. An edit must be right for every instance that it reaches.

// editAll edits the changes that can be edited, and notes the obstacle of each other one.
func (p *proposer) editAll(changes []*change) {
	type edit struct {
		block position
		key   string
	}
	groups, order := map[edit][]*change{}, []edit{}
	for _, c := range changes {
		if c.of.resource == nil || c.Kind != report.OtherValue || c.isMasked() || c.isDefaultTag() || c.of.module.IsFetched {
			continue
		}
		e := edit{p.positionOf(c.of.resource.Range), c.key()}
		if groups[e] == nil {
			order = append(order, e)
		}
		groups[e] = append(groups[e], c)
	}
	for _, e := range order {
		err := p.edit(groups[e])
		for _, c := range groups[e] {
			if c.isEdited = err == nil; err != nil {
				c.obstacle = err.Error()
			}
		}
	}
}

// edit makes a change that some instances of one block have in common.
func (p *proposer) edit(same []*change) error {
	c := same[0]
	at := definitionOf(c.of.resource, c.Argument)
	f := p.file(at.Filename)
	if why := p.whyNotOwn(f); why != "" {
		return obstacle(why)
	}
	if err := checkOverrides(c, at); err != nil {
		return err
	}
	d := f.draftOf(f.blockAt(at.Start.Byte))
	before := *d
	err := d.edit(c)
	if err == nil { // the advice for an expression needs no word about other instances
		if why := cmp.Or(p.whySiblingsObject(same), p.whyDependentsObject(same)); why != "" {
			err = obstacle(why)
		}
	}
	if err != nil {
		*d = before
	}
	return err
}

// argumentOf returns the effective argument of a resource, which an override file may have.
func argumentOf(r *configuration.Resource, name string) node {
	if a := r.Args[name]; a != nil {
		return node{expr: a.Expr, at: a.NameRange}
	}
	return blocksNamed(r.Blocks, name)
}

// definitionOf returns where an argument is set, or the resource's block if it is not.
func definitionOf(r *configuration.Resource, name string) hcl.Range {
	if n := argumentOf(r, name); n.exists() {
		return n.at
	}
	return r.Range
}

// checkOverrides returns an obstacle if what another file sets in the block would spoil an edit.
func checkOverrides(c *change, at hcl.Range) error {
	r := c.of.resource
	if at.Filename != r.Range.Filename && isEmpty(c.Live) {
		return obstacle("Removing it from the override file would bring back any value that it overrides.")
	}
	for name, a := range r.Args {
		if a.Range.Filename != at.Filename && at == r.Range && conflict(c.Argument, name) {
			return conflictWith(name)
		}
	}
	return nil
}

// whySiblingsObject returns a sentence if the block has an instance that is not known to need the change, or else "".
func (p *proposer) whySiblingsObject(same []*change) string {
	first := same[0].of
	at, needs := p.positionOf(first.resource.Range), map[*instance]bool{}
	for _, c := range same {
		needs[c.of] = true
	}
	for _, other := range p.byBlock[at] {
		if !needs[other] && !other.isLeaving() {
			return "The block also declares " + other.Address + ", so make the change only for this instance" + howToVary(first)
		}
	}
	// A failed plan hides instances, and the state has those that a moved block renames under their old addresses.
	isRepeated := first.resource.Count != nil || first.resource.ForEach != nil || len(first.address.Module) > 0
	for _, other := range p.instances {
		isModule := other.Type == "" || other.address.Type == ""
		if isRepeated && other.resource == nil && !other.isLeaving() && (isModule || other.Type == first.Type) {
			return "The block may also declare " + other.Address + ", so make the change only for this instance" + howToVary(first)
		}
	}
	return ""
}

// howToVary ends a sentence with a way to give one instance of a block its own value.
func howToVary(i *instance) string {
	switch {
	case i.resource.ForEach != nil:
		return ", for example with a value in the for_each map, or a condition on each.key."
	case i.resource.Count != nil:
		return ", for example with a condition on count.index."
	}
	return ", for example with an input variable of the module."
}

func (i *instance) isLeaving() bool { return i.Action == report.Destroy || i.Action == report.Forget }

// attribute is an attribute of the instances of a block, which is named as in configuration.Source.
type attribute struct{ block, name string }

// use is an argument that an attribute may flow into.
type use struct {
	by       *instance
	argument string
}

// usesOf returns the arguments of existing resources that the argument of a change may flow into.
func (p *proposer) usesOf(c *change) []use {
	if p.uses == nil {
		p.uses = map[attribute][]use{}
		references, sources := configuration.NewReferences(p.tree), map[attribute][]configuration.Source{}
		for _, i := range p.instances {
			if i.resource == nil || !i.isSettled() || i.Action == report.Create || i.isLeaving() {
				continue
			}
			for _, name := range argumentNames(i.resource) {
				own := attribute{configuration.BlockOf(i.address), name}
				if _, isKnown := sources[own]; !isKnown {
					sources[own] = references.Sources(i.address, name)
				}
				for _, s := range sources[own] {
					from := attribute{s.Block, s.Attribute}
					p.uses[from] = append(p.uses[from], use{i, name})
				}
			}
		}
	}
	return p.uses[attribute{configuration.BlockOf(c.of.address), c.Argument}]
}

func argumentNames(r *configuration.Resource) (names []string) {
	for name := range r.Args {
		names = append(names, name)
	}
	for _, b := range r.Blocks {
		names = append(names, typeOf(b))
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// whyDependentsObject returns a sentence if the value flows into an argument that agrees with AWS as it is, or else "".
func (p *proposer) whyDependentsObject(same []*change) string {
	for _, c := range same {
		for _, u := range p.usesOf(c) {
			isIgnored := slices.ContainsFunc(u.by.resource.Ignored, func(name string) bool { return name == u.argument || name == "all" })
			if !isIgnored && !slices.Contains(u.by.Changes, u.argument) {
				return "That would also change " + u.argument + " of " + u.by.Address + ", so give that argument its own value first."
			}
		}
	}
	return ""
}

// hasSiblings reports whether the block of an instance declares other instances.
func (p *proposer) hasSiblings(i *instance) bool {
	return len(p.byBlock[p.positionOf(i.resource.Range)]) > 1
}
