package wrapper

import (
	"context"
	"encoding/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// UpgradeResourceState carries the added attributes past the upstream upgrade, and records the resource as managed.
func (w *wrapper) UpgradeResourceState(
	ctx context.Context, in *tfplugin5.UpgradeResourceState_Request,
) (*tfplugin5.UpgradeResourceState_Response, error) {
	taggable := w.upstream.Schemas.Taggable(in.TypeName)
	out := &tfplugin5.UpgradeResourceState_Response{}
	added := extractAdded(nil)
	if taggable {
		in.RawState, added = extractAddedFromJSON(in.RawState)
	}
	if err := w.upstream.Call(ctx, "UpgradeResourceState", in, out); err != nil {
		return out, err
	}
	o := upstream.ObjectOf(out.UpgradedState)
	if o != nil {
		w.recordManaged(in.TypeName, o, added.GetString(ownership.BindingAttribute))
	}
	if o != nil && taggable {
		o.Merge(added)
		out.UpgradedState = upstream.DynamicValue(o)
	}
	return out, nil
}

// extractAddedFromJSON is extractAdded for a stored state. One that the bare provider wrote has no added attributes.
func extractAddedFromJSON(state *tfplugin5.RawState) (*tfplugin5.RawState, tfvalue.Object) {
	added := extractAdded(nil)
	var all map[string]json.RawMessage
	if state == nil || json.Unmarshal(state.Json, &all) != nil {
		return state, added
	}
	for name := range added {
		var s string
		if json.Unmarshal(all[name], &s) == nil {
			added[name] = tfvalue.EncodeString(s)
		}
		delete(all, name)
	}
	rest, err := json.Marshal(all)
	if err != nil {
		return state, added
	}
	return &tfplugin5.RawState{Json: rest, Flatmap: state.Flatmap}, added
}
