package engine

import (
	"fmt"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
)

// The locations of two states and of a test run.
var (
	here  = location.Location{ID: "s3/default/1"}
	there = location.Location{ID: "s3/new/2"}
	aTest = location.Location{ID: "test/default/3", Test: true}
)

// living returns an applied estate with each kind of type, whose state is at the location here. All of it can be
// recovered.
func living(t *testing.T) (*world, *core) {
	w := newWorld(t)
	c := newCore(t, w, Of(widgetType(w)), Of(gadgetType(w)), Of(jointType(w)))
	c.provider.Location = here
	c.set(atA, conf{"size": 1})
	c.set(atG, conf{"name": "g"})
	c.set(atJ, conf{"gadget": "g", "name": "j", "policy": "pq"})
	c.order = []string{atG, atA, atJ}
	c.mustApply()
	w.forget()
	return w, c
}

// fresh returns an empty state at another location, with the same configuration.
func fresh(c *core, at location.Location) *core {
	other := newCore(c.t, c.world, c.types...)
	other.provider, other.config, other.order = c.provider, c.config, c.order
	other.provider.Location = at
	return other
}

func TestNewStateAdoptsNothing(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	for _, a := range []string{atA, atG, atJ} {
		second := fresh(c, there)
		second.config = map[string]conf{a: c.config[a]}
		second.plan().wantError(t, "Resource managed by another state", `workspace "default" in backend "s3"`, `workspace "new"`, "estate = ", "TOFU_ON_EXISTING=adopt tofu apply")
	}
	if n := len(fresh(c, there).plan().errors()); n != 1 {
		t.Errorf("%d errors, wanted one for all objects", n)
	}
	w.wantNoWrites()

	// If the resources appear after the plan, the create itself fails.
	empty := newWorld(t)
	second := fresh(c, there)
	second.types = []Type{Of(widgetType(empty))}
	second.config = map[string]conf{atA: c.config[atA]}
	p := second.plan()
	empty.addWidget(1, marked(atA, markers.NewBinding(here.ID)))
	second.apply(p).wantError(t, "Resource managed by another state")
	empty.wantNoWrites()

	lost := fresh(c, here)
	lost.mustApply()
	w.wantNever("widget.Create")
	c.plan().wantWarning(t, "Resource managed by another state", atA, "later version of this state", "tofu state rm", "tofu apply")
}

func TestTestAdoptsNothing(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	test := fresh(c, aTest)
	p := test.plan()
	p.wantNone(t) // a test that only plans
	p.wantWarning(t, "Resource managed by another state", atA, "existed before this test", `estate = "prod-test"`)
	test.apply(p).wantError(t, "Resource managed by another state", atA)
	w.wantNoWrites()

	// A test restores the binding of what it adopts explicitly or through an import block, whatever the destroy mode
	// is.
	for _, mode := range []any{nil, "keep", "refuse"} {
		for _, imports := range []bool{false, true} {
			for _, arguments := range c.config {
				arguments["tofu_on_destroy"] = mode
			}
			c.mustApply()
			test = fresh(c, aTest)
			if test.provider.OnExisting = ownership.ExistingAdopt; imports {
				test.provider.OnExisting, test.imports = "", map[string]string{atA: c.id(atA), atG: "g", atJ: "g:j"}
			}
			test.mustApply()
			test.config[atA]["label"] = "changed by the test"
			test.mustApply()
			delete(test.config[atA], "label")
			test.mustApply()
			r := test.destroy()
			for _, a := range []string{atA, atG, atJ} {
				r.wantWarning(t, "NOT destroyed", a)
			}
			for _, kind := range []string{"widget", "gadget", "joint"} {
				w.wantNever(kind + ".Delete")
			}
			c.mustBeClean()
		}
	}
}

// A test has a state for each module that it applies. One of them ignores the resources of another with the same
// address.
func TestStatesOfOneTest(t *testing.T) {
	t.Parallel()
	w, setup := widgets(t, conf{"size": 1})
	setup.provider.Location = aTest
	setup.mustApply()
	main := fresh(setup, aTest)
	main.mustApply().wantQuiet(t)
	main.plan().wantQuiet(t)
	setup.plan().wantQuiet(t)
	main.destroy().wantQuiet(t)
	w.wantIDs("widget", setup.id(atA))
	setup.destroy().wantQuiet(t)
	w.wantIDs("widget")
}

// A block that was copied to a provider alias has the address of the original, which is in another process.
func TestAddressUnderTwoAliases(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	copied := fresh(c, here)
	copied.provider.Declared = func(markers.Address) runstate.Declaration { return runstate.Declaration{Count: 2} }
	copied.plan().wantError(t, "Duplicate address", atA)
	w.wantNoWrites()
}

// The resource in the state was deleted, and another has its address. The plan shows an adoption.
func TestAdoptionInPlaceOfADeletedResource(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	w.erase("widget", c.id(atA))
	other := w.addWidget(1, marked(atA, markers.NewBinding(here.ID)))
	p := c.plan()
	p.wantWarning(t, "will be adopted", other)
	p.wantText(atA, "id", other)
}

// Count instances shift by `state mv`. Each moves to an address that another resource still has, whose instance the
// plan may not have reached yet.
func TestCountInstancesShift(t *testing.T) {
	t.Parallel()
	for _, backwards := range []bool{false, true} {
		_, c := widgets(t, nil)
		c.provider.Location, c.backwards = here, backwards
		member := func(i int) string { return fmt.Sprintf("estate_widget.m[%d]", i) }
		for i := range 4 {
			c.set(member(i), conf{"size": 1})
		}
		c.mustApply()
		first := c.id(member(0))
		c.rename(member(0), "estate_widget.aside")
		for i := 1; i < 4; i++ {
			c.rename(member(i), member(i-1))
		}
		c.rename("estate_widget.aside", member(3))
		c.provider.Location = there // likewise after the directory was renamed
		p := c.plan()
		p.wantNone(t)
		c.apply(p).wantNone(t)
		c.mustBeClean()
		c.wantOwn(member(3), "widget", first)
	}
}
