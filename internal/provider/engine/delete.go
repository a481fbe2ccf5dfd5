package engine

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// deleteApply is one call of Delete.
type deleteApply struct {
	stateInstance
	// expected is what the state expects of the ownership tags.
	expected markers.Expectation
}

// Delete implements resource.Resource. It reads the resource's tags immediately before it acts. The CLI sends no
// private state for a tainted instance, so the binding may also come from tofu_binding.
func (r *managedResource) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	prior := attrsOf(req.State.Raw)
	about := r.subject(prior, "")
	if d := r.needSession(about); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	h, d := r.loadInstance(ctx, prior, req.Private, about)
	if d == nil {
		r.walk.mutated.Store(true)
		if h.private != nil && h.private.Address != "" {
			h.about.Address = h.private.Address // a refresh may have copied the live tag into the state
		}
		x := &deleteApply{stateInstance: h}
		d = x.run(within(logContext(ctx, h.about), r.timeout(prior, "delete")))
	}
	resp.Diagnostics.Append(d)
}

// run checks ownership, and then keeps, releases or deletes the resource, as tofu_on_destroy specifies.
func (x *deleteApply) run(ctx context.Context) diag.Diagnostic {
	mode := x.onDestroy(x.prior)
	switch {
	case x.private.IsLent(): // overrides tofu_on_destroy: nothing is destroyed, and the owner needs its binding back
	case mode == ownership.DestroyKeep:
		return nil
	case mode == ownership.DestroyRefuse:
		return Report(diagnostics.DestroyRefused(x.about))
	}
	if x.Canonical != nil { // if this is the walk's first call, the session does not know the canonical key yet
		if _, err := x.get(ctx, x.s, x.key); ignoreNotFound(err) != nil {
			return callFailed(x.about, "deleting: reading it first (nothing was done)", err)
		}
		x.id = x.resourceID(x.s, x.key)
	}
	if !x.Tagged() {
		defer x.walk.lock(x.id)()
		if x.walk.written.has(x.id) {
			return Report(diagnostics.KeptForSuccessor(x.about))
		}
	}
	l, d := x.guard(ctx)
	switch {
	case d != nil:
		return d
	case l == nil:
		x.walk.indexOf(x.kind, x.s, x.key).drop(x.key)
		return nil
	case x.private.IsLent():
		return x.returnBorrowed(ctx, l)
	case mode == ownership.DestroyRelease:
		return x.release(ctx, l)
	}
	return x.remove(ctx, l)
}

// onDestroy returns the destroy mode in the state. "" means delete. A true KeepFlag overrides a delete, but not the
// modes that reject the destroy or release the resource.
func (k *kind) onDestroy(prior attrMap) string {
	mode := text(prior[attrOnDestroy])
	if (mode == "" || mode == ownership.DestroyDelete) && k.KeepFlag != "" && flag(prior[k.KeepFlag]) {
		return ownership.DestroyKeep
	}
	return mode
}

// guard reads the resource and checks that it may be deleted. It returns nil for a resource that no longer exists.
// Otherwise an error stops the destroy, and a warning only removes the instance from the state.
func (x *deleteApply) guard(ctx context.Context) (*live, diag.Diagnostic) {
	l, d := x.read(ctx, deleting)
	if d != nil || l == nil || !x.Tagged() {
		return l, d
	}
	x.expected = x.expectation(x.private, x.prior)
	check := x.verify(x.expected, markers.Address{}, x.withSuccessor(l))
	logVerdict(ctx, check.Class)
	switch action := check.OnDelete(); {
	case action == markers.Proceed:
		return l, nil
	case action == markers.Forget || x.expected.Binding == "" && x.walk.written.has(x.id):
		// The second case is an imported instance that is replaced before its first apply: its successor has just
		// adopted the resource.
		return nil, Report(diagnostics.NotDestroyed(x.about, check))
	}
	return nil, Report(diagnostics.DeleteRejected(x.about, check))
}

// returnBorrowed restores the binding of a resource that a test had adopted, instead of destroying it.
func (x *deleteApply) returnBorrowed(ctx context.Context, l *live) diag.Diagnostic {
	if x.Tagged() {
		set, remove := markers.Tags{markers.BindingKey: *x.private.Lent}, []string(nil)
		if *x.private.Lent == "" {
			set, remove = nil, []string{markers.BindingKey}
		}
		if _, err := x.changeTags(ctx, x.s, l, set, remove); err != nil {
			return callFailed(x.about, "restoring its binding (it was not destroyed)", err)
		}
	}
	return Report(diagnostics.ReturnedByTest(x.about))
}

// release removes the ownership tags and keeps the resource.
func (x *deleteApply) release(ctx context.Context, l *live) diag.Diagnostic {
	if x.TakesToken {
		// This comes first. Without it, a resource without ownership tags looks like an interrupted create.
		var err error
		if l, err = x.changeTags(ctx, x.s, l, markers.Tags{markers.ReleasedKey: x.walk.Estate.ValueString()}, nil); err != nil {
			return callFailed(x.about, "marking it as released", err)
		}
	}
	var marker []string
	for _, name := range sortedKeys(l.Tags) {
		if markers.IsKey(name, x.foldsCase()) && name != markers.ReleasedKey {
			marker = append(marker, name)
		}
	}
	if len(marker) > 0 {
		if _, err := x.changeTags(ctx, x.s, l, nil, marker); err != nil {
			return callFailed(x.about, "removing its ownership tags", err)
		}
	}
	x.forget(nil)
	return nil
}

// forget removes the resource from the walk, so that a stale listing cannot bring it back.
func (x *deleteApply) forget(was *live) {
	x.walk.removed(x.id, was)
	x.walk.indexOf(x.kind, x.s, x.key).drop(x.key)
}

// remove deletes the resource and waits until it is gone. AWS may reject the call for minutes while something depends
// on it. Each retry checks ownership again, because the owner may have changed.
func (x *deleteApply) remove(ctx context.Context, l *live) diag.Diagnostic {
	model := x.modelPart(x.prior)
	var was *live
	if !x.Tagged() { // a create with the same key may need its values to create it again
		whole, err := x.completed(ctx, x.s, l)
		if err != nil {
			return callFailed(x.about, "deleting: reading it first (nothing was done)", err)
		}
		was = whole
	}
	binding := x.bindingOn(l)
	var rejected diag.Diagnostic
	again := false
	err := x.untilAccepted(ctx, model, func() error {
		if again {
			if err := x.propagated(ctx, x.s, x.key); isNotYet(err) {
				return RetryableError{Err: errors.New(err.Error())}
			} else if err != nil {
				return err
			}
			if l, rejected = x.guard(ctx); l == nil || rejected != nil {
				return nil
			}
		}
		again = true
		return x.kind.Delete(ctx, x.s, x.key, &model)
	})
	if rejected != nil {
		return rejected
	}
	if errors.Is(err, ErrRemains) {
		x.forget(was)
		return nil
	}
	if ignoreNotFound(err) != nil {
		return callFailed(x.about, "deleting", err)
	}
	x.forget(was)
	x.walk.destroyed.put(x.id, binding)
	x.walk.writes.Forget(x.writesKey(x.s, x.key))
	if err := x.untilGone(ctx, x.s, x.key, binding); err != nil {
		return callFailed(x.about, "waiting for its deletion", err)
	}
	return nil
}
