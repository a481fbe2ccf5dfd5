package report

import (
	"slices"

	"github.com/zclconf/go-cty/cty"
	ctyjson "github.com/zclconf/go-cty/cty/json"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file has what an edit of the configuration must know beside the values of a difference.

// Shape is what the provider's schema declares about an argument, or about something inside it.
type Shape struct {
	// IsBlock is set for a nested block, and IsSet for a collection whose order does not matter.
	IsBlock, IsSet bool
	IsRequired     bool
	// IsComputed is set if the provider keeps the live value where the configuration has none. IsReadOnly is set if the
	// configuration cannot have one.
	IsComputed, IsReadOnly bool
	// Fields are the arguments of a block, or the attributes of the objects in a collection.
	Fields map[string]*Shape
}

// shapeOf returns the shape of an argument, or nil for a type of the native provider.
func shapeOf(i *graph.Instance, argument string) *Shape {
	return fieldsOf(source.SchemaOf(i), argument)[argument]
}

// fieldsOf returns the shapes of some arguments of a block, or of all if none is named.
func fieldsOf(b *tfplugin5.Schema_Block, names ...string) map[string]*Shape {
	out := map[string]*Shape{}
	isWanted := func(name string) bool { return len(names) == 0 || slices.Contains(names, name) }
	for _, a := range b.GetAttributes() {
		if isWanted(a.Name) {
			t, _ := ctyjson.UnmarshalType(a.Type) // the values have been decoded with this type
			s := shapeOfType(t)
			s.IsRequired, s.IsComputed, s.IsReadOnly = a.Required, a.Computed, !a.Required && !a.Optional
			out[a.Name] = s
		}
	}
	for _, n := range b.GetBlockTypes() {
		if isWanted(n.TypeName) {
			out[n.TypeName] = &Shape{IsBlock: true, IsSet: n.Nesting == tfplugin5.Schema_NestedBlock_SET, Fields: fieldsOf(n.Block)}
		}
	}
	return out
}

func shapeOfType(t cty.Type) *Shape {
	out := &Shape{IsSet: t.IsSetType()}
	if t.IsSetType() || t.IsListType() {
		t = t.ElementType()
	}
	if t.IsObjectType() {
		out.Fields = map[string]*Shape{}
		for name, inner := range t.AttributeTypes() {
			out.Fields[name] = shapeOfType(inner)
		}
	}
	return out
}

// maskerWithoutPlan hides what the names and the content of a value show to be a secret.
func maskerWithoutPlan(typeName string) *masker {
	return &masker{typeName: typeName, redact: func(text string) string { return text }}
}

// Compare returns the difference between the decoded values of an argument that no schema or plan marks as sensitive, and reports
// whether they differ. planned is the configured value with the provider's defaults.
func Compare(typeName, argument string, configured, planned, live any) (Difference, bool) {
	return maskerWithoutPlan(typeName).difference(argument, triple{configured, planned, live})
}

// MayBeSecret reports whether a difference would hide any part of a text because of its content, or of the names that lead to it.
func MayBeSecret(typeName string, names []string, text string) bool {
	m, at := maskerWithoutPlan(typeName), place{}
	for n, name := range names {
		if n < len(names)-1 {
			at = m.enter(at, name)
		} else {
			at = m.enter(at, name, text)
		}
	}
	m.mask(at, text)
	return m.masks > 0
}

// Content returns the decoded content of a text that is a JSON object or array, and any other value as it is.
func Content(value any) any {
	if content := document(value); content != nil {
		return content
	}
	return value
}
