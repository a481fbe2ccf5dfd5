package upstream

import (
	"maps"
	"slices"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// This file converts between values and the messages and schemas of the plugin protocol.

// ObjectOf returns a value of a message that has passed Validate.
func ObjectOf(v *tfplugin5.DynamicValue) tfvalue.Object {
	if v == nil || tfvalue.IsNull(v.Msgpack) {
		return nil
	}
	return tfvalue.AsObject(v.Msgpack)
}

// DynamicValue returns an object for a message.
func DynamicValue(o tfvalue.Object) *tfplugin5.DynamicValue {
	return &tfplugin5.DynamicValue{Msgpack: o.Encode()}
}

// Extract removes attributes from an object and returns them.
func Extract(o tfvalue.Object, named []*tfplugin5.Schema_Attribute) tfvalue.Object {
	out := tfvalue.Object{}
	for _, a := range named {
		if v, ok := o[a.Name]; ok {
			out[a.Name] = v
			delete(o, a.Name)
		}
	}
	return out
}

// EmptyConfig returns the configuration of a block without arguments or nested blocks.
func EmptyConfig(b *tfplugin5.Schema_Block) tfvalue.Object {
	out := tfvalue.Object{}
	for _, a := range b.GetAttributes() {
		out[a.Name] = tfvalue.Null
	}
	for _, n := range b.GetBlockTypes() {
		out[n.TypeName] = tfvalue.EncodeList()
		if n.Nesting == tfplugin5.Schema_NestedBlock_SINGLE {
			out[n.TypeName] = tfvalue.Null
		}
	}
	return out
}

// IsTaggable reports whether a resource type has configurable tags.
func IsTaggable(s *tfplugin5.Schema) bool {
	return hasTagBlocks(s) || slices.ContainsFunc(s.GetBlock().GetAttributes(), func(a *tfplugin5.Schema_Attribute) bool {
		return a.Name == "tags" && a.Optional && string(a.Type) == `["map","string"]`
	})
}

func hasTagBlocks(s *tfplugin5.Schema) bool {
	return slices.ContainsFunc(s.GetBlock().GetBlockTypes(), func(b *tfplugin5.Schema_NestedBlock) bool {
		return b.TypeName == tfvalue.TagBlock && b.Nesting == tfplugin5.Schema_NestedBlock_SET
	})
}

// Only returns the attributes of a value that a schema has.
func Only(value tfvalue.Object, schema *tfplugin5.Schema_Block) tfvalue.Object {
	out, known := maps.Clone(value), EmptyConfig(schema)
	maps.DeleteFunc(out, func(name string, _ msgpack.RawMessage) bool { return known[name] == nil })
	return out
}
