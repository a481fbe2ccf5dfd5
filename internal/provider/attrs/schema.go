package attrs

import (
	"context"
	"fmt"
	"net/netip"
	"regexp"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/setvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/booldefault"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/int64default"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/stringdefault"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// The first sentence of a description defines the attribute, and any default follows. A constructor's name shows who
// sets the value: the user (Required, Optional), the user or else AWS (OptionalComputed), the user or else the default
// of hashicorp/aws (Default), or AWS (Computed).

// RequiredString returns a required string attribute.
func RequiredString(doc string, v ...validator.String) schema.StringAttribute {
	return schema.StringAttribute{Required: true, MarkdownDescription: doc, Validators: v}
}

// OptionalString returns an optional string attribute.
func OptionalString(doc string, v ...validator.String) schema.StringAttribute {
	return schema.StringAttribute{Optional: true, MarkdownDescription: doc, Validators: v}
}

// OptionalComputedString returns a string attribute that AWS sets if it is omitted.
func OptionalComputedString(doc string, v ...validator.String) schema.StringAttribute {
	return schema.StringAttribute{Optional: true, Computed: true, MarkdownDescription: doc, Validators: v}
}

// DefaultString returns a string attribute with a default. Use "" for attributes that AWS leaves empty when they are
// omitted, so that "" and null are equivalent.
func DefaultString(value, doc string, v ...validator.String) schema.StringAttribute {
	a := OptionalComputedString(doc, v...)
	a.Default = stringdefault.StaticString(value)
	return a
}

// ComputedString returns a read-only string attribute.
func ComputedString(doc string) schema.StringAttribute {
	return schema.StringAttribute{Computed: true, MarkdownDescription: doc}
}

// RequiredPolicy returns a required Policy attribute.
func RequiredPolicy(doc string, v ...validator.String) schema.StringAttribute {
	return of[policy](RequiredString(doc, v...))
}

// OptionalCIDR returns an optional CIDR attribute.
func OptionalCIDR(doc string, v ...validator.String) schema.StringAttribute {
	return of[cidr](OptionalString(doc, v...))
}

// OptionalComputedCIDR returns a CIDR attribute that AWS sets if it is omitted.
func OptionalComputedCIDR(doc string, v ...validator.String) schema.StringAttribute {
	return of[cidr](OptionalComputedString(doc, v...))
}

func of[G Grammar](a schema.StringAttribute) schema.StringAttribute {
	var g G
	a.CustomType, a.Validators = TextType[G]{}, append(a.Validators, Valid(g.check, ""))
	return a
}

// OptionalComputedBool returns a bool attribute that AWS sets if it is omitted.
func OptionalComputedBool(doc string, v ...validator.Bool) schema.BoolAttribute {
	return schema.BoolAttribute{Optional: true, Computed: true, MarkdownDescription: doc, Validators: v}
}

// DefaultBool returns a bool attribute with a default.
func DefaultBool(value bool, doc string, v ...validator.Bool) schema.BoolAttribute {
	a := OptionalComputedBool(doc, v...)
	a.Default = booldefault.StaticBool(value)
	return a
}

// OptionalInt64 returns an optional number attribute.
func OptionalInt64(doc string, v ...validator.Int64) schema.Int64Attribute {
	return schema.Int64Attribute{Optional: true, MarkdownDescription: doc, Validators: v}
}

// OptionalComputedInt64 returns a number attribute that AWS sets if it is omitted.
func OptionalComputedInt64(doc string, v ...validator.Int64) schema.Int64Attribute {
	return schema.Int64Attribute{Optional: true, Computed: true, MarkdownDescription: doc, Validators: v}
}

// OptionalComputedStrings returns a set of strings that shows what AWS has if it is omitted.
func OptionalComputedStrings(doc string) schema.SetAttribute {
	return schema.SetAttribute{
		Optional: true, Computed: true, ElementType: types.StringType, MarkdownDescription: doc,
		Validators: []validator.Set{setvalidator.NoNullValues()},
	}
}

// DefaultInt64 returns a number attribute with a default.
func DefaultInt64(value int64, doc string, v ...validator.Int64) schema.Int64Attribute {
	return schema.Int64Attribute{
		Optional: true, Computed: true, MarkdownDescription: doc, Validators: v, Default: int64default.StaticInt64(value),
	}
}

// OneBlock returns a block that may appear at most once.
func OneBlock(doc string, attributes map[string]schema.Attribute, v ...validator.List) schema.ListNestedBlock {
	return schema.ListNestedBlock{
		MarkdownDescription: doc,
		NestedObject:        schema.NestedBlockObject{Attributes: attributes},
		Validators:          append([]validator.List{listvalidator.SizeAtMost(1)}, v...),
	}
}

// OneOf accepts the given values, such as those of an SDK enumeration.
func OneOf[S ~string](values ...S) validator.String { return stringvalidator.OneOf(Texts(values)...) }

// Texts converts the values of an SDK enumeration to strings.
func Texts[S ~string](values []S) []string {
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = string(v)
	}
	return texts
}

// Validators of the library under shorter names.
var (
	// Length accepts strings whose number of characters is in a range.
	Length = stringvalidator.UTF8LengthBetween
	// Matches accepts strings that match a pattern. Its second argument describes the pattern to the user.
	Matches = stringvalidator.RegexMatches
	// Between accepts numbers in a range.
	Between = int64validator.Between
	// OneOfInt64 accepts the given numbers.
	OneOfInt64 = int64validator.OneOf
)

// NotEmpty rejects "", which hashicorp/aws treated as null. AWS would return no value, so every plan would show a
// change.
func NotEmpty() validator.String {
	return stringvalidator.RegexMatches(regexp.MustCompile(`.`), "must not be empty; null leaves it out")
}

// IsARN accepts ARNs, and "" for none.
func IsARN() validator.String {
	return Valid(func(s string) error {
		if s == "" || arn.IsARN(s) {
			return nil
		}
		return fmt.Errorf("%q is not an ARN", s)
	}, "")
}

// IPRange accepts CIDR blocks of a family, "IPv4" or "IPv6", with a prefix length from least to most.
func IPRange(family string, least, most int) validator.String {
	return Valid(func(s string) error {
		p, err := netip.ParsePrefix(s)
		if err == nil && (p.Addr().Is4() != (family == "IPv4") || p.Bits() < least || p.Bits() > most) {
			return fmt.Errorf("%q is not an %s range between /%d and /%d", s, family, least, most)
		}
		return nil // the CIDR type reports syntax errors
	}, "")
}

// Valid accepts the strings for which check returns nil. Its error ends with example, a valid line of configuration,
// unless that is "".
func Valid(check func(text string) error, example string) validator.String {
	return valid{check, example}
}

type valid struct {
	check   func(text string) error
	example string
}

func (v valid) Description(context.Context) string { return "such as " + v.example }

func (v valid) MarkdownDescription(ctx context.Context) string { return v.Description(ctx) }

func (v valid) ValidateString(_ context.Context, req validator.StringRequest, resp *validator.StringResponse) {
	if req.ConfigValue.IsNull() || req.ConfigValue.IsUnknown() {
		return
	}
	if err := v.check(req.ConfigValue.ValueString()); err != nil {
		detail := fmt.Sprintf("%s: %s.", req.Path, err)
		if v.example != "" {
			detail += "\n\nWrite, for example:\n  " + v.example
		}
		resp.Diagnostics.AddAttributeError(req.Path, "Invalid "+req.Path.String(), detail)
	}
}

// Relation is a constraint between top-level attributes and blocks. It can be a validator of a string, bool, number,
// list or set. Unknown values pass.
type Relation interface {
	validator.String
	validator.Bool
	validator.Int64
	validator.List
	validator.Set
}

// Conflicts rejects the attribute if one of the named ones is also set.
func Conflicts(names ...string) Relation { return relation(stringvalidator.ConflictsWith, names) }

// Requires rejects the attribute unless all the named ones are set.
func Requires(names ...string) Relation { return relation(stringvalidator.AlsoRequires, names) }

// AtLeastOneOf requires the attribute or one of the named ones.
func AtLeastOneOf(names ...string) Relation { return relation(stringvalidator.AtLeastOneOf, names) }

// ExactlyOneOf requires exactly one of the attribute and the named ones.
func ExactlyOneOf(names ...string) Relation { return relation(stringvalidator.ExactlyOneOf, names) }

// relation exposes that the library's path validators work for attributes of every type.
func relation(of func(...path.Expression) validator.String, names []string) Relation {
	paths := make([]path.Expression, len(names))
	for i, n := range names {
		paths[i] = path.MatchRoot(n)
	}
	return of(paths...).(Relation) //nolint:forcetypeassert,errcheck // A wrong type would panic at startup, and in every test.
}
