package wrapper

import (
	"context"
	"maps"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// PrepareProviderConfig validates the provider block.
func (w *wrapper) PrepareProviderConfig(
	ctx context.Context, in *tfplugin5.PrepareProviderConfig_Request,
) (*tfplugin5.PrepareProviderConfig_Response, error) {
	config := upstream.ObjectOf(in.Config)
	added := upstream.Extract(config, providerArguments)
	in.Config = upstream.DynamicValue(config)
	out := &tfplugin5.PrepareProviderConfig_Response{}
	if err := w.upstream.Call(ctx, "PrepareProviderConfig", in, out); err != nil {
		return nil, err
	}
	_, diags := readSettings(added, func(string) string { return "" }) // Configure checks the environment
	w.report(&out.Diagnostics, diags...)
	if prepared := upstream.ObjectOf(out.PreparedConfig); prepared != nil {
		maps.Copy(prepared, added)
		out.PreparedConfig = upstream.DynamicValue(prepared)
	}
	return out, nil
}
