// Package attrs builds the schema attributes and values of resource types.
//
// It has attribute constructors and validators (schema.go), string types with semantic equality (text.go, protocol.go,
// unset.go), and conversions between models and AWS SDK structs (this file).
//
// It has no plan modifiers, because the engine derives the effect of a change from the type's Updates.
package attrs

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// FromAWS and ToAWS pair a model field with the SDK field of the same name, ignoring case: VpcID with VpcId. A resource
// type converts the fields whose name or format differs itself.

// FromAWS copies the fields of a response, or of a part of one, into a model. A missing value becomes null, or false
// for a bool.
func FromAWS(model, response any) {
	to, from := reflect.ValueOf(model).Elem(), reflect.ValueOf(response)
	if from.Kind() == reflect.Pointer && from.IsNil() {
		from = reflect.New(from.Type().Elem())
	}
	for i := range to.NumField() {
		if f := fieldNamed(reflect.Indirect(from), to.Type().Field(i).Name); f.IsValid() {
			to.Field(i).Set(modelValue(to.Field(i), f))
		}
	}
}

func fieldNamed(in reflect.Value, name string) reflect.Value {
	return in.FieldByNameFunc(func(s string) bool { return strings.EqualFold(s, name) })
}

// modelValue converts a response field to the type of a model field.
func modelValue(to, from reflect.Value) reflect.Value {
	present, value, text := !from.IsZero(), reflect.Indirect(from), ""
	if present {
		text = value.String() // used only for strings
	}
	switch to := to.Interface().(type) {
	case types.Bool:
		return reflect.ValueOf(types.BoolValue(present && value.Bool()))
	case types.Int64:
		if !present {
			return reflect.ValueOf(to)
		}
		return reflect.ValueOf(types.Int64Value(value.Int()))
	case types.String:
		return reflect.ValueOf(String(&text))
	case interface{ fromAWS(s string) attr.Value }:
		return reflect.ValueOf(to.fromAWS(text))
	}
	// A block that appears at most once is a struct in the response, or a plain value if it has one attribute.
	blocks := reflect.MakeSlice(to.Type(), 0, 1)
	if !present {
		return blocks
	}
	block := reflect.New(to.Type().Elem())
	if value.Kind() == reflect.Struct {
		FromAWS(block.Interface(), value.Interface())
	} else {
		block.Elem().Field(0).Set(modelValue(block.Elem().Field(0), from))
	}
	return reflect.Append(blocks, block.Elem())
}

// ToAWS copies the fields of a model into a request: all of them, or only the named attributes. Like Ptr, it omits
// null, unknown and empty values.
func ToAWS(request, model any, attributes ...string) {
	to, from := reflect.ValueOf(request).Elem(), reflect.Indirect(reflect.ValueOf(model))
	for i := range from.NumField() {
		field := from.Type().Field(i)
		if f := fieldNamed(to, field.Name); f.IsValid() && (attributes == nil || slices.Contains(attributes, field.Tag.Get("tfsdk"))) {
			setRequestField(f, from.Field(i))
		}
	}
}

// setRequestField copies a model field, if it is set, into a request field.
func setRequestField(to, from reflect.Value) {
	value := requestValue(from)
	if !value.IsValid() {
		return
	}
	if to.Kind() == reflect.Pointer {
		to.Set(reflect.New(to.Type().Elem()))
		to = to.Elem()
	}
	switch block := value.Kind() == reflect.Struct; {
	case block && to.Kind() == reflect.Struct:
		ToAWS(to.Addr().Interface(), value.Interface())
	case block:
		setRequestField(to, value.Field(0))
	case to.Kind() == reflect.Struct: // EC2 wraps the bools of its Modify calls
		setRequestField(to.FieldByName("Value"), from)
	default:
		to.Set(value.Convert(to.Type()))
	}
}

func requestValue(from reflect.Value) reflect.Value {
	switch v := from.Interface().(type) {
	case types.Bool:
		return reflect.Indirect(reflect.ValueOf(v.ValueBoolPointer()))
	case types.Int64:
		return reflect.Indirect(reflect.ValueOf(v.ValueInt64Pointer()))
	case interface{ ValueString() string }:
		return reflect.Indirect(reflect.ValueOf(Ptr(v)))
	}
	if from.Len() == 0 {
		return reflect.Value{}
	}
	return from.Index(0)
}

// Ptr returns the string for a request, or nil if v is null, unknown or empty. AWS treats an absent parameter as unset,
// but usually rejects an empty one.
func Ptr(v interface{ ValueString() string }) *string {
	if s := v.ValueString(); s != "" {
		return &s
	}
	return nil
}

// String converts a string of a response. It returns null for nil and for "", which EC2 and IAM return for unset
// values.
func String[S ~string](p *S) types.String {
	if p == nil || *p == "" {
		return types.StringNull()
	}
	return types.StringValue(string(*p))
}

// SuffixLength is the length of the generated part of a name, which a prefix must leave room for.
const SuffixLength = 26

// generatedName ends in the 26 characters of a generated suffix: ours are base 32, those of hashicorp/aws
// hexadecimal.
var generatedName = regexp.MustCompile(`^(.*)([a-z2-7]{26}|[0-9a-f]{26})$`)

// PrefixOf returns the prefix that name was generated from, or null if it does not look generated. As in hashicorp/aws,
// this makes name_prefix known after an import, so that it forces no replacement.
func PrefixOf(name string) types.String {
	if m := generatedName.FindStringSubmatch(name); m != nil && m[1] != "" {
		return types.StringValue(m[1])
	}
	return types.StringNull()
}
