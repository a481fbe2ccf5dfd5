package addressing

import (
	"github.com/hashicorp/hcl/v2/hcldec"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// blockSchema is the schema of a resource, data source or provider block.
type blockSchema struct {
	mode       addrs.Mode
	name       string
	typ        cty.Type
	attributes map[string]cty.Type
	// nonSensitive are the attributes that may be recorded.
	nonSensitive []string
	blocks       hcldec.ObjectSpec
}

func newBlockSchema(b *tfplugin5.Schema_Block) (*blockSchema, error) {
	typ, err := upstream.ImpliedType(b)
	if err != nil {
		return nil, err
	}
	k := &blockSchema{typ: typ, attributes: map[string]cty.Type{}, blocks: blockSpec(b.GetBlockTypes())}
	for _, a := range b.GetAttributes() {
		k.attributes[a.Name] = typ.AttributeType(a.Name)
		if spec := attributeAsBlocks(a.Name, k.attributes[a.Name]); spec != nil && a.Optional {
			k.blocks[a.Name] = spec
		}
		if !a.Sensitive {
			k.nonSensitive = append(k.nonSensitive, a.Name)
		}
	}
	return k, nil
}

// attributeAsBlocks returns the decoder for a set of objects, which the CLIs also accept as blocks. It returns nil for other types.
func attributeAsBlocks(name string, t cty.Type) hcldec.Spec {
	if !t.IsSetType() || !t.ElementType().IsObjectType() {
		return nil
	}
	inner := hcldec.ObjectSpec{}
	for name, t := range t.ElementType().AttributeTypes() {
		inner[name] = &hcldec.AttrSpec{Name: name, Type: t}
	}
	return &hcldec.BlockSetSpec{TypeName: name, Nested: inner}
}

// blockSpec returns the decoder of nested blocks. Nesting modes that hashicorp/aws does not use are left out.
func blockSpec(types []*tfplugin5.Schema_NestedBlock) hcldec.ObjectSpec {
	out := hcldec.ObjectSpec{}
	for _, n := range types {
		inner := blockSpec(n.Block.GetBlockTypes())
		for _, a := range n.Block.GetAttributes() {
			t, err := upstream.ImpliedType(&tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{a}})
			if err == nil {
				inner[a.Name] = &hcldec.AttrSpec{Name: a.Name, Type: t.AttributeType(a.Name)}
			}
		}
		switch n.Nesting {
		case tfplugin5.Schema_NestedBlock_SINGLE:
			out[n.TypeName] = &hcldec.BlockSpec{TypeName: n.TypeName, Nested: inner}
		case tfplugin5.Schema_NestedBlock_LIST:
			out[n.TypeName] = &hcldec.BlockListSpec{TypeName: n.TypeName, Nested: inner}
		case tfplugin5.Schema_NestedBlock_SET:
			out[n.TypeName] = &hcldec.BlockSetSpec{TypeName: n.TypeName, Nested: inner}
		}
	}
	return out
}
