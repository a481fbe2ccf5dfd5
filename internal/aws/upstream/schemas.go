package upstream

import (
	"encoding/json"
	"fmt"
	"maps"
	"sync"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
)

// Schemas are the schemas of a provider. Methods without an error result treat a failure to load them as a missing
// type, so call Load first.
type Schemas struct {
	load func() (*tfplugin5.GetProviderSchema_Response, error)
	// types caches the results of Type.
	types sync.Map
}

// NewSchemas returns schemas that are loaded at their first use.
func NewSchemas(load func() (*tfplugin5.GetProviderSchema_Response, error)) *Schemas {
	return &Schemas{load: sync.OnceValues(load)}
}

// Load returns all schemas. Callers must not modify them.
func (s *Schemas) Load() (*tfplugin5.GetProviderSchema_Response, error) { return s.load() }

// Taggable reports whether a resource type has configurable tags.
func (s *Schemas) Taggable(typeName string) bool {
	all, _ := s.Load()
	return IsTaggable(all.GetResourceSchemas()[typeName])
}

// Block returns the schema of a resource type, or nil.
func (s *Schemas) Block(typeName string) *tfplugin5.Schema_Block {
	all, _ := s.Load()
	return all.GetResourceSchemas()[typeName].GetBlock()
}

// Attribute returns a top-level attribute of a resource type, or nil.
func (s *Schemas) Attribute(typeName, name string) *tfplugin5.Schema_Attribute {
	for _, a := range s.Block(typeName).GetAttributes() {
		if a.Name == name {
			return a
		}
	}
	return nil
}

// IsSensitive reports whether the schema of a resource type makes the attribute at a path sensitive.
func (s *Schemas) IsSensitive(typeName string, path cty.Path) bool {
	block := s.Block(typeName)
	for _, step := range path {
		attribute, _ := step.(cty.GetAttrStep)
		for _, a := range block.GetAttributes() {
			if a.Name == attribute.Name {
				return a.Sensitive
			}
		}
		for _, nested := range block.GetBlockTypes() {
			if nested.TypeName == attribute.Name {
				block = nested.Block
			}
		}
	}
	return false
}

// Type returns the type of a resource type's values.
func (s *Schemas) Type(typeName string) (cty.Type, error) {
	if t, ok := s.types.Load(typeName); ok {
		if t, ok := t.(cty.Type); ok {
			return t, nil
		}
	}
	all, err := s.Load()
	if err != nil {
		return cty.NilType, err
	}
	t, err := ImpliedType(all.ResourceSchemas[typeName].GetBlock())
	if err != nil {
		return t, fmt.Errorf("the schema of %s: %w", typeName, err)
	}
	s.types.Store(typeName, t)
	return t, nil
}

// ImpliedType returns the type of a block's values.
func ImpliedType(b *tfplugin5.Schema_Block) (cty.Type, error) {
	parts := map[string]cty.Type{}
	for _, a := range b.GetAttributes() {
		t, err := ctyjson.UnmarshalType(a.Type)
		if err != nil {
			return cty.NilType, fmt.Errorf("%s: %w", a.Name, err)
		}
		parts[a.Name] = t
	}
	for _, n := range b.GetBlockTypes() {
		t, err := ImpliedType(n.Block)
		if err != nil {
			return cty.NilType, err
		}
		switch n.Nesting {
		case tfplugin5.Schema_NestedBlock_LIST:
			t = cty.List(t)
		case tfplugin5.Schema_NestedBlock_SET:
			t = cty.Set(t)
		case tfplugin5.Schema_NestedBlock_MAP:
			t = cty.Map(t)
		}
		parts[n.TypeName] = t
	}
	return cty.Object(parts), nil
}

// AsConfig returns a resource value without the attributes that a configuration cannot set.
func (s *Schemas) AsConfig(typeName string, o tfvalue.Object) (tfvalue.Object, error) {
	all, err := s.Load()
	if err != nil {
		return nil, err
	}
	out := maps.Clone(o)
	for _, a := range all.ResourceSchemas[typeName].GetBlock().GetAttributes() {
		if a.Computed && !a.Optional || a.Name == "id" {
			out[a.Name] = tfvalue.Null
		}
	}
	return out, nil
}

// FromState converts stored attributes to the current upstream schema. Those that no longer fit it are null.
func (s *Schemas) FromState(typeName string, dataSource bool, attributes map[string]json.RawMessage) tfvalue.Object {
	all, err := s.Load()
	if err != nil {
		return nil
	}
	var t cty.Type
	switch {
	case dataSource && all.DataSourceSchemas[typeName] != nil:
		t, err = ImpliedType(all.DataSourceSchemas[typeName].Block)
	case !dataSource && all.ResourceSchemas[typeName] != nil:
		t, err = s.Type(typeName)
	default:
		return nil
	}
	if err != nil {
		return nil
	}
	out := tfvalue.Object{}
	for name, attributeType := range t.AttributeTypes() {
		out[name] = tfvalue.Null
		if v, err := ctyjson.Unmarshal(attributes[name], attributeType); err == nil {
			if raw, err := ctymsgpack.Marshal(v, attributeType); err == nil {
				out[name] = raw
			}
		}
	}
	return out
}

// Decode decodes a value of the upstream schema.
func (s *Schemas) Decode(typeName string, o tfvalue.Object) (cty.Value, error) {
	t, err := s.Type(typeName)
	if err != nil {
		return cty.NilVal, err
	}
	out, err := o.Decode(t)
	if err != nil {
		return cty.NilVal, fmt.Errorf("decoding a value of %s: %w", typeName, err)
	}
	return out, nil
}

// DecodePair decodes two values of one type.
func (s *Schemas) DecodePair(typeName string, a, b tfvalue.Object) (x, y cty.Value, err error) {
	if x, err = s.Decode(typeName, a); err == nil {
		y, err = s.Decode(typeName, b)
	}
	return x, y, err
}

// Equal reports whether the CLI would plan no change from one value to the other.
func (s *Schemas) Equal(typeName string, a, b tfvalue.Object) (bool, error) {
	if a.Identical(b) {
		return true, nil
	}
	x, y, err := s.DecodePair(typeName, a, b)
	return err == nil && x.RawEquals(y), err
}

// Encode encodes a value of a resource type.
func (s *Schemas) Encode(typeName string, v cty.Value) (tfvalue.Object, error) {
	t, err := s.Type(typeName)
	if err != nil {
		return nil, err
	}
	out, err := tfvalue.EncodeObject(v, t)
	if err != nil {
		return nil, fmt.Errorf("encoding a value of %s: %w", typeName, err)
	}
	return out, nil
}

// Combine applies a function to two decoded values, and encodes its result.
func (s *Schemas) Combine(typeName string, a, b tfvalue.Object, f func(a, b cty.Value) cty.Value) (tfvalue.Object, error) {
	x, y, err := s.DecodePair(typeName, a, b)
	if err != nil {
		return nil, err
	}
	return s.Encode(typeName, f(x, y))
}
