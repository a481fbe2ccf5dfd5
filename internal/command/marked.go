package command

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

const argTags = "tags"

// The prefixes of this provider's types and of those of hashicorp/aws.
const (
	ours   = "estate_"
	theirs = "aws_"
)

// markerTags ends the name of the function that makes markers, whatever the configuration calls the provider.
const markerTags = "::marker_tags"

func carriesMarker(typ string) bool {
	return slices.ContainsFunc(provider.Types(), func(t engine.Type) bool { return t.Tagged() && ours+t.Name() == typ })
}

// takesAddress tells whether a block says its address by arguments: one of this provider has to, one of hashicorp/aws may in our wrapper.
func takesAddress(r *configuration.Resource) bool {
	return carriesMarker(r.Type) || strings.HasPrefix(r.Type, theirs) && r.Args[configuration.AddressArgument] != nil
}

// saysAddress is what an instance says of its own address by its arguments, or by the marker in the tags of a block of hashicorp/aws; false where
// it says nothing, and need not.
func saysAddress(r configuration.ResourceInstance) (configuration.DeclaredAddress, bool) {
	tags := r.Resource.Args[argTags]
	if r.Mode == addrs.Managed && takesAddress(r.Resource) {
		return r.DeclaredAddress(), true
	}
	calls := markerCalls(tags)
	if r.Mode != addrs.Managed || !strings.HasPrefix(r.Resource.Type, theirs) || len(calls) == 0 {
		return configuration.DeclaredAddress{}, false
	}
	if said, ok := r.AddressInTags(tags); ok {
		return said, true
	}
	return r.AddressIn(tags, calls[0].Args[1]), true
}

// markerCalls are the calls of marker_tags in a block's tags.
func markerCalls(tags *hcl.Attribute) []*hclsyntax.FunctionCallExpr {
	if tags == nil {
		return nil
	}
	return slices.DeleteFunc(configuration.Calls(tags.Expr), func(call *hclsyntax.FunctionCallExpr) bool {
		return !strings.HasSuffix(call.Name, markerTags) || len(call.Args) < 2 || call.ExpandFinal
	})
}

// isOwn tells whether it is the instance's own address, as tags tell it: a number and its digits are one key there, and readers of
// markers take aws_x and estate_x for one type.
func isOwn(s configuration.DeclaredAddress, r configuration.ResourceInstance) bool {
	a, b := s.Address, r.Address
	if s.At.Name == argTags {
		a, b = asOurs(a), asOurs(b)
	}
	return a.Escaped() == b.Escaped()
}

func asOurs(a markers.Address) markers.Address {
	if name, ok := strings.CutPrefix(a.Type, theirs); ok {
		a.Type = ours + name
	}
	return a
}
