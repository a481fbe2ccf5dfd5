// Package declarations reads the address that a resource block declares for itself: in tofu_address and tofu_key, or in a
// call of marker_tags in its tags. Check reports wrong addresses, and the stamp command corrects them.
package declarations

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// TagsArgument is the argument that may contain a call of marker_tags.
const TagsArgument = "tags"

// MarkerTagsSuffix ends the name of the marker_tags function, whatever the provider's local name is.
const MarkerTagsSuffix = "::marker_tags"

// UsesArguments reports whether a block has arguments for its address. A taggable native type always has, and a type of
// hashicorp/aws has if it sets them for the wrapper.
func (t Types) UsesArguments(r *configuration.Resource) bool {
	return t.IsTaggableNative(r.Type) || strings.HasPrefix(r.Type, awsPrefix) && r.Args[configuration.AddressArgument] != nil
}

// Address returns the address that an instance declares in its arguments or, for hashicorp/aws, in its tags. It returns
// false if the instance has no place for one.
func (t Types) Address(r configuration.ResourceInstance) (configuration.DeclaredAddress, bool) {
	tags := r.Resource.Args[TagsArgument]
	if r.Mode == addrs.Managed && t.UsesArguments(r.Resource) {
		return r.DeclaredAddress(), true
	}
	calls := MarkerCalls(tags)
	if r.Mode != addrs.Managed || !strings.HasPrefix(r.Resource.Type, awsPrefix) || len(calls) == 0 {
		return configuration.DeclaredAddress{}, false
	}
	if declared, ok := r.AddressInTags(tags); ok {
		return declared, true
	}
	return r.AddressIn(tags, calls[0].Args[1]), true
}

// MarkerCalls returns the calls of marker_tags in a block's tags.
func MarkerCalls(tags *hcl.Attribute) []*hclsyntax.FunctionCallExpr {
	if tags == nil {
		return nil
	}
	return slices.DeleteFunc(configuration.Calls(tags.Expr), func(call *hclsyntax.FunctionCallExpr) bool {
		return !strings.HasSuffix(call.Name, MarkerTagsSuffix) || len(call.Args) < 2 || call.ExpandFinal
	})
}

// Matches reports whether an instance declares its own address. It compares them as tags do: a number and its digits are
// the same key, and readers of ownership tags treat aws_x and estate_x as one type.
func Matches(declared configuration.DeclaredAddress, r configuration.ResourceInstance) bool {
	a, b := declared.Address, r.Address
	if declared.At.Name == TagsArgument {
		a, b = AsNative(a), AsNative(b)
	}
	return a.Escaped() == b.Escaped()
}

// AsNative replaces the prefix of a type of hashicorp/aws with the native one.
func AsNative(a markers.Address) markers.Address {
	if name, ok := strings.CutPrefix(a.Type, awsPrefix); ok {
		a.Type = nativePrefix + name
	}
	return a
}
