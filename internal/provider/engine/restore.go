package engine

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

type restoreKey struct{}

// WithRestore returns a context in which an import gives the state entry that a lost state had, with the live binding.
// The import passes the resource's ownership tags, or its parent's, to report. The caller has to check that the binding
// is its own.
func WithRestore(ctx context.Context, report func(markers.Observed)) context.Context {
	return context.WithValue(ctx, restoreKey{}, report)
}

type argumentsKey struct{}

// WithArguments returns a context in which an import by address knows the instance's configured string arguments.
// argument returns "" for one that is not set or not known.
func WithArguments(ctx context.Context, argument func(name string) string) context.Context {
	return context.WithValue(ctx, argumentsKey{}, argument)
}

// byConfiguredName returns the resource that has both the configured name and the address, which a create would adopt
// too, or nil. It serves the types whose search by tags costs a call for each resource of the account.
func (r *managed) byConfiguredName(ctx context.Context, a markers.Address, s *awsclient.Session) *live {
	argument, ok := ctx.Value(argumentsKey{}).(func(string) string)
	if !ok || r.Tier != Named || r.Fill == nil || len(r.Identity) != 1 {
		return nil
	}
	name := argument(r.Identity[0].Attr)
	if name == "" {
		return nil
	}
	if l, err := r.walk.index(r.kind, s).read(ctx, Key{name}); err == nil && r.hasAddress(l, a, s) {
		return l
	}
	return nil // the search decides
}

// importedPrivate returns the private state of an import. Under WithRestore it also sets the binding in state.
func (r *managed) importedPrivate(ctx context.Context, l *live, s *awsclient.Session, state object) (ownership.NativeState, error) {
	// A test runs the import blocks of the configuration too, and would destroy at its end what they name.
	private := ownership.NativeState{Account: r.account(), Lent: r.loan(l)}
	report, restoring := ctx.Value(restoreKey{}).(func(markers.Observed))
	switch {
	case restoring && r.Tagged():
		o := markers.Observe(l.Tags, r.foldsCase())
		report(o)
		private = r.expect(markers.Marker{Estate: o.Estate, Address: o.Address, Slot: o.Slot, Binding: o.Binding}, s)
		if state[attrBinding] = str(o.Binding); r.Tier == Named && !l.Created.IsZero() {
			private.Created = l.Created.Unix()
		}
	case restoring && r.Parents != nil:
		parents, err := r.Parents(ctx, s, l.Key)
		for _, p := range parents {
			report(markers.Observe(p.Tags, p.FoldsCase))
		}
		return private, err
	}
	return private, nil
}
