package engine

import "github.com/hashicorp/terraform-plugin-go/tftypes"

// A new resource could be looked up by its name or range three times: in the plan, when the apply plans it again, and
// in Create. This file decides when a lookup is redundant. The search by ownership tags is never skipped.

const (
	// plannedNote, followed by a type, shows an apply that it has the plan's decisions for that type.
	plannedNote = "engine planned "
	// absentNote, followed by an instance, has the key under which the plan found nothing.
	absentNote = "engine absent "
)

// notePlanned must precede the other notes of a plan, so that it is lost whenever one of them is.
func (c *createPlan) notePlanned() {
	if key := plannedNote + c.fullName(); !c.walk.mutated.Load() && !c.walk.notes.has(key) {
		c.walk.Location.Memory.Note(key, "yes")
		c.walk.notes.put(key, "yes")
	}
}

// createDecides reports whether an apply is planning an instance again for which the plan showed no ID. The CLI then
// accepts any ID, so the lookup can be left to Create, which follows at once.
func (c *createPlan) createDecides(t tftypes.Type) bool {
	return c.walk.mutated.Load() && c.instance(c.plan) != "" &&
		c.plannedDecision(t) == "" && c.fromPlan(t, plannedNote+c.fullName()) != ""
}

// noteAbsent records that the name was free, for the resource's children and for the apply.
func (c *createPlan) noteAbsent(found lookupResult) {
	if !c.Exclusive || c.want.key == nil || c.want.skipName || !found.isEmpty() {
		return
	}
	c.walk.absent.put(c.resourceID(c.s, c.want.key), true)
	c.walk.Location.Memory.Note(absentNote+c.instance(c.plan), c.want.key.String())
}

// parentIsAbsent reports whether this plan has read that the parent does not exist, so that its child cannot.
func (c *createPlan) parentIsAbsent() bool {
	return c.want.key != nil && !c.walk.mutated.Load() &&
		c.walk.absent.has(resourceID{ourPrefix + c.ParentType(), c.regionOf(c.s), c.want.key[0]})
}

// awsDecides reports whether the create call can serve as the lookup, because AWS rejects a name in use and create then
// checks the resource that has it. The name must be expected to be free, so that a recovery sends no create call: this
// command has found it free, or has created the resource that contains it.
func (c *createApply) awsDecides() bool {
	switch {
	case !c.Exclusive || text(c.plan[attrID]) != "" || flag(c.plan[attrAdoptUnmarked]):
		return false
	case c.want.key != nil:
		return c.walk.Location.Memory.Planned(absentNote+c.instance(c.plan)) == c.want.key.String()
	}
	return refersTo(c.want.model, &c.walk.createdIDs)
}
