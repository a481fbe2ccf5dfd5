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

// This file completes a resource after its create call. The ID is saved in the state first. Then the resource is read,
// tagged if the call took no tags, and updated to match the plan.
//
// Two runs can create a resource for one address at the same time: both lookups find nothing, and AWS accepts both
// calls unless a name or token prevents it. Tags are not a lock, so this can only be detected. The new resource is
// therefore read back by its ownership tags instead of its ID, which shows the other run's resource at no extra cost.
// The one with the older binding keeps the address, so both runs reach the same decision.

// finishCreate saves the new resource in the state before any other call, so that a failure leaves a tainted instance
// and not an orphan. Then it updates the resource to match the plan.
func (c *createApply) finishCreate(ctx context.Context, key Key) diag.Diagnostic {
	c.about.ID = c.idOf(key)
	c.walk.createdIDs.put(c.about.ID, true)
	c.walk.wrote(c.resourceID(c.s, key))
	c.saveState(ctx, key, withoutUnknown(c.want.model))
	var l *live
	var notFound streak // counted from the first "not found", because the resource may have been pending for long
	err := c.walk.until(ctx, func() (err error) {
		l, err = c.configureNew(ctx, key)
		if !isNotFound(err) {
			return err
		}
		inconsistent := errNotYet{"AWS finds it in some calls and not in others"}
		if notFound.exceeds(c.walk.pause(settlingLimit)) {
			return errTimeout{settlingLimit, inconsistent}
		}
		return inconsistent
	})
	var preexisting errPreexisting
	var lost errLostRace
	switch {
	case errors.As(err, &preexisting):
		c.resp.State.Raw = nullOf(c.resp.State.Raw)
		return Report(diagnostics.CreateReturnedExisting(c.about, preexisting.why))
	case errors.As(err, &lost):
		return c.lostRace(c.s, lost.winner, c.about)
	case err != nil:
		return Report(diagnostics.CreateNotFinished(c.about, awsclient.Reason(err)))
	}
	c.saveFinal(ctx, l)
	if len(c.concurrent) > 0 {
		return Report(diagnostics.ConcurrentCreateWon(c.about, c.describe(c.s, c.concurrent...)))
	}
	return nil
}

// configureNew waits for the new resource, verifies its ownership tags, and runs the remaining updates and Finish.
func (c *createApply) configureNew(ctx context.Context, key Key) (*live, error) {
	if c.TakesToken && !c.tagsWritten { // write the tags before waiting for anything
		l, err := c.get(ctx, c.s, key)
		if err == nil {
			err = c.ensureTags(ctx, l)
		}
		if err != nil {
			return nil, err
		}
	}
	l, err := c.readBack(ctx, key)
	if err == nil && c.Tagged() {
		err = c.ensureTags(ctx, l)
	}
	if err != nil {
		return nil, err
	}
	for _, other := range c.concurrent {
		if c.isOlder(other, c.marker.Binding) {
			return nil, errLostRace{other}
		}
	}
	if l, err = c.applyUpdates(ctx, c.s, key, c.want.model, l, c.differences(ctx, c.want.model, l.Model)); err != nil {
		return nil, err
	}
	return l, c.runFinish(ctx, c.s, key, c.want.model)
}

// ensureTags writes any missing tags, because a create call may not accept them or the service may drop them. Until the
// tags are read or written, the state records that, so that a resource that never got them can be destroyed.
func (c *createApply) ensureTags(ctx context.Context, l *live) error {
	if err := c.checkIsNew(l); err != nil {
		return err
	}
	if _, err := c.writeTags(ctx, c.s, l, c.marker, c.tags, nil); err != nil {
		return err
	}
	if !c.tagsWritten {
		c.tagsWritten = true
		c.saveState(ctx, l.Key, withoutUnknown(c.want.model))
	}
	return nil
}

// readBack waits until the new resource is ready.
func (c *createApply) readBack(ctx context.Context, key Key) (*live, error) {
	if !c.repeatable() {
		// A listing that fails or lacks the resource proves nothing, so fall back to reading it by ID.
		if l, err := c.readByTags(ctx); err == nil && l != nil && l.State == Ready {
			return c.completed(ctx, c.s, l)
		}
	}
	return c.untilReady(ctx, c.s, key, true)
}

// readByTags lists the resources with the address. It returns the one with this call's binding, or nil, and records
// those that have appeared since the lookup as concurrent.
func (c *createApply) readByTags(ctx context.Context) (created *live, _ error) {
	c.concurrent = nil
	filter := markers.Filter{Estates: []string{c.marker.Estate}, Address: c.tags[markers.AddressKeys[0]]}
	for l, err := range c.List(ctx, c.s, filter) {
		switch {
		case err != nil:
			return nil, err
		case markers.Observe(l.Tags, c.foldsCase()).Binding == c.marker.Binding:
			created = &l
		case c.isConcurrentCreate(&l):
			c.concurrent = append(c.concurrent, &l)
		}
	}
	return created, nil
}

// isConcurrentCreate reports whether another run has created the resource for this address since the lookup.
func (c *createApply) isConcurrentCreate(l *live) bool {
	return !foreign(l, c.s) && l.State != Gone && !c.isFromThisTest(l) && !slices.Contains(c.seen, c.idOf(l.Key)) &&
		!c.walk.deleted.has(c.resourceID(c.s, l.Key)) &&
		markers.Classify(l.Tags, c.tagQuery(c.want.address)).Kind == markers.Ours && !c.hasStoredBinding(l)
}

// isOlder reports whether a resource's binding precedes the given one. Bindings start with their time and are unique,
// so two runs agree even if their clocks do not. A resource without a binding is from another tool, and never wins.
func (k *kind) isOlder(l *live, binding string) bool {
	theirs := markers.Observe(l.Tags, k.foldsCase()).Binding
	return theirs != "" && binding != "" && theirs < binding
}

// isFromThisTest reports whether the same test command created the resource for another of its states.
func (r *managedResource) isFromThisTest(l *live) bool {
	return ownership.IsFromThisTest(r.walk.Location, markers.Observe(l.Tags, r.foldsCase()).Binding)
}

// errLostRace means that another run created a resource for the address and keeps it.
type errLostRace struct{ winner *live }

func (e errLostRace) Error() string { return "another run created " + e.winner.Key.String() }

// errPreexisting means that the create call returned an existing resource with another owner.
type errPreexisting struct{ why string }

func (e errPreexisting) Error() string { return "it existed already: " + e.why }

// checkIsNew rejects a resource whose ownership tags are not from this call. Some services respond to an existing name
// or a repeated token with the existing resource. An untagged one passes, because the call's tags may have been
// dropped.
func (c *createApply) checkIsNew(l *live) error {
	class := markers.Classify(l.Tags, c.tagQuery(c.want.address))
	switch o := class.Observed; {
	case foreign(l, c.s):
		return errPreexisting{foreignClass(l).Why}
	case o.Status == markers.StatusUntagged || o.Binding == c.marker.Binding:
		return nil
	case class.Kind == markers.Ours:
		return errPreexisting{"another run has created it (its tofu-binding is " + cmp.Or(o.Binding, "missing") + ")"}
	}
	return errPreexisting{class.Why}
}
