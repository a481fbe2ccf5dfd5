package wrapper

import (
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// MoveResourceState carries the added attributes and private state to another resource type.
func (w *wrapper) MoveResourceState(
	ctx context.Context, in *tfplugin5.MoveResourceState_Request,
) (*tfplugin5.MoveResourceState_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TargetTypeName)
	out := &tfplugin5.MoveResourceState_Response{}
	raw, added := extractAddedFromJSON(in.SourceState)
	in.SourceState = raw
	n, invalid := takePrivate(in.SourceTypeName, &in.SourcePrivate)
	if invalid != nil {
		return &tfplugin5.MoveResourceState_Response{Diagnostics: invalid}, nil
	}
	if err := w.upstream.Call(ctx, "MoveResourceState", in, out); err != nil || !taggable {
		return out, err
	}
	if o := upstream.ObjectOf(out.TargetState); o != nil {
		w.recordManaged(in.TargetTypeName, o, added.GetString(ownership.BindingAttribute))
		o.Merge(added)
		out.TargetState, out.TargetPrivate = upstream.DynamicValue(o), n.Join(out.TargetPrivate)
	}
	return out, nil
}
