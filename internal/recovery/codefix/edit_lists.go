package codefix

import (
	"cmp"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
)

// This file edits the members of a list: elements of an expression, or nested blocks.

// without returns the elements of a list that another one lacks.
func without(list, other any) []any {
	return slices.DeleteFunc(slices.Clone(elementsOf(list)), func(e any) bool {
		return slices.ContainsFunc(elementsOf(other), func(o any) bool { return report.IsSame(e, o) })
	})
}

// setMembers removes the surplus members of a list and adds the missing ones. A member that resembles a missing one is edited in
// place, which keeps its references and comments.
func (c *cursor) setMembers(configured, live any, surplus, missing []any) error {
	n := c.node()
	isBlocks := n.isBlocks() || c.shape.IsBlock
	switch {
	case contains(configured, report.Unknown): // a missing member may be the one that is not known yet
		return notLiteral
	case !survivesWriting(missing):
		return notExact
	case n.isDynamic && !c.shape.IsSet, isBlocks && n.expr != nil, isBlocks && c.parent.node().block == nil:
		return notLiteral
	case !isBlocks && (n.list() == nil || isEmpty(live) && !c.shape.IsComputed):
		return c.set(configured, live)
	}
	indexes := make([]int, len(surplus))
	for k, value := range surplus {
		if indexes[k] = n.indexOfValue(value); indexes[k] < 0 || slices.Contains(indexes[:k], indexes[k]) {
			return notLiteral
		}
	}
	missing = slices.Clone(missing)
	var removed []int
	for k, value := range surplus {
		other := counterpart(value, missing, len(surplus) == 1)
		if other < 0 {
			removed = append(removed, indexes[k])
			continue
		}
		if err := c.element(indexes[k]).setMember(value, missing[other]); err != nil {
			return err
		}
		missing = slices.Delete(missing, other, other+1)
	}
	slices.Sort(removed)
	for _, index := range slices.Backward(removed) {
		if err := c.element(index).remove(); err != nil {
			return err
		}
	}
	for _, value := range missing {
		if err := c.addMember(value, elementsOf(live), isBlocks); err != nil {
			return err
		}
	}
	return nil
}

func (c *cursor) setMember(configured, live any) error {
	if n := c.node(); fieldsOf(configured) != nil && fieldsOf(live) != nil && (n.block != nil || n.object() != nil) {
		return c.setFields(fieldsOf(configured), fieldsOf(live))
	}
	return c.set(configured, live)
}

// counterpart returns the index of the missing member that has most of its values in common with a surplus one, or -1. The only
// surplus member and the only missing one are counterparts in any case.
func counterpart(surplus any, missing []any, isAlone bool) int {
	if isAlone && len(missing) == 1 {
		return 0
	}
	best, bestLead := -1, 0
	for n, other := range missing {
		lead := 0
		for name, value := range fieldsOf(other) {
			if !report.IsSame(fieldsOf(surplus)[name], value) {
				lead--
			} else if !isZero(value) {
				lead++
			}
		}
		if lead > bestLead {
			best, bestLead = n, lead
		}
	}
	return best
}

// addMember writes a member at the end of a set, and at its live index in a list.
func (c *cursor) addMember(value any, live []any, isBlock bool) error {
	n, outer := c.node(), c.parent.node()
	index := len(n.elements())
	if at := slices.IndexFunc(live, func(e any) bool { return report.IsSame(e, value) }); at >= 0 && !c.shape.IsSet {
		index = min(index, at)
	}
	if !isBlock {
		if n.list() == nil {
			return notExact
		}
		c.d.insert(insideOf(n.list()), index, expression(value, c.d.unit), false)
		return nil
	}
	if err := c.checkConflicts(); err != nil || outer.block == nil {
		return cmp.Or[error](err, notExact)
	}
	inside := c.d.bodyOf(outer.block)
	indexOf := func(start int) int {
		return slices.IndexFunc(inside.items, func(item span) bool { return item.from == start })
	}
	at := len(inside.items)
	switch lifecycle := outer.field("lifecycle"); {
	case index < len(n.blocks):
		at = indexOf(n.blocks[index].TypeRange.Start.Byte)
	case len(n.blocks) > 0:
		at = indexOf(n.blocks[index-1].TypeRange.Start.Byte) + 1
	case n.isDynamic:
		at = indexOf(n.at.Start.Byte) + 1
	case lifecycle.isBlocks():
		at = indexOf(lifecycle.at.Start.Byte)
	}
	c.d.insert(inside, at, blockText(c.name, c.shape, value, c.d.unit), true)
	return nil
}
