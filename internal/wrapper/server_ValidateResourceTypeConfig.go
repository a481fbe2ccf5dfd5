package wrapper

import (
	"context"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// ValidateResourceTypeConfig validates the added arguments, and has the upstream provider validate the rest.
func (w *wrapper) ValidateResourceTypeConfig(
	ctx context.Context, in *tfplugin5.ValidateResourceTypeConfig_Request,
) (*tfplugin5.ValidateResourceTypeConfig_Response, error) {
	out := &tfplugin5.ValidateResourceTypeConfig_Response{}
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	if !taggable {
		return out, w.upstream.Call(ctx, "ValidateResourceTypeConfig", in, out)
	}
	config := upstream.ObjectOf(in.Config)
	added := extractAdded(config)
	in.Config = upstream.DynamicValue(config)
	if err := w.upstream.Call(ctx, "ValidateResourceTypeConfig", in, out); err != nil {
		return nil, err
	}
	address, err := parseAddress(in.TypeName, added)
	about := diagnostics.Subject{Type: in.TypeName, Address: address.String()}
	switch {
	case err != nil:
		w.report(&out.Diagnostics, diagnostics.InvalidWrappedAddress(in.TypeName, err))
	// the plan validates each instance again
	case w.Estate == "" || address.IsZero() || tfvalue.IsUnknown(added[ownership.KeyAttribute]):
	default:
		if _, declared := w.declared.LoadOrStore(address.Escaped(), true); declared {
			w.report(&out.Diagnostics, diagnostics.DuplicateAddress(about))
		} else if own := w.declaration(address); !own.Actual.IsZero() && w.FindAddresses && !w.location.Test {
			w.report(&out.Diagnostics, diagnostics.AddressMismatch(about, own.Actual, own.AfterMoves))
		}
	}
	for key := range tfvalue.AsObject(config["tags"]) {
		if markers.IsKey(key, false) {
			w.report(&out.Diagnostics, diagnostics.ReservedTag(about, key))
		}
	}
	w.report(&out.Diagnostics, validateChoices(about, added)...)
	return out, nil
}

func validateChoices(about diagnostics.Subject, added tfvalue.Object) (diags []*diagnostics.Diagnostic) {
	check := func(name string, valid []string) {
		if value := added.GetString(name); value != "" && !slices.Contains(valid, value) {
			diags = append(diags, diagnostics.InvalidChoice(about, name, value, valid))
		}
	}
	check(ownership.OnExistingArgument, ownership.OnExistingValues())
	check(ownership.OnDestroyAttribute, ownership.OnDestroyValues())
	return diags
}
