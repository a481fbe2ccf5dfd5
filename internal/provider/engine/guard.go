package engine

import (
	"context"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// borrowedBinding returns the binding to restore when a test that adopts the resource ends. It is nil outside tests.
func (r *managedResource) borrowedBinding(l *live) *string {
	if !r.walk.Location.Test {
		return nil
	}
	binding := markers.Observe(l.Tags, r.foldsCase()).Binding
	return &binding
}

// privateReader and privateWriter abstract the framework's private state, whose type is not exported.
type privateReader interface {
	GetKey(ctx context.Context, key string) ([]byte, diag.Diagnostics)
}

type privateWriter interface {
	SetKey(ctx context.Context, key string, value []byte) diag.Diagnostics
}

// readPrivate decodes private state. It returns nil if there is none, as in the Delete of a tainted instance.
func readPrivate(ctx context.Context, private privateReader) (*ownership.NativeState, error) {
	data, diags := private.GetKey(ctx, ownership.NativeStateKey)
	if err := firstError(diags); err != nil {
		return nil, err
	}
	return ownership.DecodeNativeState(data)
}

// writePrivate saves e as private state.
func writePrivate(ctx context.Context, private privateWriter, e ownership.NativeState) diag.Diagnostics {
	return private.SetKey(ctx, ownership.NativeStateKey, e.Encode())
}

// unwritten prefixes tofu_binding until the binding is known to be on the resource. It shows a Delete without private
// state that the resource is its own although it has no ownership tags.
const unwritten = "unwritten:"

// writtenBinding returns the binding in tofu_binding, or "" if the next update has to write one.
func writtenBinding(v tftypes.Value) string {
	if b := text(v); !strings.HasPrefix(b, unwritten) {
		return b
	}
	return ""
}

// privateState returns the private state for a resource with these ownership tags.
func (r *managedResource) privateState(m markers.Marker, s *awsclient.Session) ownership.NativeState {
	return ownership.NativeState{Account: s.Account,
		Expectation: markers.Expectation{Estate: m.Estate, Address: m.Address.String(), Slot: m.Slot, Binding: m.Binding}}
}

// This file checks whether a resource may be updated or deleted. ownership.Verify decides.

// expectation returns the ownership tags that an instance expects. Without private state it uses the attributes, but
// trusts the address only together with a binding. After an import there is no binding, and the address is only what
// the refresh copied from the resource.
func (r *managedResource) expectation(e *ownership.NativeState, state attrMap) markers.Expectation {
	if e != nil {
		return e.Expectation
	}
	binding, isUnwritten := strings.CutPrefix(text(state[attrBinding]), unwritten)
	m := ownership.ExpectFromAttributes(r.walk.Estate.ValueString(), r.stateAddress(state), binding)
	m.Slot, m.Unwritten = slotIn(state[attrSlot]), isUnwritten
	return m
}

// verify compares live tags with what the state expects.
func (r *managedResource) verify(e markers.Expectation, planned markers.Address, tags map[string]string) ownership.Check {
	return ownership.VerifyMoved(e, r.tagQuery(planned), tags, func() []markers.Address {
		if tagged := markers.Observe(tags, r.foldsCase()).Address; r.walk.mayTradePlaces(tagged, planned) {
			return []markers.Address{tagged}
		}
		return r.walk.declaration(planned).MovedFrom
	})
}

// read reads the instance's resource immediately before a change. It returns nil if the resource no longer exists, and
// an error if something other than its tags shows that it has another owner.
func (h *stateInstance) read(ctx context.Context, doing string) (*live, diag.Diagnostic) {
	l, err := h.get(ctx, h.s, h.key)
	if err == nil {
		l = h.rereadIfStale(ctx, l)
	}
	switch {
	case isNotFound(err) && h.lacksRegion():
		return nil, h.notFoundAfterMove()
	case isNotFound(err) || err == nil && l.State == Gone:
		return nil, nil
	case err != nil:
		return nil, callFailed(h.about, doing+": reading it first (nothing was done)", err)
	case foreign(l, h.s):
		return nil, Report(diagnostics.ForeignAccount(h.about, describeAccount(l.Owner), h.s.Account))
	case h.recreated(h.private, l):
		return nil, Report(diagnostics.Recreated(h.about))
	}
	_, d := h.guardParents(ctx, h.s, h.key, h.about, doing)
	return l, d
}

// recreated reports whether someone has created another resource under the instance's name. Tags cannot show that,
// because it may have none, just like the original after its tags were removed.
func (r *managedResource) recreated(e *ownership.NativeState, l *live) bool {
	return r.Tier == ByName && e != nil && e.Created != 0 && !l.Created.IsZero() && l.Created.Unix() != e.Created
}

// guardedKey returns the key whose parents are checked. If the name is not generated yet, the other parts suffice.
func (a *lookup) guardedKey() Key {
	if a.want.key != nil || a.Parents == nil || a.generatedPart() == nil {
		return a.want.key
	}
	key, _ := a.keyNamed(a.plan, a.prefixOf(a.plan))
	return key
}

// readParents returns the parents of an untaggable resource.
func (r *managedResource) readParents(ctx context.Context, s *awsclient.Session, key Key) ([]Parent, error) {
	if r.walk.ReadOnly {
		var parent *live
		ix, found := r.walk.indexes.find(func(k indexKey, ix *index) bool {
			if k.kind != r.ParentType() || k.region != ix.kind.regionOf(s) {
				return false
			}
			parent = ix.hit(key[:1])
			return parent != nil && !parent.Partial && parent.State != Gone
		})
		if found {
			return []Parent{{Type: r.ParentType(), ID: parent.Key[0], Tags: parent.Tags, FoldsCase: ix.kind.foldsCase()}}, nil
		}
	}
	return r.Parents(ctx, s, key)
}

// guardParents rejects an operation on an untaggable resource whose parent belongs to another estate or was adopted by
// another state. It returns the parent's binding, which also shows what state manages the child.
func (r *managedResource) guardParents(
	ctx context.Context, s *awsclient.Session, key Key, about diagnostics.Subject, doing string,
) (binding string, _ diag.Diagnostic) {
	if r.Parents == nil || key == nil {
		return "", nil
	}
	parents, err := r.readParents(ctx, s, key)
	if ignoreNotFound(err) != nil {
		return "", callFailed(about, doing+": reading its parent", err)
	}
	for _, p := range parents {
		resource := writesKey(s, resourceID{ourPrefix + p.Type, r.regionOf(s), p.ID}, p.FoldsCase)
		switch o := markers.Observe(r.walk.correctedTags(resource, p.Tags, p.FoldsCase), p.FoldsCase); {
		case o.Status == markers.StatusUntagged:
		case slices.Contains(r.walk.estates(), o.Estate):
			binding = o.Binding
			if address := r.walk.fencedParent(p, binding); address != "" {
				parent := diagnostics.Subject{Address: address, ID: p.ID}
				return "", Report(diagnostics.ParentRebound(about, parent, binding, doing == deleting))
			}
		default:
			return "", Report(diagnostics.ParentOfOtherEstate(about, diagnostics.Subject{Type: p.Type, ID: p.ID}, o))
		}
	}
	return binding, nil
}
