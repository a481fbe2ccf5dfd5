package engine

import (
	"fmt"
	"testing"
)

// setNamed declares the members of estate_gadget.list with these names, and returns their block.
func (c *core) setNamed(names ...string) string {
	for n, name := range names {
		c.set(fmt.Sprintf("estate_gadget.list[%d]", n), conf{"name": name})
	}
	return fmt.Sprintf("resource \"estate_gadget\" \"list\" {\ncount = %d\nname = local.names[count.index]\n}\n", len(names))
}

func TestInsertIntoACountedList(t *testing.T) {
	t.Parallel()
	for _, backwards := range []bool{false, true} {
		w := newWorld(t)
		c := newCore(t, w)
		c.backwards = backwards
		c.applyFiles(c.setNamed("a", "b"))
		c.planFiles(c.setNamed("a", "b", "b")).wantError(t, "Resource has another owner")
		c.applyFiles(c.setNamed("z", "a", "b"))
		w.wantIDs("gadget", "a", "b", "z")
	}
}

func TestCreateBeforeItsNameIsFree(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := newCore(t, w)
	c.applyFiles(c.setNamed("a"))
	block := c.setNamed("z", "a")
	c.backwards = true // the new instance comes first, and nothing runs while it waits
	c.apply(c.planFiles(block)).wantError(t, "Name in use", "estate_gadget.list[0]", "apply again")
	c.applyFiles(block)
	w.wantIDs("gadget", "a", "z")
}
