package wrapper

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// GetProviderSchema returns the upstream schemas with the added attributes.
func (w *wrapper) GetProviderSchema(
	context.Context, *tfplugin5.GetProviderSchema_Request,
) (*tfplugin5.GetProviderSchema_Response, error) {
	all, err := w.upstream.Schemas.Load()
	if err != nil || upstream.HasErrors(all.Diagnostics) {
		return all, err
	}
	return WrappedSchemas(all), nil
}

// WrappedSchemas returns a copy of upstream schemas with the added attributes.
func WrappedSchemas(all *tfplugin5.GetProviderSchema_Response) *tfplugin5.GetProviderSchema_Response {
	out := &tfplugin5.GetProviderSchema_Response{
		Provider: withAttributes(all.Provider, providerArguments), ResourceSchemas: map[string]*tfplugin5.Schema{},
		DataSourceSchemas: all.DataSourceSchemas, ListResourceSchemas: all.ListResourceSchemas,
		Diagnostics: all.Diagnostics,
	}
	copyUnknownFields(all, out)
	for name, s := range all.ResourceSchemas {
		if upstream.IsTaggable(s) {
			s = withAttributes(s, resourceArguments)
		}
		out.ResourceSchemas[name] = s
	}
	return out
}

// withAttributes returns a copy of a schema with more attributes.
func withAttributes(s *tfplugin5.Schema, more []*tfplugin5.Schema_Attribute) *tfplugin5.Schema {
	b := &tfplugin5.Schema_Block{
		Version: s.Block.Version, Attributes: slices.Concat(s.Block.Attributes, more), BlockTypes: s.Block.BlockTypes,
	}
	copyUnknownFields(s.Block, b)
	out := &tfplugin5.Schema{Version: s.Version, Block: b}
	copyUnknownFields(s, out)
	return out
}

// copyUnknownFields copies what tfplugin5.proto does not declare.
func copyUnknownFields(from, to proto.Message) {
	to.ProtoReflect().SetUnknown(from.ProtoReflect().GetUnknown())
}
