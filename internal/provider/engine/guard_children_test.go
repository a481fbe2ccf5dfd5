package engine

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

type fakeRun struct {
	state   tfstate.State
	changes []tfplan.Change
	err     error
}

func (r *fakeRun) State() (*tfstate.State, error)    { return &r.state, r.err }
func (r *fakeRun) Changes() ([]tfplan.Change, error) { return r.changes, r.err }

// beginCommand lets the provider read the state as it is now.
func (c *core) beginCommand() *fakeRun {
	r := &fakeRun{}
	for address, e := range c.entries {
		r.state.Objects = append(r.state.Objects, tfstate.Object{
			Address: sure(markers.Parse(address)), Attributes: sure(json.Marshal(jsonOf(c.t, e.current.value))),
			Private: e.current.private, Tainted: e.current.tainted,
		})
	}
	c.provider.Run = r
	return r
}

// outdated returns a state whose resources a newer one has adopted.
func outdated(t *testing.T) (*world, *core) {
	w, old := living(t)
	fresh(old, here).mustApply()
	w.forget()
	old.beginCommand()
	return w, old
}

func TestChildrenOfAFencedParent(t *testing.T) {
	t.Parallel()
	t.Run("destroy", func(t *testing.T) {
		w, c := outdated(t)
		c.refresh = false
		c.destroy().wantWarning(t, "NOT destroyed", "g:j", "its parent "+atG)
		w.wantNoWrites()
	})
	t.Run("update, then the advice", func(t *testing.T) {
		w, c := outdated(t)
		c.config[atJ]["policy"] = "other"
		c.apply(c.plan()).wantError(t, "Parent owned by another state", "tofu state rm '"+atG)
		w.wantNoWrites()
		c.lose(atG)
		c.beginCommand()
		c.mustApply()
	})
	t.Run("create", func(t *testing.T) {
		w, c := outdated(t)
		w.erase("joint", "g:j")
		c.plan().wantError(t, "Parent owned by another state")
	})
	t.Run("unreadable state", func(t *testing.T) {
		w, c := outdated(t)
		c.beginCommand().err = errors.New("locked")
		c.remove(atJ)
		c.provider.Location.Memory = handoff.NewLocalMemory(t.TempDir())
		p := c.plan()
		c.provider.Location.Memory = c.provider.Location.Memory.Fork()
		c.apply(p).wantWarning(t, "NOT destroyed", "g:j")
		w.wantNoWrites()
	})
}

func TestChildrenOfAnOwnParent(t *testing.T) {
	t.Parallel()
	for _, replaced := range []bool{false, true} {
		w, c := living(t)
		c.beginCommand()
		c.force[atG] = replaced
		c.config[atJ]["policy"] = "other"
		c.mustApply()
		c.beginCommand()
		c.destroy().wantNone(t)
		w.wantIDs("joint")
	}
}
