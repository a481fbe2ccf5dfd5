package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// adopt writes a new binding to an existing resource, updates the attributes that differ, and then saves the state. A
// failure saves no state, because the instance would be tainted and the next apply would destroy the recovered
// resource. Its ownership tags remain, so the next apply adopts it again.
func (c *createApply) adopt(ctx context.Context, d decision) diag.Diagnostic {
	c.about.ID = c.idOf(d.adopt.live.Key)
	// Values that were unknown in the plan can lead two concurrent creates to the same resource.
	if other, taken := c.walk.reserved.put(c.resourceID(c.s, d.adopt.live.Key), c.about.Address); taken && c.Tagged() {
		return Report(diagnostics.AdoptedTwice(c.about, other))
	}
	if text(c.plan[attrID]) == "" { // the plan did not show this adoption
		c.walk.adopted.put(c.resourceID(c.s, d.adopt.live.Key), c.about.Address)
		c.resp.Diagnostics.Append(c.adoptionWarning(d), c.adoptionChanges(ctx, d.adopt.live))
	}
	before, err := c.recheck(ctx, d.adopt.live)
	if isNotFound(err) { // the listing was stale
		return Report(diagnostics.PlannedGone(c.about, c.about.ID))
	}
	if err == nil {
		err = c.retagSpare(ctx, before)
	}
	var l *live
	if err == nil {
		l, err = c.bindAndUpdate(ctx, before, d.adopt.interrupted)
	}
	if err != nil {
		return Report(diagnostics.AdoptionFailed(c.about, awsclient.Reason(err)))
	}
	c.tagsWritten, c.borrowedFrom = true, c.borrowedBinding(before)
	c.walk.wrote(c.resourceID(c.s, l.Key))
	c.saveFinal(ctx, l)
	return nil
}

// adoptionWarning announces an adoption.
func (a *lookup) adoptionWarning(d decision) diag.Diagnostic {
	return Report(diagnostics.WillAdopt(a.about, diagnostics.Adoption{
		Resource: d.adopt.Candidate, Tied: candidates(d.tied), Beside: candidates(d.beside),
		Tagged: d.adopt.Class.Kind == markers.Ours, FixedName: a.want.uniqueName, MayBeReplacement: !a.walk.sharesNotes(),
	}))
}

// recheck reads the tags of a listed resource again, because the listing may be minutes old and the owner may have
// changed. Resources of the other tiers have just been read.
func (c *createApply) recheck(ctx context.Context, found *live) (*live, error) {
	if c.Tier != ByTags {
		return found, nil
	}
	now, err := c.get(ctx, c.s, found.Key)
	if err != nil {
		return nil, fmt.Errorf("reading it before the adoption: %w", err)
	}
	was, is := markers.Classify(found.Tags, c.tagQuery(c.want.address)), markers.Classify(now.Tags, c.tagQuery(c.want.address))
	if foreign(now, c.s) || now.State == Gone || now.State == Failed || was.Kind != is.Kind {
		return nil, fmt.Errorf("it has changed since the lookup, and was not modified: %s", cmp.Or(is.Why, reasonOf(now)))
	}
	current := withModel(*now, found.Model)
	current.Partial = found.Partial
	return &current, nil
}

// bindAndUpdate writes the ownership tags, with a new binding, and the planned tags. Then it updates the resource.
func (c *createApply) bindAndUpdate(ctx context.Context, before *live, interrupted bool) (*live, error) {
	l := before
	if c.Tagged() {
		seen := markers.Observe(l.Tags, c.foldsCase())
		var err error
		if c.marker.Slot, err = c.walk.slotOf(ctx, c.kind, c.s, c.want.address, seen.Slot); err != nil {
			return nil, fmt.Errorf("choosing a slot: %w", err)
		}
		// tofu-pending stays until Finish has run. A finished resource does not get it.
		if c.marker.Pending = ""; c.Finish != nil && interrupted || seen.Pending != "" {
			c.marker.Pending = pendingCreate
		}
		bound, err := c.writeTags(ctx, c.s, l, c.marker, knownTags(c.targetTags(l)), nil)
		if err != nil {
			if awsclient.IsResponseLost(err) { // the write may have succeeded
				c.restoreBinding(ctx, before)
			}
			return nil, err
		}
		l = bound
	}
	done, err := c.updateAdopted(ctx, l, before)
	if err != nil {
		c.restoreBinding(ctx, before)
	}
	return done, err
}

// updateAdopted waits for an adopted resource and updates it to match the plan. before has its original tags.
func (c *createApply) updateAdopted(ctx context.Context, l, before *live) (_ *live, err error) {
	if l.State == Pending {
		if l, err = c.untilReady(ctx, c.s, l.Key, false); err != nil {
			return nil, err
		}
	}
	target := c.ignoreChanges(before, l.Model, c.want.model)
	l, err = c.applyUpdates(ctx, c.s, l.Key, c.withConfigOnly(target), l, c.changedOnAdoption(ctx, target, l.Model))
	if err != nil || c.marker.Pending == "" {
		return l, err
	}
	return l, c.runFinish(ctx, c.s, l.Key, c.want.model)
}

// restoreBinding writes the previous binding back after a failed adoption. With create_before_destroy the old instance
// stays in the state with that binding, and must remain the owner.
func (c *createApply) restoreBinding(ctx context.Context, before *live) {
	old := markers.Observe(before.Tags, c.foldsCase()).Binding
	if !c.Tagged() || old == "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	bound := *before
	if set, remove := c.marker.Diff(before.Tags, c.foldsCase()); len(set) > 0 {
		bound.Tags = c.tagsAfter(before.Tags, set, remove)
	}
	if _, err := c.changeTags(ctx, c.s, &bound, markers.Tags{markers.BindingKey: old}, nil); err != nil {
		c.resp.Diagnostics.Append(Report(diagnostics.BindingNotRestored(c.about, old, awsclient.Reason(err))))
	}
}

// changedOnAdoption returns the attributes that an adoption writes: those that differ, and configured ones that AWS
// does not return, which may differ.
func (k *kind) changedOnAdoption(ctx context.Context, plan, live tftypes.Value) []string {
	due := k.differences(ctx, plan, live)
	for _, name := range k.ConfigOnly {
		if u, ok := k.updateOf(name); ok && u.Apply != nil && !attrsOf(plan)[name].IsNull() {
			due = append(due, name)
		}
	}
	return due
}

// applyUpdates runs the Updates that cover a due attribute, in the type's order, and waits until a read shows them.
func (r *managedResource) applyUpdates(
	ctx context.Context, s *awsclient.Session, key Key, plan tftypes.Value, l *live, due []string,
) (*live, error) {
	if len(due) == 0 {
		return l, nil
	}
	planned := complete(ctx, r.modelType(), plan, l.Model)
	var updated []string
	for _, u := range r.Updates {
		if u.Apply == nil || !u.covers(due) {
			continue
		}
		err := r.untilAccepted(ctx, planned, func() error { return u.Apply(ctx, s, key, &l.Model, &planned) })
		if err != nil {
			return nil, fmt.Errorf("changing %s: %w", strings.Join(u.Attrs, ", "), err)
		}
		if updated = append(updated, u.Attrs...); u.WaitReady {
			if _, err := r.untilReady(ctx, s, key, false); err != nil {
				return nil, err
			}
		}
	}
	return r.untilUpdated(ctx, s, key, plan, updated)
}

// covers reports whether the update changes one of the attributes.
func (u Update[M]) covers(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(u.Attrs, name) })
}

// runFinish runs the type's Finish and removes the tofu-pending tag.
func (r *managedResource) runFinish(ctx context.Context, s *awsclient.Session, key Key, plan tftypes.Value) error {
	if r.Finish == nil {
		return nil
	}
	if err := r.Finish(ctx, s, key, &plan); err != nil {
		return fmt.Errorf("finishing: %w", err)
	}
	return r.tag(ctx, s, key, nil, []string{markers.PendingKey})
}
