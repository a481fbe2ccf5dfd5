package attrs

import (
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// This file has the types in which a configuration can write "not set" in two ways: as null, and as a special value.

// Unsettable is an attribute type with a value that is equivalent to null.
type Unsettable interface {
	// Unset returns that value.
	Unset() tftypes.Value
}

// BlankType is the type of a string in which "" is equivalent to null. hashicorp/aws requires "" for the unused
// attributes of an object that is written as an argument instead of a block.
type BlankType struct{ basetypes.StringType }

// Unset implements Unsettable.
func (BlankType) Unset() tftypes.Value { return tftypes.NewValue(tftypes.String, "") }

// Equal implements attr.Type. The values of the type are plain strings.
func (t BlankType) Equal(other attr.Type) bool {
	_, same := other.(BlankType)
	return same || t.StringType.Equal(other)
}

// BlankCIDRType is BlankType for a CIDR.
type BlankCIDRType struct{ TextType[cidr] }

// Unset implements Unsettable.
func (BlankCIDRType) Unset() tftypes.Value { return BlankType{}.Unset() }

// Equal implements attr.Type. The values of the type are those of CIDR.
func (t BlankCIDRType) Equal(other attr.Type) bool {
	_, same := other.(BlankCIDRType)
	return same || t.TextType.Equal(other)
}

// AnyPort is how EC2 writes that a rule applies to all ports, or to all ICMP types or codes.
const AnyPort = -1

// portType is the type of a port number, in which AnyPort is equivalent to null.
type portType struct{ basetypes.Int64Type }

// Unset implements Unsettable.
func (portType) Unset() tftypes.Value { return tftypes.NewValue(tftypes.Number, AnyPort) }

// Equal implements attr.Type. The values of the type are plain numbers.
func (t portType) Equal(other attr.Type) bool {
	_, same := other.(portType)
	return same || t.Int64Type.Equal(other)
}

// OptionalPort returns an optional attribute for a port, or for an ICMP type or code.
func OptionalPort(doc string) schema.Int64Attribute {
	return schema.Int64Attribute{
		Optional: true, CustomType: portType{}, MarkdownDescription: doc, Validators: []validator.Int64{Between(AnyPort, 65535)},
	}
}
