package upstream

import (
	"errors"
	"path"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Version 6 of the plugin protocol has the messages of version 5, with the same field numbers. Only the names of some RPCs differ,
// and the schema of an attribute.

const protocol6 = 6

// renamedIn6 has the RPCs of version 6 by their names in version 5.
var renamedIn6 = map[string]string{
	"GetSchema": "GetProviderSchema", "PrepareProviderConfig": "ValidateProviderConfig", "Configure": "ConfigureProvider",
	"ValidateResourceTypeConfig": "ValidateResourceConfig", "ValidateDataSourceConfig": "ValidateDataResourceConfig", "Stop": "StopProvider",
}

// fullMethod returns the gRPC name of an RPC that is named as in version 5.
func fullMethod(protocol int, method string) string {
	if protocol != protocol6 {
		return MethodPrefix + method
	} else if renamed := renamedIn6[method]; renamed != "" {
		method = renamed
	}
	return "/tfplugin6.Provider/" + method
}

// MethodOf returns the name that version 5 has for an RPC of either version, which is named in full.
func MethodOf(full string) string {
	for before, after := range renamedIn6 {
		if after == path.Base(full) {
			return before
		}
	}
	return path.Base(full)
}

// Field numbers of version 6, in the messages Schema.Attribute and Schema.Object.
const (
	attributeNestedType, attributeWriteOnly = 10, 11
	objectAttributes, objectNesting         = 1, 3
)

// asVersion5 returns the schemas of a provider and its resource types, in which each nested attribute has an ordinary type.
func asVersion5(declared *tfplugin5.GetProviderSchema_Response) (*tfplugin5.GetProviderSchema_Response, error) {
	out := proto.CloneOf(declared)
	err := flattenBlock(out.GetProvider().GetBlock())
	for _, s := range out.ResourceSchemas {
		err = errors.Join(err, flattenBlock(s.GetBlock()))
	}
	return out, err
}

func flattenBlock(b *tfplugin5.Schema_Block) (err error) {
	for _, a := range b.GetAttributes() {
		err = errors.Join(err, flattenAttribute(a))
	}
	for _, nested := range b.GetBlockTypes() {
		err = errors.Join(err, flattenBlock(nested.GetBlock()))
	}
	return err
}

func flattenAttribute(a *tfplugin5.Schema_Attribute) error {
	return eachField(a.ProtoReflect().GetUnknown(), func(number protowire.Number, encoded, payload []byte) error {
		if number == attributeWriteOnly {
			a.WriteOnly = lastByte(encoded) != 0
		} else if number == attributeNestedType {
			return setNestedType(a, payload)
		}
		return nil
	})
}

// lastByte is the value of a field with a Boolean or a small enumeration.
func lastByte(encoded []byte) byte { return encoded[len(encoded)-1] }

// setNestedType gives an attribute the type of an encoded Schema.Object. The attribute is sensitive if any of its parts is.
func setNestedType(a *tfplugin5.Schema_Attribute, object []byte) error {
	inner := &tfplugin5.Schema_NestedBlock{TypeName: a.Name, Block: &tfplugin5.Schema_Block{}}
	err := eachField(object, func(number protowire.Number, encoded, payload []byte) error {
		if number == objectNesting { // blocks have the same numbers for their modes
			inner.Nesting = tfplugin5.Schema_NestedBlock_NestingMode(lastByte(encoded))
		}
		if number != objectAttributes {
			return nil
		}
		part := &tfplugin5.Schema_Attribute{}
		err := errors.Join(proto.Unmarshal(payload, part), flattenAttribute(part))
		inner.Block.Attributes, a.Sensitive = append(inner.Block.Attributes, part), a.Sensitive || part.Sensitive
		return err
	})
	var outer cty.Type
	if err == nil {
		outer, err = ImpliedType(&tfplugin5.Schema_Block{BlockTypes: []*tfplugin5.Schema_NestedBlock{inner}})
	}
	if err == nil {
		a.Type, err = ctyjson.MarshalType(outer.AttributeType(a.Name))
	}
	return err
}
