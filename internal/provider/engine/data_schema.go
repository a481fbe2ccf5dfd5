package engine

import (
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/mapvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	data "github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// This file derives the schema of a data source from that of its resource type.

// attrFilter is the filter block of types that have Search.
const attrFilter = "filter"

// dataSchema returns the schema of the data source: the lookup arguments, and the attributes that AWS returns, as
// computed ones. It omits lifecycle arguments and ConfigOnly attributes.
func (k *kind) dataSchema() data.Schema {
	s := data.Schema{MarkdownDescription: k.dataDoc(), Attributes: map[string]data.Attribute{}, Blocks: map[string]data.Block{}}
	for name, a := range dataAttributes(k.Attrs, k.Blocks) {
		if !k.isConfigOnly(name) {
			s.Attributes[name] = a
		}
	}
	s.Attributes[attrID] = data.StringAttribute{Computed: true, MarkdownDescription: "Identifier of the resource."}
	for _, p := range k.Identity {
		s.Attributes[p.Attr] = k.keyAttribute(p, s.Attributes[p.Attr])
	}
	if !k.Global {
		s.Attributes[attrRegion] = lookupString("Region of the resource. Defaults to the provider's.")
	}
	if k.Tagged() {
		k.addTagLookup(s.Attributes)
	}
	if k.Search != nil {
		s.Blocks[attrFilter] = filterBlock()
	}
	return s
}

// addTagLookup adds the attributes of taggable types, whose key is one attribute. Their validators allow exactly one
// kind of lookup.
func (k *kind) addTagLookup(to map[string]data.Attribute) {
	key := path.MatchRoot(k.Identity[0].Attr)
	matching := []path.Expression{path.MatchRoot(attrTags)}
	if k.Search != nil {
		matching = append(matching, path.MatchRoot(attrFilter))
	}
	to[attrAddress] = lookupString("Address that the resource is tagged with, such as `"+k.fullName()+".main`. Set it to look the resource up.", stringvalidator.ConflictsWith(append(matching, key)...))
	to[attrKey] = lookupString("Instance key of the block under `tofu_address`, where that has `for_each` or `count`.",
		stringvalidator.AlsoRequires(path.MatchRoot(attrAddress)))
	to[attrEstate] = lookupString("Estate that the resource is tagged with. Defaults to the provider's in a lookup by "+
		"`tofu_address`. A lookup by `tags`"+k.orFilter()+" searches all estates by default.", stringvalidator.ConflictsWith(key))
	to[attrBinding] = data.StringAttribute{
		Computed: true, MarkdownDescription: "Binding that the resource is tagged with. It changes with each create and adoption.",
	}
	to[attrSlot] = data.Int64Attribute{Computed: true, MarkdownDescription: "Stable number of a `count` member."}
	to[attrTags] = data.MapAttribute{
		Optional: true, Computed: true, ElementType: types.StringType, Validators: []validator.Map{mapvalidator.SizeAtLeast(1)},
		MarkdownDescription: "Tags of the resource, without ownership tags and ignored tags. Set it to look up the " +
			"resource that has all of them.",
	}
	if a, ok := to[k.Identity[0].Attr].(data.StringAttribute); ok {
		a.Validators = append(a.Validators, stringvalidator.ConflictsWith(matching...),
			stringvalidator.AtLeastOneOf(append(matching, path.MatchRoot(attrAddress))...))
		to[k.Identity[0].Attr] = a
	}
}

// keyAttribute turns a part of the key into a lookup argument.
func (k *kind) keyAttribute(p Part, shown data.Attribute) data.Attribute {
	a, _ := shown.(data.StringAttribute) // every part of a key is a string
	a.Validators = []validator.String{stringvalidator.LengthAtLeast(1)}
	a.Required, a.Optional = !k.Tagged() && !p.Optional, k.Tagged() || p.Optional
	a.Computed = !a.Required
	if k.Tagged() {
		a.MarkdownDescription += " Set it to look the resource up."
	}
	return a
}

// lookupString returns an optional lookup argument that is computed if it is not set.
func lookupString(doc string, v ...validator.String) data.StringAttribute {
	return data.StringAttribute{
		Optional: true, Computed: true, MarkdownDescription: doc, Validators: append(v, stringvalidator.LengthAtLeast(1)),
	}
}

// filterBlock has the same shape as in hashicorp/aws.
func filterBlock() data.Block {
	return data.SetNestedBlock{
		MarkdownDescription: "Filter for the service's list call. A resource must match all filters.",
		NestedObject: data.NestedBlockObject{Attributes: map[string]data.Attribute{
			"name": data.StringAttribute{Required: true, MarkdownDescription: "Name of the filter, as the service's API has it."},
			"values": data.SetAttribute{
				Required: true, ElementType: types.StringType, MarkdownDescription: "Values, of which one has to match.",
			},
		}},
	}
}

// dataDoc returns the first paragraph of the resource's description, followed by the ways to look it up.
func (k *kind) dataDoc() string {
	what, _, _ := strings.Cut(k.Doc, "\n\n")
	if !k.Tagged() {
		return what + "\n\nThe resource is read by its key."
	}
	return fmt.Sprintf("%s\n\nLook the resource up in exactly one way: by its tagged address (`tofu_address`), by `%s`, or "+
		"by `tags`%s. Exactly one resource must match. It can belong to another estate, whose state is not needed.", what, k.Identity[0].Attr, k.orFilter())
}

// orFilter continues "by tags" for types that also have filters.
func (k *kind) orFilter() string {
	if k.Search == nil {
		return ""
	}
	return " and `filter`"
}

// dataAttributes converts one level of attributes and blocks to computed attributes.
func dataAttributes(attrs map[string]schema.Attribute, blocks map[string]schema.Block) map[string]data.Attribute {
	out := map[string]data.Attribute{}
	for name, a := range attrs {
		if shown := dataAttribute(a); shown != nil {
			out[name] = shown
		}
	}
	for name, b := range blocks {
		if shown := dataOfBlock(b); shown != nil {
			out[name] = shown
		}
	}
	return out
}

// dataAttribute converts a resource attribute to a computed one. It returns nil for attribute types that no resource
// uses.
func dataAttribute(a schema.Attribute) data.Attribute {
	doc := dataDescription(a)
	switch a := a.(type) {
	case schema.BoolAttribute:
		return data.BoolAttribute{Computed: true, MarkdownDescription: doc}
	case schema.Int64Attribute:
		return data.Int64Attribute{Computed: true, MarkdownDescription: doc}
	case schema.StringAttribute:
		return data.StringAttribute{Computed: true, CustomType: a.CustomType, MarkdownDescription: doc}
	case schema.ListAttribute:
		return data.ListAttribute{Computed: true, ElementType: a.ElementType, MarkdownDescription: doc}
	case schema.SetAttribute:
		return data.SetAttribute{Computed: true, ElementType: a.ElementType, MarkdownDescription: doc}
	}
	return nil
}

// dataOfBlock converts a block to a computed nested attribute, because it cannot be configured in a data source.
func dataOfBlock(b schema.Block) data.Attribute {
	inner := func(o schema.NestedBlockObject) data.NestedAttributeObject {
		return data.NestedAttributeObject{Attributes: dataAttributes(o.Attributes, o.Blocks)}
	}
	switch b := b.(type) {
	case schema.ListNestedBlock:
		return data.ListNestedAttribute{Computed: true, MarkdownDescription: b.MarkdownDescription,
			NestedObject: inner(b.NestedObject)}
	case schema.SetNestedBlock:
		return data.SetNestedAttribute{Computed: true, MarkdownDescription: b.MarkdownDescription,
			NestedObject: inner(b.NestedObject)}
	}
	return nil
}

// dataDescription shortens the description of an argument to its first sentence. The rest is about limits and defaults,
// which matter only for setting it.
func dataDescription(a schema.Attribute) string {
	first, _, more := strings.Cut(a.GetMarkdownDescription(), ". ")
	if more && (a.IsRequired() || a.IsOptional()) {
		return first + "."
	}
	return a.GetMarkdownDescription()
}
