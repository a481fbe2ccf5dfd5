package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Restore reports these, and ErrNotFound, through errors.Is.
var (
	// ErrAmbiguous means that several resources are tagged with the address.
	ErrAmbiguous = errors.New("ambiguous address")
	// ErrListing means that the type could not be listed, which affects every resource of the type.
	ErrListing = errors.New("listing failed")
	// ErrOtherOwner means that the resource belongs to another account, or that its ownership tags do not allow this estate to
	// import it.
	ErrOtherOwner = errors.New("owned by another estate or account")
)

// OtherEstateError is the ErrOtherOwner of a resource whose tags name another estate.
type OtherEstateError struct{ Estate string }

func (e OtherEstateError) Error() string { return fmt.Sprintf("owned by the estate %q", e.Estate) }
func (OtherEstateError) Unwrap() error   { return ErrOtherOwner }

// MalformedError is the ErrNotFound of an address that a resource with malformed ownership tags may have had.
type MalformedError struct{ ID, Why string }

func (e MalformedError) Error() string {
	return fmt.Sprintf("the ownership tags of %s are malformed: %s", e.ID, e.Why)
}
func (MalformedError) Unwrap() error { return ErrNotFound }

// RestoreRequest selects a resource for Restore.
type RestoreRequest struct {
	// ID is an import ID: an address or a key, with an optional region.
	ID string
	// Argument returns a configured string argument of the instance, or "" if it is not set or not known. It only
	// speeds up the search by address. Optional.
	Argument func(name string) string
}

// Restored is a resource instance for a rebuilt state. Like an imported one, it is complete only after a refresh.
type Restored struct {
	State *tfprotov6.DynamicValue
	// Private is the private state, encoded as in the plugin protocol.
	Private []byte
	// OwnerTags has the estate and binding tags of the resource, or of its parent if it is untaggable. It is nil if
	// there is no parent.
	OwnerTags markers.Tags
	// Tags are all ownership tags of a taggable resource.
	Tags markers.Tags
}

// Restore implements Type.
func (k *kind) Restore(ctx context.Context, w *Walk, req RestoreRequest) (*Restored, error) {
	r := &managedResource{kind: k, walk: w}
	about := diagnostics.Subject{Type: r.fullName(), ID: req.ID}
	ctx = logContext(ctx, about)
	l, s, failure := r.locateImport(ctx, resource.ImportStateRequest{ID: req.ID}, req.Argument, about)
	if failure != nil {
		return nil, failure
	}
	out, state, private := &Restored{}, r.importedState(l, s), r.importedPrivate(l)
	switch {
	case r.Tagged():
		o := markers.Observe(l.Tags, r.foldsCase())
		out.OwnerTags, out.Tags = ownerTags(o), r.ownershipTags(l.Tags)
		private = r.privateState(markers.Marker{Estate: o.Estate, Address: o.Address, Slot: o.Slot, Binding: o.Binding}, s)
		if state[attrBinding] = str(o.Binding); r.Tier == ByName && !l.Created.IsZero() {
			private.Created = l.Created.Unix()
		}
	case r.Parents != nil:
		parents, err := r.readParents(ctx, s, l.Key)
		if err != nil {
			about.ID = r.idOf(l.Key)
			return nil, &importError{diagnostic: callFailed(about, "reading its parent", err)}
		}
		for _, p := range parents {
			out.OwnerTags = ownerTags(markers.Observe(p.Tags, p.FoldsCase))
		}
	}
	t := r.schema.Type().TerraformType(ctx)
	encoded, err := tfprotov6.NewDynamicValue(t, state.value(t))
	if err == nil {
		// The framework does not export its encoding of private state, which is a JSON object of base64 values.
		out.Private, err = json.Marshal(map[string][]byte{ownership.NativeStateKey: private.Encode()})
	}
	if err != nil {
		return nil, fmt.Errorf("encoding the state of %s: %w", about, err)
	}
	out.State = &encoded
	return out, nil
}

// OwnershipTags implements Type.
func (k *kind) OwnershipTags(ctx context.Context, w *Walk, region string) (out []map[string]string, _ error) {
	if !k.Tagged() || w.Session == nil {
		return nil, nil
	}
	all, err := w.index(k, w.Session.In(region)).all(ctx)
	for _, l := range all {
		out = append(out, k.ownershipTags(l.Tags))
	}
	return out, err
}

// ownershipTags returns the ownership tags among all, with their keys in lower case.
func (k *kind) ownershipTags(all markers.Tags) markers.Tags {
	out := markers.Tags{}
	for key, value := range all {
		if markers.IsKey(key, k.foldsCase()) {
			out[strings.ToLower(key)] = value
		}
	}
	return out
}

func ownerTags(o markers.Observed) markers.Tags {
	return markers.Tags{markers.EstateKey: o.Estate, markers.BindingKey: o.Binding}
}

// byConfiguredName returns the resource that has both the configured name and the address, which a create would adopt
// too, or nil. It serves the types whose search by tags costs a call for each resource of the account.
func (r *managedResource) byConfiguredName(
	ctx context.Context, a markers.Address, s *awsclient.Session, argument func(string) string,
) *live {
	if argument == nil || r.Tier != ByName || r.Fill == nil || len(r.Identity) != 1 {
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
