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

// deletion is one Delete.
type deletion struct {
	held
	// claim is what the entry may claim of its object.
	claim markers.Expectation
}

// Delete implements resource.Resource. It reads the object's tags immediately before it acts. The Delete of a tainted
// object arrives without private state, so that the binding is asked of the state attribute too.
func (r *managed) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	prior := objectOf(req.State.Raw)
	about := r.subject(prior, "")
	if d := r.needSession(about); d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	h, d := r.hold(ctx, prior, req.Private, about)
	if d == nil {
		r.walk.mutated.Store(true)
		if h.e != nil && h.e.Address != "" {
			h.about.Address = h.e.Address // the state's may be what a refresh has seen on the object
		}
		x := &deletion{held: h}
		d = x.run(within(logContext(ctx, h.about), r.timeout(prior, "delete")))
	}
	resp.Diagnostics.Append(d)
}

// run guards the object, then lets go of it or deletes it, as the state says.
func (x *deletion) run(ctx context.Context) diag.Diagnostic {
	mode := x.onDestroy(x.prior)
	switch {
	case x.e.IsLent(): // whatever the block says: nothing is destroyed, and its holder waits for it
	case mode == ownership.DestroyKeep:
		return nil
	case mode == ownership.DestroyRefuse:
		return Report(diagnostics.DestroyRefused(x.about))
	}
	if x.Canonical != nil { // a walk that begins with this deletion has not been told the spelling that all entries share
		if _, err := x.get(ctx, x.s, x.key); notGone(err) != nil {
			return callFailed(x.about, "deleting: reading it first (nothing was done)", err)
		}
		x.id = x.objectID(x.s, x.key)
	}
	if !x.Tagged() {
		defer x.walk.turn(x.id)()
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
	case x.e.IsLent():
		return x.endLoan(ctx, l)
	case mode == ownership.DestroyRelease:
		return x.release(ctx, l)
	}
	return x.remove(ctx, l)
}

// onDestroy is what the state says that a destroy does, "" or "delete" for a deletion. A Setting that keeps the object is
// stronger than these two, and gives way to what stops the destroy or takes the marker off.
func (k *kind) onDestroy(prior object) string {
	mode := text(prior[attrOnDestroy])
	if (mode == "" || mode == ownership.DestroyDelete) && k.Keeps != "" && flag(prior[k.Keeps]) {
		return ownership.DestroyKeep
	}
	return mode
}

// guard reads the object, which is nil where it is gone, and asks whether it may be deleted: else an error, or a warning and the entry
// is dropped.
func (x *deletion) guard(ctx context.Context) (*live, diag.Diagnostic) {
	l, d := x.read(ctx, deleting)
	if d != nil || l == nil || !x.Tagged() {
		return l, d
	}
	x.claim = x.believed(x.e, x.prior)
	check := x.verify(x.claim, markers.Address{}, x.withSuccessor(l))
	logVerdict(ctx, check.Class)
	switch action := check.OnDelete(); {
	case action == markers.Proceed:
		return l, nil
	case action == markers.Forget || x.claim.Binding == "" && x.walk.written.has(x.id):
		// The second is the old entry of a replacement that was imported and never applied: its successor has just adopted.
		return nil, Report(diagnostics.NotDestroyed(x.about, check))
	}
	return nil, Report(diagnostics.DeleteRejected(x.about, check))
}

// endLoan ends the loan of an object that a test had taken over: it is not destroyed, and has its old binding again.
func (x *deletion) endLoan(ctx context.Context, l *live) diag.Diagnostic {
	if x.Tagged() {
		set, remove := markers.Tags{markers.BindingKey: *x.e.Lent}, []string(nil)
		if *x.e.Lent == "" {
			set, remove = nil, []string{markers.BindingKey}
		}
		if _, err := x.changeTags(ctx, x.s, l, set, remove); err != nil {
			return callFailed(x.about, "giving back its binding (it was not destroyed)", err)
		}
	}
	return Report(diagnostics.ReturnedByTest(x.about))
}

// release takes the marker off and leaves the object.
func (x *deletion) release(ctx context.Context, l *live) diag.Diagnostic {
	if x.TakesToken {
		// First: without it an object whose marker is gone looks like one that was cut off before it had any.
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

// forget takes an object out of what the walk knows: a stale listing must not bring it back.
func (x *deletion) forget(was *live) {
	x.walk.removed(x.id, was)
	x.walk.indexOf(x.kind, x.s, x.key).drop(x.key)
}

// remove deletes the object and waits until it is gone. AWS may refuse for minutes, while something depends on it; each
// further try guards again, for the object may be another's by then.
func (x *deletion) remove(ctx context.Context, l *live) diag.Diagnostic {
	own := x.ownPart(x.prior)
	var was *live
	if !x.Tagged() { // a create for the same key may have to make it again as it was
		whole, err := x.completed(ctx, x.s, l)
		if err != nil {
			return callFailed(x.about, "deleting: reading it first (nothing was done)", err)
		}
		was = whole
	}
	binding := x.bindingOn(l)
	var refused diag.Diagnostic
	again := false
	err := x.untilAccepted(ctx, own, func() error {
		if again {
			if err := x.propagated(ctx, x.s, x.key); isNotYet(err) {
				return Passing{Err: errors.New(err.Error())}
			} else if err != nil {
				return err
			}
			if l, refused = x.guard(ctx); l == nil || refused != nil {
				return nil
			}
		}
		again = true
		return x.kind.Delete(ctx, x.s, x.key, &own)
	})
	if refused != nil {
		return refused
	}
	if notGone(err) != nil {
		return callFailed(x.about, "deleting", err)
	}
	x.forget(was)
	x.walk.destroyed.put(x.id, binding)
	x.walk.writes.Forget(x.writesKey(x.s, x.key))
	if err := x.untilGone(ctx, x.s, x.key); err != nil {
		return callFailed(x.about, "waiting for its deletion", err)
	}
	return nil
}
