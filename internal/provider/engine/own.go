package engine

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file is what follows a create call. The id is in state before anything else is done; then the new object is read, marked where
// the call took no tags, and brought to what is planned.
//
// Two runs may make an object of one address at the same moment. Each looks and finds nothing, and where neither a name nor a token
// keeps AWS from it, each makes one. Nothing can prevent that, for tags are no lock. So the new object is read back by its marker in
// place of its id, which shows the other run's object too and costs no call more; and of the two the one with the older binding keeps
// the address, by which both runs decide alike.

// own records the new object in state, before any other call, so that a failure leaves a tainted entry and no orphan. Then it brings
// the object to what is planned.
func (c *creation) own(ctx context.Context, key Key) diag.Diagnostic {
	c.about.ID = c.idOf(key)
	c.walk.createdIDs.put(c.about.ID, true)
	c.walk.wrote(c.objectID(c.s, key))
	c.record(ctx, key, withoutUnknown(c.want.own))
	var l *live
	var denied row // counted from the first denial: the object may have been pending for long
	err := c.walk.until(ctx, func() (err error) {
		l, err = c.complete(ctx, key)
		if !isGone(err) {
			return err
		}
		flickers := errNotYet{"AWS shows it and denies it in turn"}
		if denied.exceeds(c.walk.pause(settlingLimit)) {
			return errTimeout{settlingLimit, flickers}
		}
		return flickers
	})
	var taken errTaken
	var gives errGivesWay
	switch {
	case errors.As(err, &taken):
		c.resp.State.Raw = none(c.resp.State.Raw)
		return Report(diagnostics.CreateReturnedExisting(c.about, taken.why))
	case errors.As(err, &gives):
		return c.losesAddress(c.s, gives.to, c.about)
	case err != nil:
		return Report(diagnostics.CreateNotFinished(c.about, awsclient.Reason(err)))
	}
	c.settled(ctx, l)
	if len(c.twins) > 0 {
		return Report(diagnostics.ConcurrentCreateWon(c.about, c.describe(c.s, c.twins...)))
	}
	return nil
}

// complete waits for the new object, verifies its marker, runs the updates that the create call could not carry, and finishes.
func (c *creation) complete(ctx context.Context, key Key) (*live, error) {
	if c.TakesToken && !c.marked { // the tags come next, before anything is waited for
		l, err := c.get(ctx, c.s, key)
		if err == nil {
			err = c.mark(ctx, l)
		}
		if err != nil {
			return nil, err
		}
	}
	l, err := c.readBack(ctx, key)
	if err == nil && c.Tagged() {
		err = c.mark(ctx, l)
	}
	if err != nil {
		return nil, err
	}
	for _, twin := range c.twins {
		if c.isOlder(twin, c.marker.Binding) {
			return nil, errGivesWay{twin}
		}
	}
	if l, err = c.apply(ctx, c.s, key, c.want.own, l, c.differences(ctx, c.want.own, l.Model)); err != nil {
		return nil, err
	}
	return l, c.finishUp(ctx, c.s, key, c.want.own)
}

// mark sees to it that the new object carries its tags: the create call may take none, or its service drop them. Until they were
// seen there, or written, the state says so: the entry of an object that was never marked can then be destroyed.
func (c *creation) mark(ctx context.Context, l *live) error {
	if err := c.ownAnswer(l); err != nil {
		return err
	}
	if _, err := c.writeTags(ctx, c.s, l, c.marker, knownTags(c.plan[attrTagsAll]), nil); err != nil {
		return err
	}
	if !c.marked {
		c.marked = true
		c.record(ctx, l.Key, withoutUnknown(c.want.own))
	}
	return nil
}

// readBack waits for the new object.
func (c *creation) readBack(ctx context.Context, key Key) (*live, error) {
	if !c.repeatable() {
		// A listing that fails, or that does not show the object yet, says nothing: it is then read by its id.
		if l, err := c.readByMarker(ctx); err == nil && l != nil && l.State == Ready {
			return c.completed(ctx, c.s, l)
		}
	}
	return c.untilReady(ctx, c.s, key, true)
}

// readByMarker lists what carries the address: the object of this very call, nil where it does not show, and those that have appeared
// since this create looked, which it keeps as twins.
func (c *creation) readByMarker(ctx context.Context) (own *live, _ error) {
	c.twins = nil
	filter := markers.Filter{Estates: []string{c.marker.Estate}, Address: c.tags[markers.AddressKeys[0]]}
	for l, err := range c.List(ctx, c.s, filter) {
		switch {
		case err != nil:
			return nil, err
		case markers.Observe(l.Tags, c.foldsCase()).Binding == c.marker.Binding:
			own = &l
		case c.isTwin(&l):
			c.twins = append(c.twins, &l)
		}
	}
	return own, nil
}

// isTwin tells whether an object is another run's, made for this address since this create looked.
func (c *creation) isTwin(l *live) bool {
	return !foreign(l, c.s) && l.State != Gone && !c.isApart(l) && !slices.Contains(c.seen, c.idOf(l.Key)) && !c.walk.deleted.has(c.objectID(c.s, l.Key)) &&
		markers.Classify(l.Tags, c.question(c.want.address)).Kind == markers.Ours && !c.isInState(l)
}

// isInState reports whether the state manages a resource. A listing can still show its address from before a move.
func (c *creation) isInState(l *live) bool {
	binding := markers.Observe(l.Tags, c.foldsCase()).Binding
	return slices.ContainsFunc(c.walk.bindings()[parentKey(c.Name(), c.idOf(l.Key))], func(b stateBinding) bool { return b.binding == binding })
}

// isOlder tells whether an object was bound before the one with this binding. Bindings begin with their time, and no two are
// equal, so that two runs agree whatever their clocks say. What has none was made by another tool, and decides nothing.
func (k *kind) isOlder(l *live, binding string) bool {
	theirs := markers.Observe(l.Tags, k.foldsCase()).Binding
	return theirs != "" && binding != "" && theirs < binding
}

// isApart tells whether the same run of test has made an object for another state.
func (r *managed) isApart(l *live) bool {
	return ownership.IsFromThisTest(r.walk.Place, markers.Observe(l.Tags, r.foldsCase()).Binding)
}

// errGivesWay says that another run has made an object of the address, and that it is the one.
type errGivesWay struct{ to *live }

func (e errGivesWay) Error() string { return "another run created " + e.to.Key.String() }

// errTaken says that a create call answered with an object that existed already and is not ours.
type errTaken struct{ why string }

func (e errTaken) Error() string { return "it existed already: " + e.why }

// ownAnswer refuses an object that carries another marker than this very call's: some services answer a create of an
// existing name, or a repeated token, with the object that is there. An unmarked one may have lost the tags of the call.
func (c *creation) ownAnswer(l *live) error {
	class := markers.Classify(l.Tags, c.question(c.want.address))
	switch o := class.Observed; {
	case foreign(l, c.s):
		return errTaken{foreignClass(l).Why}
	case o.Status == markers.StatusUntagged || o.Binding == c.marker.Binding:
		return nil
	case class.Kind == markers.Ours:
		return errTaken{"another run has created it (its tofu-binding is " + cmp.Or(o.Binding, "missing") + ")"}
	}
	return errTaken{class.Why}
}
