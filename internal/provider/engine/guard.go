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

// loan is what a test notes of an object that it takes over, nil outside of tests.
func (r *managed) loan(l *live) *string {
	if !r.walk.Place.Test {
		return nil
	}
	binding := markers.Observe(l.Tags, r.foldsCase()).Binding
	return &binding
}

// privateReader and privateWriter are the framework's private state, whose type it does not export.
type privateReader interface {
	GetKey(ctx context.Context, key string) ([]byte, diag.Diagnostics)
}

type privateWriter interface {
	SetKey(ctx context.Context, key string, value []byte) diag.Diagnostics
}

// readExpectation returns what private state holds; nil where it is empty, as in the Delete of a tainted object.
func readExpectation(ctx context.Context, private privateReader) (*ownership.NativeState, error) {
	data, diags := private.GetKey(ctx, ownership.NativeStateKey)
	if err := problems(diags); err != nil {
		return nil, err
	}
	return ownership.DecodeNativeState(data)
}

// writeExpectation saves e.
func writeExpectation(ctx context.Context, private privateWriter, e ownership.NativeState) diag.Diagnostics {
	return private.SetKey(ctx, ownership.NativeStateKey, e.Encode())
}

// unwritten stands before the binding in tofu_binding while nothing says that it is on the object. A delete that comes without
// private state then knows that an object without a marker is its own.
const unwritten = "unwritten:"

// writtenBinding is the binding that a state shows and that is on the object; "" where the next update is to write one.
func writtenBinding(v tftypes.Value) string {
	if b := text(v); !strings.HasPrefix(b, unwritten) {
		return b
	}
	return ""
}

// expect is what an operation leaves behind.
func (r *managed) expect(m markers.Marker, s *awsclient.Session) ownership.NativeState {
	return ownership.NativeState{Account: s.Account, Expectation: markers.Expectation{Estate: m.Estate, Address: m.Address.String(), Slot: m.Slot, Binding: m.Binding}}
}

// This file asks whether an object may be changed or deleted. ownership.Verify decides.

// believed is what a state entry may claim of its object. Where private state is empty the state's own words serve, but
// its address only beside a binding: after an import, which has none, it is hearsay that the refresh has put there.
func (r *managed) believed(e *ownership.NativeState, state object) markers.Expectation {
	if e != nil {
		return e.Expectation
	}
	binding, isUnwritten := strings.CutPrefix(text(state[attrBinding]), unwritten)
	m := ownership.ExpectFromAttributes(r.walk.Estate.ValueString(), r.stateAddress(state), binding)
	m.Slot, m.Unwritten = slotIn(state[attrSlot]), isUnwritten
	return m
}

// verify compares live tags with what the state expects.
func (r *managed) verify(e markers.Expectation, planned markers.Address, tags map[string]string) ownership.Check {
	return ownership.Verify(e, r.question(planned), tags)
}

// read reads the object of a state entry, immediately before something is done to it; nil stands for one that is gone. What is
// another's whatever its tags say is refused.
func (h *held) read(ctx context.Context, doing string) (*live, diag.Diagnostic) {
	l, err := h.get(ctx, h.s, h.key)
	if err == nil {
		l = h.rereadIfStale(ctx, l)
	}
	switch {
	case isGone(err) && h.isNowhere():
		return nil, h.notFoundAfterMove()
	case isGone(err) || err == nil && l.State == Gone:
		return nil, nil
	case err != nil:
		return nil, callFailed(h.about, doing+": reading it first (nothing was done)", err)
	case foreign(l, h.s):
		return nil, Report(diagnostics.ForeignAccount(h.about, accountWords(l.Owner), h.s.Account))
	case h.recreated(h.e, l):
		return nil, Report(diagnostics.Recreated(h.about))
	}
	_, d := h.guardParents(ctx, h.s, h.key, h.about, doing)
	return l, d
}

// recreated tells whether the object is another one than the entry's, made under its name since. Its tags alone would not
// say so: it may have none, like one of ours that was stripped.
func (r *managed) recreated(e *ownership.NativeState, l *live) bool {
	return r.Tier == Named && e != nil && e.Created != 0 && !l.Created.IsZero() && l.Created.Unix() != e.Created
}

// guardedKey is the key whose parents are asked for: where the name is derived, only its own part is not known yet.
func (a *attempt) guardedKey() Key {
	if a.want.key != nil || a.Parents == nil || a.namedPart() == nil {
		return a.want.key
	}
	key, _ := a.keyNamed(a.plan, a.prefixOf(a.plan))
	return key
}

// guardParents refuses an operation on a Composed object whose parent is another estate's, or fenced. It returns the binding on the parent,
// which says what state holds the object too.
func (r *managed) guardParents(ctx context.Context, s *awsclient.Session, key Key, about diagnostics.Subject, doing string) (binding string, _ diag.Diagnostic) {
	if r.Parents == nil || key == nil {
		return "", nil
	}
	parents, err := r.Parents(ctx, s, key)
	if notGone(err) != nil {
		return "", callFailed(about, doing+": reading what it belongs to", err)
	}
	for _, p := range parents {
		resource := writesKey(s, objectID{ourPrefix + p.Type, r.regionOf(s), p.ID}, p.FoldsCase)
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
