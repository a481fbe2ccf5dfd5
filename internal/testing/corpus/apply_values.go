package main

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"
)

// This file compares values that were decoded from the JSON of a state or a plan.

// configurable returns the value of an attribute or a nested block without the parts that only the provider can set.
func configurable(schema *tfjson.SchemaBlock, name string, value any) any {
	var inner *tfjson.SchemaBlock
	var nesting tfjson.SchemaNestingMode
	switch attribute, block := schema.Attributes[name], schema.NestedBlocks[name]; {
	case attribute != nil && attribute.Computed && !attribute.Optional && !attribute.Sensitive:
		return nil
	case attribute != nil && attribute.AttributeNestedType != nil:
		inner, nesting = &tfjson.SchemaBlock{Attributes: attribute.AttributeNestedType.Attributes}, attribute.AttributeNestedType.NestingMode
	case block != nil:
		inner, nesting = block.Block, block.NestingMode
	default:
		return value
	}
	object := func(value any) any {
		return mapParts(value, func(name string, part any) any { return configurable(inner, name, part) })
	}
	if nesting == tfjson.SchemaNestingModeSingle || nesting == tfjson.SchemaNestingModeGroup {
		return object(value)
	}
	return mapParts(value, func(_ string, element any) any { return object(element) })
}

// isOptionalComputed reports whether the provider may fill in an attribute. A schema does not tell that of a nested block.
func isOptionalComputed(schema *tfjson.SchemaBlock, name string) bool {
	attribute := schema.Attributes[name]
	return attribute != nil && attribute.Computed || schema.NestedBlocks[name] != nil
}

// mapParts returns a copy of an object or a list with changed parts. The elements of a list have no name.
func mapParts(value any, change func(name string, part any) any) any {
	switch v := value.(type) {
	case map[string]any:
		out := map[string]any{}
		for name, part := range v {
			out[name] = change(name, part)
		}
		return out
	case []any:
		out := make([]any, len(v))
		for n, part := range v {
			out[n] = change("", part)
		}
		return out
	}
	return value
}

// parts returns the values in an object or a list.
func parts(value any) []any {
	if object, ok := value.(map[string]any); ok {
		return slices.Collect(maps.Values(object))
	}
	list, _ := value.([]any)
	return list
}

func member(value any, name string) any {
	object, _ := value.(map[string]any)
	return object[name]
}

// hasMark reports whether one of a plan's trees of booleans, such as after_unknown, has a true.
func hasMark(marks any) bool {
	return marks == any(true) || slices.ContainsFunc(parts(marks), hasMark)
}

// marked returns the parts of a value for which a tree of booleans has a true.
func marked(value, marks any) (found []any) {
	switch m := marks.(type) {
	case bool:
		if m {
			return []any{value}
		}
	case map[string]any:
		for _, name := range sortedKeys(m) {
			found = append(found, marked(member(value, name), m[name])...)
		}
	case []any:
		list, _ := value.([]any)
		for n := range min(len(list), len(m)) {
			found = append(found, marked(list[n], m[n])...)
		}
	}
	return slices.DeleteFunc(found, isEmpty)
}

// isEmpty reports whether a value is null or a zero value, which the plugin SDK does not tell apart.
func isEmpty(value any) bool {
	switch value.(type) {
	case map[string]any, []any:
		return len(parts(value)) == 0
	}
	return value == nil || reflect.ValueOf(value).IsZero()
}

// document returns the content of a text that is a JSON object or array, and any other value as it is.
func document(value any) any {
	text, _ := value.(string)
	var content any
	if text = strings.TrimSpace(text); strings.IndexAny(text, "{[") == 0 && json.Unmarshal([]byte(text), &content) == nil {
		return content
	}
	return value
}

func isSame(a, b any) bool {
	a, b = document(a), document(b)
	if isEmpty(a) && isEmpty(b) {
		return true
	}
	switch v := a.(type) {
	case map[string]any:
		other, ok := b.(map[string]any)
		return ok && !slices.ContainsFunc(sortedKeys(v, other), func(name string) bool { return !isSame(v[name], other[name]) })
	case []any:
		other, ok := b.([]any)
		return ok && slices.EqualFunc(v, other, isSame)
	}
	return reflect.DeepEqual(a, b)
}

// onlyGains reports whether a value still has everything that it had.
func onlyGains(was, is any) bool {
	was, is = document(was), document(is)
	switch v := was.(type) {
	case map[string]any:
		return !slices.ContainsFunc(sortedKeys(v), func(name string) bool { return !onlyGains(v[name], member(is, name)) })
	case []any:
		return !slices.ContainsFunc(v, func(element any) bool {
			return !slices.ContainsFunc(parts(is), func(other any) bool { return onlyGains(element, other) })
		})
	}
	return isEmpty(was) || isSame(was, is)
}

// contains reports whether a text occurs in a value, or in a JSON document inside that value.
func contains(value any, text string) bool {
	if own, ok := value.(string); ok && strings.Contains(own, text) {
		return true
	}
	return slices.ContainsFunc(parts(document(value)), func(part any) bool { return contains(part, text) })
}
