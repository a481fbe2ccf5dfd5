package discovery

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	ctymsgpack "github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file converts what a listing shows to the values of a resource.

// candidatesOf converts the items of a listing, and keeps their order.
func (r *Resolver) candidatesOf(q Query, items []Item, complete bool) *Candidates {
	out, seen := &Candidates{Complete: complete}, map[string]bool{}
	var schema cty.Type
	if r.Provider != nil {
		schema, _ = r.Provider.Schemas.Type(q.Type) // without it, Listed has every attribute as text
	}
	for _, item := range items {
		if item.Denied {
			out.Denied++
		}
		name := cmp.Or(DisplayID(item.ImportID), item.ARN)
		if item.IsDeleted {
			out.deleted = append(out.deleted, item)
		}
		if name == "" || seen[name] || item.Omitted || item.IsDeleted {
			continue
		}
		seen[name] = true
		attributes := argumentsInARN(q.Type, item.ARN)
		maps.Copy(attributes, item.Attributes)
		c := &Candidate{Name: name, IsDefault: item.IsDefault, importID: item.ImportID, Listed: encodeListed(schema, attributes), attributes: item.Attributes}
		for name, list := range item.Lists {
			if !schema.IsObjectType() || schema.HasAttribute(name) {
				c.Listed[name] = encodeStrings(list)
			}
		}
		if item.Tags != nil && schema.IsObjectType() && schema.HasAttribute("tags_all") {
			visible := maps.Clone(item.Tags)
			maps.DeleteFunc(visible, func(key, _ string) bool { return strings.HasPrefix(key, "aws:") })
			c.Listed["tags_all"], _ = msgpack.Marshal(visible) // a map of strings can always be encoded
		}
		out.All = append(out.All, c)
	}
	return out
}

// argumentsInARN returns an ARN and those of its parts that a read is sure to return in the same form. A parent is left
// out, because an argument may name it in several ways.
func argumentsInARN(typeName, name string) map[string]string {
	out := map[string]string{}
	if name == "" {
		return out
	}
	out["arn"] = name
	if _, err := imports.Of(typeName, name); err != nil {
		return out
	}
	for argument, value := range imports.Parts(typeName, name) {
		if slices.Contains(nameArguments, argument) || strings.HasSuffix(argument, "_name") && argument != "event_bus_name" {
			out[argument] = value
		}
	}
	return out
}

// encodeListed converts text to the types of a schema's attributes, and drops what does not fit. "" becomes null.
func encodeListed(schema cty.Type, attributes map[string]string) tfvalue.Object {
	out := tfvalue.Object{}
	for name, text := range attributes {
		t := cty.String
		if schema.IsObjectType() {
			if !schema.HasAttribute(name) {
				continue
			}
			t = schema.AttributeType(name)
		}
		if text == "" {
			out[name] = tfvalue.Null
		} else if v, err := convert.Convert(cty.StringVal(text), t); err == nil {
			out[name], _ = ctymsgpack.Marshal(v, t) // the value has the type
		}
	}
	return out
}

func encodeStrings(list []string) msgpack.RawMessage {
	raw, _ := msgpack.Marshal(list) // strings always encode
	return raw
}
