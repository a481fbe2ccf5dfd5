package wrapper

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// guard is the fence: every update and destroy passes it. It returns the live resource, or the response that ends the
// request.
func (a *applyRequest) guard(ctx context.Context) (*discovery.Resource, *tfplugin5.ApplyResourceChange_Response) {
	typeName, deleting := a.in.TypeName, a.planned == nil
	live := &discovery.Resource{
		State: a.prior.PlusTags(a.private.Seen), Private: a.in.PlannedPrivate, Identity: a.in.PlannedIdentity,
		Tags: a.private.Seen,
	}
	switch {
	case a.added == nil && deleting && a.private.Lent != nil:
		return nil, a.forget(diagnostics.ReturnedByTest(a.about))
	case a.added == nil && deleting && a.wasWritten(typeName, a.prior):
		return nil, a.forget(diagnostics.KeptForOtherInstance(a.about))
	case a.added == nil || !a.protected(typeName, a.binding()):
		return live, a.guardByParent(ctx)
	}
	live, err := a.refreshCurrent(ctx, live)
	if live == nil && err == nil {
		if hidden := a.resolver.ConfirmGone(ctx, typeName, a.prior); hidden != nil {
			return nil, a.fail(diagnostics.ReadHidden(a.about, hidden))
		}
	}
	switch {
	case err != nil:
		return nil, a.fail(diagnostics.OwnershipUnverified(a.about, err))
	case live == nil && deleting:
		a.slots.freed.Store(a.binding(), true)
		return nil, a.forget()
	case live == nil:
		return nil, a.fail(diagnostics.Gone(a.about))
	}
	a.recordSeen(typeName, a.prior, a.priorAdded, &a.private, live.Tags)
	a.acceptTags(typeName, a.prior, &a.private, maps.Clone(a.priorAdded))
	address := a.address
	// an import that the plan accepted, and that gets no address tag
	if address.IsZero() && a.private.Retag && a.binding() == "" {
		address = markers.Observe(live.Tags, false).Address
	}
	check := a.verify(a.private, a.priorAdded, markers.Query{Address: address, Type: typeName})
	switch {
	case deleting && check.OnDelete() == markers.Forget:
		return nil, a.forget(diagnostics.NotDestroyed(a.about, check))
	case deleting && check.OnDelete() != markers.Proceed:
		return nil, a.fail(diagnostics.DeleteRejected(a.about, check))
	case !deleting && check.OnUpdate() == markers.Reject:
		return nil, a.fail(diagnostics.UpdateRejected(a.about, check))
	case len(live.Tags) == 0 && a.private.Lent == nil && !a.private.Retag, tagsAreFixed(typeName):
		return live, a.guardByParent(ctx)
	}
	return live, nil
}

// guardByParent fences a resource that has no tags of its own to do so.
func (a *applyRequest) guardByParent(ctx context.Context) *tfplugin5.ApplyResourceChange_Response {
	if a.Estate == "" && a.private.Under == "" {
		return nil
	}
	p, fenced := a.fencedParent(ctx, a.in.TypeName, a.prior, a.private.Under)
	if !fenced {
		return nil
	}
	a.about.Address = a.state().AddressOf(a.in.TypeName, a.prior).String()
	switch {
	case p.err != nil:
		return a.fail(diagnostics.OwnershipUnverified(a.about, p.err))
	case a.planned != nil:
		return a.fail(diagnostics.ParentLost(a.about, p.owner(), "changed"))
	// the estate is wrong, not the state
	case p.binding != "" && (p.binding == a.private.Under || a.state().Bindings[p.binding]):
		return a.fail(diagnostics.ParentLost(a.about, p.owner(), "destroyed"))
	}
	return a.forget(diagnostics.Forgotten(a.about, p.owner(), ""))
}

// fencedParent returns a parent that this state managed and another owner manages now. A parent that was never in this
// state, such as a shared zone, fences nothing. under is the parent's binding as this instance last saw it.
func (w *wrapper) fencedParent(ctx context.Context, typeName string, child tfvalue.Object, under string) (parent, bool) {
	inState := w.parentInstances(typeName, child)
	for _, i := range inState {
		p := w.readParent(ctx, i)
		takenOver := i.Binding == "" && !p.ours && w.isTakenOver(i.Private, i.Value, p.binding)
		if p.err != nil && under != "" || takenOver || w.hasLost(p, i.Binding) {
			return p, true
		}
	}
	if len(inState) > 0 || under == "" {
		return parent{}, false
	}
	p, err := w.parentOf(ctx, w.resolver.Describe(typeName), child)
	if err != nil {
		return parent{err: err}, true
	}
	return p, w.hasLost(p, under)
}

// stayedBehind reports whether the parent of an untaggable resource was moved to another estate without it: the state has
// given up the parent, and the configuration has the child and no block that could be the parent. The parent then fences it
// no more than a shared one.
func (w *wrapper) stayedBehind(ctx context.Context, typeName string, child tfvalue.Object) bool {
	if w.Estate == "" || w.state().Err != nil || len(w.parentInstances(typeName, child)) > 0 ||
		w.locator.Err() != nil || !w.locator.IsDeclared(w.state().AddressOf(typeName, child)) {
		return false
	}
	row := w.resolver.Describe(typeName)
	if slices.ContainsFunc(w.locator.MissingTypes(w.state()), func(name string) bool { return parentType(name) == row.Parent }) {
		return false
	}
	p, _ := w.parentOf(ctx, row, child) // after a failure it has no estate
	return p.estate != "" && !slices.Contains(w.Estates(), p.estate)
}

// hasLost reports whether a parent that this state knows by a binding has another owner now.
func (w *wrapper) hasLost(p parent, binding string) bool {
	switch {
	case p.ours:
		return false
	case p.fenced, p.estate != "" && w.Estate != "" && !slices.Contains(w.Estates(), p.estate):
		return true
	case binding == "":
		return w.Estate != "" && w.hasOtherOwner(p)
	}
	return p.binding != "" && p.binding != binding && !w.isRelocated(binding, p.binding) && !w.ownsBinding(p.binding)
}

// recordWritten notes an untaggable resource that this process has created or updated. No tag can fence it against
// the destroy of the instance that it replaces.
func (w *wrapper) recordWritten(typeName string, o tfvalue.Object) {
	w.written.Store(writtenKey(typeName, o), true)
}

func (w *wrapper) wasWritten(typeName string, o tfvalue.Object) bool {
	key := writtenKey(typeName, o)
	_, written := w.written.Load(key)
	return written && key != ""
}

func writtenKey(typeName string, o tfvalue.Object) string {
	if row := awstypes.Of(typeName); row.Create != "" && discovery.KeyOf(row, o) != "" {
		return typeName + " " + o.GetString("region") + " " + discovery.KeyOf(row, o)
	}
	return ""
}

// lock acquires a resource's mutex and returns the unlock function.
func (w *wrapper) lock(typeName, key string) func() {
	if key == "" {
		return func() {}
	}
	m := memo.Value(&w.lookups, "lock "+typeName+" "+key, func() *sync.Mutex { return &sync.Mutex{} })
	m.Lock()
	return m.Unlock
}
