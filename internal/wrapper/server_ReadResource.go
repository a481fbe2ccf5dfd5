package wrapper

import (
	"cmp"
	"context"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ReadResource refreshes an instance. It records the live ownership tags in private state, apart from the expected
// ones.
func (w *wrapper) ReadResource(
	ctx context.Context, in *tfplugin5.ReadResource_Request,
) (*tfplugin5.ReadResource_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	out := &tfplugin5.ReadResource_Response{}
	like := upstream.ObjectOf(in.CurrentState)
	if !taggable || like == nil {
		return w.readUntaggable(ctx, in)
	}
	o := upstream.ObjectOf(in.CurrentState)
	added := extractAdded(o)
	n, invalid := takePrivate(in.TypeName, &in.Private)
	if invalid != nil {
		return &tfplugin5.ReadResource_Response{NewState: in.CurrentState, Private: in.Private, Diagnostics: invalid}, nil
	}
	o = o.PlusTags(n.Seen)
	if stopped := w.stopInOtherAccount(ctx, in, &n, o); stopped != nil {
		return stopped, nil
	}
	in.CurrentState = upstream.DynamicValue(o)
	if err := w.readCurrent(ctx, in, out, n.Binding); err != nil {
		return nil, err
	}
	now := upstream.ObjectOf(out.NewState)
	if now == nil && !upstream.HasErrors(out.Diagnostics) && w.protected(in.TypeName, n.Binding) {
		if hidden := w.resolver.ConfirmGone(ctx, in.TypeName, like); hidden != nil {
			about := diagnostics.Subject{Type: in.TypeName, Address: n.Address, ID: like.ID()}
			out.NewState, out.Private, out.NewIdentity = upstream.DynamicValue(like), n.Join(in.Private), in.CurrentIdentity
			w.report(&out.Diagnostics, diagnostics.ReadHidden(about, hidden))
			return out, nil
		}
	}
	if !upstream.HasErrors(out.Diagnostics) {
		w.recordSlot(n.Seen, now.OwnershipTags())
	}
	if now == nil {
		return out, nil
	}
	w.recordSeen(in.TypeName, like, added, &n, now.StripTags(like))
	if n.Imported && w.Estate != "" {
		if !ownership.MayImport(w.location, n.Seen[markers.BindingKey]) {
			w.report(&out.Diagnostics, diagnostics.UnknownRun(diagnostics.Subject{Type: in.TypeName, ID: now.ID()}, w.Estate, w.location))
		}
		w.recordManaged(in.TypeName, now, "")
		w.recordAccount(&n, now)
		if before := n.Seen[markers.BindingKey]; w.location.Test { // a test applies the configuration's import blocks too
			tags := n.Seen
			n.Lent, n.LentTags = &before, &tags
		} else if w.isOrphan(n.Seen) {
			n.Recovery = w.newRecovery()
		}
	}
	if !n.Imported && !upstream.HasErrors(out.Diagnostics) {
		w.acceptTags(in.TypeName, now, &n, added)
		w.report(&out.Diagnostics, w.reportUntagged(in.TypeName, now, &n)...)
	}
	if !w.isUnfinished(n.Recovery) {
		n.Recovery = nil
	} else if w.state().Err != nil {
		w.facts.set(factRecovery) // stateHasRecovery cannot see it
	}
	n.Imported = false
	w.refreshed.Store(in.TypeName+" "+now.ID(), true)
	about := diagnostics.Subject{Type: in.TypeName, Address: configuredAddress(in.TypeName, added), ID: now.GetString("id")}
	check := w.verify(n, added, markers.Query{Type: in.TypeName})
	if w.protected(in.TypeName, check.Expected.Binding) {
		if check.Expected.Binding != "" && check.OnUpdate() == markers.Reject {
			w.facts.set(factFenced, check.Expected.Binding)
		}
		w.report(&out.Diagnostics, diagnostics.ReadWarnings(about, check)...)
	}
	// An imported resource has no expected address yet. Its plan decides whether it may be bound.
	unbound := check.Expected.Binding == "" && check.Verdict == markers.OtherInstance
	w.recordParent(in.TypeName, now, n.Seen, parent{ours: check.OnUpdate() != markers.Reject || unbound})
	now.Merge(added)
	out.NewState, out.Private = upstream.DynamicValue(now), n.Join(out.Private)
	return out, nil
}

// readUntaggable refreshes an untaggable resource, and notes the binding of its parent.
func (w *wrapper) readUntaggable(
	ctx context.Context, in *tfplugin5.ReadResource_Request,
) (*tfplugin5.ReadResource_Response, error) {
	n, invalid := takePrivate(in.TypeName, &in.Private)
	if invalid != nil {
		return &tfplugin5.ReadResource_Response{NewState: in.CurrentState, Private: in.Private, Diagnostics: invalid}, nil
	}
	if stopped := w.stopInOtherAccount(ctx, in, &n, upstream.ObjectOf(in.CurrentState)); stopped != nil {
		return stopped, nil
	}
	out := &tfplugin5.ReadResource_Response{}
	if err := w.upstream.Call(ctx, "ReadResource", in, out); err != nil {
		return nil, err
	}
	if now := upstream.ObjectOf(out.NewState); now != nil {
		w.recordManaged(in.TypeName, now, "")
		if p, recorded := w.recordedParentOf(in.TypeName, now); recorded && p.ours {
			n.Under = p.binding
		} else if n.Under != "" && w.stayedBehind(ctx, in.TypeName, now) {
			n.Under = ""
		}
	}
	out.Private = n.Join(out.Private)
	return out, nil
}

// stopInOtherAccount returns the response that keeps an instance of another account as it is, or nil.
func (w *wrapper) stopInOtherAccount(
	ctx context.Context, in *tfplugin5.ReadResource_Request, n *ownership.WrappedState, stored tfvalue.Object,
) *tfplugin5.ReadResource_Response {
	problem := w.checkAccount(ctx, in.TypeName, n, discovery.Resource{State: stored, Private: in.Private, Identity: in.CurrentIdentity})
	if problem == nil {
		return nil
	}
	out := &tfplugin5.ReadResource_Response{NewState: in.CurrentState, Private: n.Join(in.Private), NewIdentity: in.CurrentIdentity}
	w.report(&out.Diagnostics, problem)
	return out
}

// acceptTags updates what an instance expects to the tags that the mark command wrote for it, so that no update is
// planned for them. arguments are ours, as the state has them.
func (w *wrapper) acceptTags(typeName string, value tfvalue.Object, n *ownership.WrappedState, arguments tfvalue.Object) {
	live, binding := markers.Observe(n.Seen, false), cmp.Or(n.Binding, arguments.GetString(ownership.BindingAttribute))
	if w.Estate == "" && !w.EstateUnknown && len(n.Seen) == 0 && binding != "" { // mark -remove
		n.Estate, n.Address, n.Binding, arguments[ownership.BindingAttribute] = "", "", "", tfvalue.Null
	}
	if w.Estate == "" || w.location.Test || live.Binding == "" || !slices.Contains(w.Estates(), live.Estate) ||
		tagrules.Of(typeName).Shared {
		return
	}
	expected, _ := markers.Parse(cmp.Or(n.Address, configuredAddress(typeName, arguments))) // zero if there is none
	sameAddress := w.resolver.HasAddress(n.Seen, expected) || live.Value == "" && expected.IsZero()
	switch {
	case live.Binding == binding && sameAddress:
		if n.Binding != "" {
			n.Estate, n.Unwritten = live.Estate, false
		}
		return
	case !ownership.AcceptsBinding(w.location, binding, live.Binding, binding == "" && w.state().Bindings[live.Binding]):
		return
	}
	address := w.state().AddressOf(typeName, value)
	switch {
	case binding != "" && sameAddress:
		address = expected
	case w.resolver.HasAddress(n.Seen, address):
	case w.state().Err != nil && live.Address.Type == typeName && w.locator.IsDeclared(live.Address):
		address = live.Address
	case binding == "" && !address.IsZero() && live.Address.Type == typeName && !w.locator.IsDeclared(live.Address):
		address = live.Address // renamed since it was tagged; the plan corrects that
	default:
		return
	}
	n.Estate, n.Address, n.Binding, n.Unwritten, n.Refused = live.Estate, address.String(), live.Binding, false, ""
	w.logDecision("Accepted tags written by the mark command", diagnostics.Subject{Type: typeName, Address: n.Address})
	if w.locator.UsedWhole(address) {
		return // even a refreshed attribute would change a dependent
	}
	arguments[ownership.BindingAttribute] = tfvalue.EncodeString(live.Binding)
	if tfvalue.IsNull(arguments[ownership.KeyAttribute]) {
		arguments[ownership.AddressAttribute] = tfvalue.EncodeString(address.String())
	}
}

// reportUntagged warns of a resource that cannot take ownership tags, until a state has recorded the warning.
func (w *wrapper) reportUntagged(
	typeName string, value tfvalue.Object, n *ownership.WrappedState,
) []*diagnostics.Diagnostic {
	if w.Estate == "" || n.Binding != "" || n.Reported || w.location.Test {
		return nil
	}
	address := w.state().AddressOf(typeName, value)
	reason := w.tagRefusal(typeName, value, w.tagAddress(address))
	if reason == "" && tagsAreFixed(typeName) && len(n.Seen) == 0 {
		reason = "a change of its tags would redeploy it"
	}
	if reason == "" || w.isExcluded(typeName, address) {
		return nil
	}
	n.Reported = true
	return []*diagnostics.Diagnostic{
		diagnostics.LeftUntagged(diagnostics.Subject{Type: typeName, Address: address.String(), ID: value.ID()}, reason),
	}
}
