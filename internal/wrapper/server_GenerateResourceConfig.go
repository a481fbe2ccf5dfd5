package wrapper

import (
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// GenerateResourceConfig serves -generate-config-out. Our arguments stay null, so they are not generated.
func (w *wrapper) GenerateResourceConfig(
	ctx context.Context, in *tfplugin5.GenerateResourceConfig_Request,
) (*tfplugin5.GenerateResourceConfig_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	if state := upstream.ObjectOf(in.State); taggable && state != nil {
		extractAdded(state)
		in.State = upstream.DynamicValue(state)
	}
	out := &tfplugin5.GenerateResourceConfig_Response{}
	if err := w.upstream.Call(ctx, "GenerateResourceConfig", in, out); err != nil {
		return nil, err
	}
	if taggable {
		out.Config = inWrapperSchema(out.Config)
	}
	return out, nil
}

// inWrapperSchema converts an upstream value that belongs to no state: it hides ownership tags and adds our attributes.
func inWrapperSchema(v *tfplugin5.DynamicValue) *tfplugin5.DynamicValue {
	o := upstream.ObjectOf(v)
	if o == nil {
		return v
	}
	o.StripTags(maps.Clone(o))
	o.Merge(extractAdded(nil))
	return upstream.DynamicValue(o)
}
