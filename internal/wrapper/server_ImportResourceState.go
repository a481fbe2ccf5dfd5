package wrapper

import (
	"cmp"
	"context"
	"errors"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ImportResourceState imports by ID or by address. The binding stays null, so that the next plan shows the change of
// ownership.
func (w *wrapper) ImportResourceState(
	ctx context.Context, in *tfplugin5.ImportResourceState_Request,
) (*tfplugin5.ImportResourceState_Response, error) {
	out := &tfplugin5.ImportResourceState_Response{}
	if a, err := markers.Parse(in.Id); err == nil && a.Type == in.TypeName && w.Estate != "" {
		if w.report(&out.Diagnostics, w.resolveImportAddress(ctx, a, in)); upstream.HasErrors(out.Diagnostics) {
			return out, nil
		}
	}
	if err := w.upstream.Call(ctx, "ImportResourceState", in, out); err != nil {
		return nil, err
	}
	for _, r := range out.ImportedResources {
		taggable := w.upstream.Schemas.Taggable(r.TypeName)
		if !taggable && w.location.Test && w.Estate != "" { // ReadResource does this for taggable types
			r.Private = ownership.WrappedState{Lent: new(string)}.Join(r.Private)
		}
		if o := upstream.ObjectOf(r.State); o != nil && taggable {
			r.Private = ownership.WrappedState{Seen: o.StripTags(nil), Imported: true}.Join(r.Private)
			o.Merge(extractAdded(nil))
			r.State = upstream.DynamicValue(o)
		}
	}
	return out, nil
}

// resolveImportAddress replaces an import ID that is an address, such as aws_vpc.main, with the ID of the resource that
// is tagged with it.
func (w *wrapper) resolveImportAddress(
	ctx context.Context, a markers.Address, in *tfplugin5.ImportResourceState_Request,
) *diagnostics.Diagnostic {
	l := (&createRequest{wrapper: w, typeName: a.Type, taggable: true, config: tfvalue.Object{}, address: a}).lookUp(ctx)
	found := l.Matches
	about := diagnostics.Subject{Type: a.Type, ID: in.Id}
	switch {
	case len(found) == 0 && (l.Unreadable != nil || errors.As(l.Doubt, &discovery.ListingError{})):
		return diagnostics.ExistenceUnknown(about, cmp.Or(l.Unreadable, l.Doubt), "")
	case len(found) == 0:
		return diagnostics.ImportAddressNotFound(about, w.Estate, "this region")
	case len(found) > 1:
		var lines []string
		for _, f := range found {
			lines = append(lines, w.candidate(f, a).Description)
		}
		return diagnostics.Ambiguous(about, lines, "")
	}
	in.Id = found[0].ImportID
	return nil
}
