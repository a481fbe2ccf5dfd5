package wrapper

import (
	"bytes"
	"context"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// ReadDataSource hides ownership tags from the result, and records it for address inference.
func (w *wrapper) ReadDataSource(
	ctx context.Context, in *tfplugin5.ReadDataSource_Request,
) (*tfplugin5.ReadDataSource_Response, error) {
	out := &tfplugin5.ReadDataSource_Response{}
	if err := w.upstream.Call(ctx, "ReadDataSource", in, out); err != nil {
		return nil, err
	}
	o := upstream.ObjectOf(out.State)
	if o != nil && bytes.Contains(out.State.Msgpack, []byte("tofu-")) {
		o.StripTags(tfvalue.Object{"tags": o["tags"]})
		out.State = upstream.DynamicValue(o)
	}
	w.locator.RecordDataSource(in.TypeName, upstream.ObjectOf(in.Config), o)
	return out, nil
}
