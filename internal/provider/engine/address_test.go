package engine

import (
	"fmt"
	"testing"
)

func inferred(size int) conf { return conf{"size": size, attrAddress: nil} }

func widgetBlock(name string, size int, more string) string {
	return fmt.Sprintf("resource \"estate_widget\" %q {\nsize = %d\n%s\n}\n", name, size, more)
}

func TestAddressIsInferredAndFollowsARename(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	c.set(atA, inferred(1))
	c.set(atB, inferred(2))
	c.applyFiles(widgetBlock("a", 1, "") + widgetBlock("b", 2, ""))
	c.wantAddressTag(t, atA, atA)
	c.wantAddressTag(t, atB, atB)

	const atC = "estate_widget.c"
	c.rename(atA, atC)
	c.remove(atA)
	c.set(atC, inferred(1))
	w.forget()
	c.applyFiles(widgetBlock("c", 1, "") + widgetBlock("b", 2, ""))
	w.wantNever("widget.Create")
	c.wantAddressTag(t, atC, atC)
	c.wantSettled(widgetBlock("c", 1, "") + widgetBlock("b", 2, ""))
}

func TestEqualBlocksAreCreatedOneAtATime(t *testing.T) {
	t.Parallel()
	both := widgetBlock("a", 1, "") + widgetBlock("b", 1, "")
	w, c := widgets(t, nil)
	c.set(atA, inferred(1))
	c.set(atB, inferred(1))
	c.planFiles(both).wantError(t, "Missing tofu_address", atA, atB, "stamp -write")
	w.wantNoWrites()

	c.remove(atB)
	c.applyFiles(widgetBlock("a", 1, ""))
	c.set(atB, inferred(1))
	c.applyFiles(both)
	c.wantAddressTag(t, atB, atB)

	for _, recreate := range []func(){
		func() { c.force[atB] = true }, func() { c.taint(atB) }, func() { w.erase("widget", c.id(atB)) },
	} {
		old := c.id(atB)
		recreate()
		if c.applyFiles(both); c.id(atB) == old {
			t.Errorf("%s was not created again", old)
		}
		c.wantAddressTag(t, atB, atB)
	}
}

func TestNoAddressWithoutTheConfiguration(t *testing.T) {
	t.Parallel()
	w, c := widgets(t, nil)
	c.set(atA, inferred(1))
	c.plan().wantError(t, "Missing tofu_address", "stamp -write")
	c.planFiles("resource {").wantError(t, "Missing tofu_address", "could not load the configuration")
	c.planFiles(widgetBlock("a", 2, "")).wantError(t, "Missing tofu_address", "no instance that fits")
	w.wantNoWrites()
}

// Under ignore_changes, the CLI sends the state's tofu_address.
func TestIgnoredAddressFollowsARename(t *testing.T) {
	t.Parallel()
	block := func(name string) string {
		return widgetBlock(name, 1, "tofu_address = \"estate_widget."+name+"\"\nlifecycle { ignore_changes = all }")
	}
	_, c := widgets(t, nil)
	c.set(atA, conf{"size": 1})
	c.applyFiles(block("a"))
	c.rename(atA, atB)
	c.remove(atA)
	c.set(atB, conf{"size": 1, attrAddress: atA})
	c.applyFiles(block("b"))
	c.wantAddressTag(t, atB, atB)
	c.set(atB, conf{"size": 1})
	c.wantSettled(block("b"))
}

func TestReplacementDoesNotAdoptItsPredecessor(t *testing.T) {
	t.Parallel()
	block := widgetBlock("a", 1, "tofu_address = \"estate_widget.a\"\nlifecycle { create_before_destroy = true }")
	for name, ask := range map[string]func(*core){
		"-replace": func(c *core) { c.force[atA] = true },
		"taint":    func(c *core) { c.taint(atA) },
	} {
		w, c, old := appliedWidget(t)
		c.cbd[atA] = true
		ask(c)
		c.apply(c.planFiles(block)).wantQuiet(t)
		if w.wantIDs("widget", c.id(atA)); c.id(atA) == old {
			t.Errorf("%s has kept %s", name, old)
		}
	}
}
