package engine

import (
	"context"
	"maps"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Read implements resource.Resource. It shows the live values, but never updates the ownership that the state expects.
func (r *managedResource) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	prior := attrsOf(req.State.Raw)
	about := r.subject(prior, "")
	if r.walk == nil || r.walk.Session == nil {
		if r.walk != nil {
			resp.Diagnostics.Append(Report(diagnostics.RefreshSkipped(r.walk.Unknown)))
		}
		r.keepIdentity(ctx, req, resp, prior)
		return
	}
	ctx = logContext(ctx, about)
	h, d := r.loadInstance(ctx, prior, req.Private, about)
	if d != nil {
		resp.Diagnostics.Append(d)
		return
	}
	e, s, key := h.private, h.s, h.key
	imported := r.imported(prior)
	if resp.Identity != nil && (imported || identityEmpty(resp.Identity.Raw)) {
		r.setIdentity(resp.Identity, s.Region, key)
	}
	r.walk.refreshing.Store(true)
	l, err := r.walk.indexOf(r.kind, s, key).read(ctx, key)
	if err == nil {
		l = h.rereadIfStale(ctx, r.corrected(s, l))
	}
	switch {
	case isNotFound(err) && h.lacksRegion():
		resp.Diagnostics.Append(h.notFoundAfterMove())
		return
	case isNotFound(err) || err == nil && l.State == Gone:
		resp.State.RemoveResource(ctx)
		if r.walk.infers() {
			r.walk.shareNote(recreatedNote+r.instanceOf(prior).String(), wasDeleted)
		}
		// The CLI passes private state on to the plan of the following create, which would take it for a replacement.
		resp.Diagnostics.Append(resp.Private.SetKey(ctx, ownership.NativeStateKey, []byte("null"))...)
		return
	case err != nil:
		resp.Diagnostics.Append(callFailed(about, "reading (the state is unchanged)", err))
		return
	case foreign(l, s):
		resp.Diagnostics.Append(Report(diagnostics.ForeignAccount(about, describeAccount(l.Owner), s.Account)))
		return
	}
	r.walk.read.Store(true)
	r.walk.inState.put(h.id, true)
	r.walk.observed.put(h.id, observation{tags: l.Tags, recreated: r.recreated(e, l)})
	next := r.refreshed(ctx, prior, s, l, imported)
	if imported && r.generatesConfig(next) {
		r.omitConflicting(next)
	}
	if r.Tagged() {
		check := r.verify(r.expectation(e, prior), markers.Address{}, l.Tags)
		for _, warning := range diagnostics.ReadWarnings(about, check) {
			resp.Diagnostics.Append(Report(warning))
		}
		if check.OnDelete() == markers.Forget {
			r.walk.shareNote(fencedNote+check.Class.Observed.Binding, about.Address)
		}
	}
	resp.State.Raw = next.value(req.State.Raw.Type())
}

// refreshed returns a state updated with the live values.
func (r *managedResource) refreshed(ctx context.Context, prior attrMap, s *awsclient.Session, l *live, imported bool) attrMap {
	next := maps.Clone(prior)
	next.put(r.refreshedModel(ctx, r.modelPart(prior), l, imported))
	next[attrID] = str(r.idOf(l.Key))
	if !r.Global {
		next[attrRegion] = str(s.Region)
	}
	if r.Tagged() {
		r.showOwnership(prior, next, l)
		next[attrTags], next[attrTagsAll] = r.readTags(prior, l.Tags)
	}
	return next
}

// keepIdentity fills the identity from the state, if the CLI sent none and AWS cannot be called.
func (r *managedResource) keepIdentity(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse, prior attrMap) {
	key, ok := r.keyIn(prior)
	if resp.Identity == nil || !ok || !identityEmpty(resp.Identity.Raw) {
		return
	}
	account := ""
	if e, err := readPrivate(ctx, req.Private); err == nil && e != nil {
		account = e.Account
	}
	resp.Identity.Raw = r.identityValue(account, r.regionIn(prior), key)
}

// imported reports whether a state is the result of ImportState, which has only the key.
func (r *managedResource) imported(prior attrMap) bool {
	if r.Tagged() {
		return prior[attrTagsAll].IsNull()
	}
	for name, a := range r.Attrs {
		if a.IsRequired() && prior[name].IsNull() {
			return true
		}
	}
	return false
}

// refreshedModel returns the live model, but keeps the state's form of equivalent values. ConfigOnly attributes keep
// their value, or get their default after an import.
func (r *managedResource) refreshedModel(ctx context.Context, prior tftypes.Value, l *live, imported bool) tftypes.Value {
	is, was := attrsOf(l.Model), attrsOf(prior)
	for _, name := range r.ConfigOnly {
		if is[name] = was[name]; imported {
			is[name] = r.rawDefault(ctx, name, is[name])
		}
	}
	for name, a := range r.Attrs {
		if a.IsComputed() && was[name].IsNull() { // an import leaves null where a create leaves an empty collection
			was[name] = is[name]
		}
	}
	return keepEquivalent(ctx, r.modelType(), was.value(prior.Type()), is.value(l.Model.Type()))
}

// showOwnership copies the live ownership tags into the tofu_ attributes. The address keeps its configured form while
// the tag matches it in any escaping. tofu_binding is never refreshed.
func (r *managedResource) showOwnership(prior, next attrMap, l *live) {
	o := markers.Observe(l.Tags, r.foldsCase())
	next[attrEstate] = str(o.Estate)
	next[attrSlot] = rawSlot(o.Slot)
	if o.Status != markers.StatusUntagged && o.Value != "" && markers.Matches(o.Value, r.stateAddress(prior)) != markers.NoMatch {
		return
	}
	next[attrAddress], next[attrKey] = str(""), str("")
	switch {
	case o.Status == markers.StatusUntagged:
	case !o.Decoded:
		next[attrAddress] = str(o.Value)
	default:
		next[attrAddress] = str(o.Address.String())
		if prior[attrKey].IsNull() || o.Address.Index.Kind == markers.NoIndex {
			return
		}
		next[attrAddress] = str(o.Address.Block().String())
		next[attrKey] = str(o.Address.Index.Text())
	}
}

// identityEmpty reports whether an identity is null or has only null attributes.
func identityEmpty(v tftypes.Value) bool {
	for _, part := range attrsOf(v) {
		if !part.IsNull() {
			return false
		}
	}
	return true
}
