package conformance

import (
	"slices"
	"testing"
)

// Recoverer is a Driver that also runs the recover command.
type Recoverer interface {
	Driver
	// Recover runs the command on what remains of a state, with -anywhere if OnExisting is "adopt". For import blocks
	// it then imports what they name, if there are any.
	Recover(Config, State, Output) Result
}

// Output is what the recover command produces.
type Output string

// The outputs.
const (
	StateFile    Output = "state"
	ImportBlocks Output = "import blocks"
)

// RunRecover checks the rules of recovery against both outputs of the recover command. Run checks them against a plain
// apply.
func RunRecover(t *testing.T, newDriver func(*testing.T) Recoverer) {
	runRecover(t, newDriver, func(rules []rule, _ int) []rule { return rules })
}

// RunRecoverOnce is RunRecover with one layout for each rule and output, as in RunOnce.
func RunRecoverOnce(t *testing.T, newDriver func(*testing.T) Recoverer) {
	runRecover(t, newDriver, oneLayoutEach)
}

func runRecover(t *testing.T, newDriver func(*testing.T) Recoverer, choose func(rules []rule, offset int) []rule) {
	for n, output := range []Output{StateFile, ImportBlocks} {
		t.Run(string(output), func(t *testing.T) {
			run(t, choose(slices.Concat(recoveryRules, remainingStateRules), n), func(t *testing.T) *directory {
				driver := newDriver(t)
				d := newDirectory(t, driver)
				d.recoverWith = func(c Config, s State) Result { return driver.Recover(c, s, output) }
				return d
			}, directly)
		})
	}
}

// recoveryRules hold by every route from a lost state to a new one.
var recoveryRules = []rule{
	{"recovery: a lost state", every, func(d *directory) {
		d.deploy().withoutState().recoversAll()
	}},
	{"recovery: a renamed estate", every, func(d *directory) {
		lost := d.deploy().withoutState()
		lost.Estate, lost.PreviousEstates = "store", []string{"shop"}
		lost.recoversAll()
	}},
	{"recovery: a moved block", every, func(d *directory) {
		d.deploy().withoutState().moved().recoversAll()
	}},
	{"recovery: a moved block in a renamed estate", every, func(d *directory) {
		lost := d.deploy().withoutState().moved()
		lost.Estate, lost.PreviousEstates = "store", []string{"shop"}
		lost.recoversAll()
	}},
	{"recovery: nothing of another estate", every, func(d *directory) {
		other := d.deploy().withoutState()
		other.Estate, other.OnExisting = "bank", "adopt"
		other.recoversNothingOf(d)
	}},
	{"recovery: no child of another estate", withChild, func(d *directory) {
		other := d.deploy().withoutState()
		other.Estate, other.Blocks = "bank", other.Blocks[1:]
		other.recoversNothingOf(d)
	}},
	{"recovery: another location only when asked", every, func(d *directory) {
		d.deploy().otherWorkspace().recoversNothingOf(d)
		d.otherWorkspace().moved().recoversNothingOf(d)
		other := d.otherWorkspace()
		other.OnExisting = "adopt"
		other.recover().writesOnlyTags()
		other.apply().writesOnlyTags()
		other.destroy().emptiesState().leaves(0)
	}},
	{"recovery: neither of two resources with one address", assigned, func(d *directory) {
		d.deploy().withoutState().with("on_existing", "create").apply().succeeds().leaves(2)
		o := d.withoutState().recover().writesNothing()
		o.require(o.Instances == 0, "an empty state")
	}},
}

// remainingStateRules hold for the command only. An apply with a remaining state is no recovery, and writes a child again.
var remainingStateRules = []rule{
	{"recovery: a moved block for a resource that remains in the state", withChild, func(d *directory) {
		child := d.Blocks[1]
		d.Blocks = d.Blocks[:1]
		remaining := d.deploy().state
		d.Blocks = append(d.Blocks, child)
		d.apply().succeeds()
		d.state = remaining
		d.moved().recoversAll()
	}},
}

// moved renames the first block with a moved block.
func (d *directory) moved() *directory {
	d.Blocks[0].Name, d.Blocks[0].MovedFrom = "renamed", d.Blocks[0].Name
	return d
}

// recover rebuilds the state by the route that is being checked.
func (d *directory) recover() outcome {
	if d.recoverWith == nil {
		return d.apply()
	}
	return d.record(d.recoverWith(d.Config, d.state))
}

func (d *directory) ids() (ids []string) {
	for _, r := range d.driver.Resources() {
		ids = append(ids, string(r.Kind)+" "+r.ID)
	}
	return slices.Sorted(slices.Values(ids))
}

// recoversAll requires that the state gets all resources of the account, and manages them after one apply.
func (d *directory) recoversAll() {
	d.t.Helper()
	before := d.ids()
	o := d.recover().writesOnlyTags()
	o.require(o.Instances == len(d.Blocks), "a complete state")
	d.apply().writesOnlyTags().require(slices.Equal(d.ids(), before), "the same resources")
	d.owns()
	d.destroy().emptiesState().leaves(0)
}

// recoversNothingOf requires that a recovery, and a destroy after it, leave another state's resources as they are.
func (d *directory) recoversNothingOf(owner *directory) {
	d.t.Helper()
	before, binding := d.ids(), owner.binding()
	if o := d.recover(); d.recoverWith != nil {
		o.writesNothing().require(o.Instances == 0, "an empty state")
	}
	d.destroy().emptiesState().require(slices.Equal(d.ids(), before) && owner.binding() == binding, "the same resources and binding")
	owner.owns()
}
