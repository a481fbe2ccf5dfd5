package attrs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strconv"
	"strings"

	awspolicy "github.com/hashicorp/awspolicyequivalence"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// Grammar defines which strings are valid, and which are equivalent.
type Grammar interface {
	// check returns an error if s is invalid.
	check(s string) error
	// same reports whether two valid strings are equivalent.
	same(a, b string) bool
	// canonical returns the form in which a value from AWS is saved in the state.
	canonical(s string) string
}

// Text is a string value of grammar G. It has semantic equality, so that the configured form is kept when AWS returns
// an equivalent one. The zero value is null.
type Text[G Grammar] struct{ basetypes.StringValue }

// TextType is the attribute type of Text[G].
type TextType[G Grammar] struct{ basetypes.StringType }

type (
	// Policy is an IAM policy document. Comparison ignores order, white space, and whether a single value is in a list.
	Policy = Text[policy]
	// CIDR is a range of IPv4 or IPv6 addresses, such as "10.0.0.0/16", without host bits.
	CIDR = Text[cidr]
)

var (
	_ basetypes.StringTypable                    = TextType[policy]{}
	_ basetypes.StringValuableWithSemanticEquals = Policy{}
)

// FromAWS converts a string that AWS returned. "" becomes null.
func (Text[G]) FromAWS(s string) Text[G] {
	var g G
	s = g.canonical(s)
	return Text[G]{String(&s)}
}

func (t Text[G]) fromAWS(s string) attr.Value { return t.FromAWS(s) }

// Type implements attr.Value.
func (t Text[G]) Type(context.Context) attr.Type { return TextType[G]{} }

// Equal implements attr.Value. It compares bytes.
func (t Text[G]) Equal(other attr.Value) bool {
	o, ok := other.(Text[G])
	return ok && t.StringValue.Equal(o.StringValue)
}

// StringSemanticEquals implements basetypes.StringValuableWithSemanticEquals.
func (t Text[G]) StringSemanticEquals(_ context.Context, other basetypes.StringValuable) (bool, diag.Diagnostics) {
	o, ok := other.(Text[G])
	if !ok || t.IsNull() || t.IsUnknown() || o.IsNull() || o.IsUnknown() {
		return t.Equal(other), nil
	}
	var g G
	return t.ValueString() == o.ValueString() || g.same(t.ValueString(), o.ValueString()), nil
}

// Equal implements attr.Type.
func (TextType[G]) Equal(other attr.Type) bool {
	_, ok := other.(TextType[G])
	return ok
}

// ValueType implements attr.Type.
func (TextType[G]) ValueType(context.Context) attr.Value { return Text[G]{} }

// ValueFromString implements basetypes.StringTypable.
func (TextType[G]) ValueFromString(_ context.Context, v basetypes.StringValue) (basetypes.StringValuable, diag.Diagnostics) {
	return Text[G]{v}, nil
}

// ValueFromTerraform implements attr.Type.
func (t TextType[G]) ValueFromTerraform(ctx context.Context, raw tftypes.Value) (attr.Value, error) {
	v, err := t.StringType.ValueFromTerraform(ctx, raw)
	if err != nil {
		return nil, err
	}
	s, ok := v.(basetypes.StringValue)
	if !ok {
		return nil, fmt.Errorf("a string was expected, got %T", v)
	}
	return Text[G]{s}, nil
}

type policy struct{}

func (policy) check(s string) error {
	var object map[string]any
	err := json.Unmarshal([]byte(s), &object)
	if err == nil && object == nil {
		err = errors.New("it is null")
	}
	if err != nil {
		return fmt.Errorf("%.120q is not a policy document: it must be one JSON object, such as the result of jsonencode (%w)", s, err)
	}
	return nil
}

func (policy) same(a, b string) bool {
	same, err := awspolicy.PoliciesAreEquivalent(a, b)
	return err == nil && same
}

func (policy) canonical(s string) string { return s }

type cidr struct{}

func (cidr) check(s string) error { return CheckCIDR(s) }

// CheckCIDR returns an error unless s is a CIDR block without host bits.
func CheckCIDR(s string) error {
	p, err := netip.ParsePrefix(s)
	if err != nil {
		return fmt.Errorf("%q is not a CIDR block: %w", s, err)
	}
	if p != p.Masked() {
		return fmt.Errorf("the host bits of %q are set; %s is the range that contains it", s, p.Masked())
	}
	return nil
}

func (cidr) same(a, b string) bool {
	x, errX := netip.ParsePrefix(a)
	y, errY := netip.ParsePrefix(b)
	return errX == nil && errY == nil && x.Masked() == y.Masked()
}

func (cidr) canonical(s string) string { return s }

// DNSName is a domain name. Comparison ignores case, a trailing dot, and whether a character is written as an octal
// escape such as \052.
type DNSName = Text[domain]

// RequiredDNSName returns a required DNSName attribute.
func RequiredDNSName(doc string, v ...validator.String) schema.StringAttribute {
	return of[domain](RequiredString(doc, v...))
}

// character matches one character of a domain name, or an octal escape.
var character = regexp.MustCompile(`(?s)\\[0-3][0-7]{2}|.`)

// CanonicalName normalizes a domain name: lower case, no trailing dot except for the root, and octal escapes for the
// characters that Route 53 escapes, except the asterisk of a wildcard.
func CanonicalName(name string) string {
	if name == "." {
		return name
	}
	name = character.ReplaceAllStringFunc(strings.TrimSuffix(name, "."), func(c string) string {
		if c == "." { // an escaped dot is part of a label
			return c
		}
		if code, err := strconv.ParseUint(strings.TrimPrefix(c, `\`), 8, 8); err == nil && len(c) > 1 {
			c = string([]byte{byte(code)})
		}
		if plain.MatchString(c) {
			return strings.ToLower(c)
		}
		var escaped strings.Builder
		for _, octet := range []byte(c) {
			fmt.Fprintf(&escaped, `\%03o`, octet)
		}
		return escaped.String()
	})
	if rest, ok := strings.CutPrefix(name, `\052`); ok && (rest == "" || rest[0] == '.') {
		return "*" + rest
	}
	return name
}

// plain matches what Route 53 does not escape.
var plain = regexp.MustCompile(`^[A-Za-z0-9_-]$`)

type domain struct{}

// nameLength is the maximum length of a name in Route 53, including escapes.
const nameLength = 1024

func (domain) check(s string) error {
	switch {
	case len(s) > nameLength:
		return fmt.Errorf("the name is longer than %d characters", nameLength)
	case strings.Contains(s, "..") || len(s) > 1 && strings.HasPrefix(s, "."):
		return fmt.Errorf("there is nothing between two dots of %q", s)
	}
	return nil
}

func (domain) same(a, b string) bool { return CanonicalName(a) == CanonicalName(b) }

func (domain) canonical(s string) string { return CanonicalName(s) }
