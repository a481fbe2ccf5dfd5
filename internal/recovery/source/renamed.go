package source

import (
	"context"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
)

// This file compares an instance with a resource that the prior state has under another address.

// UniqueName returns the arguments of a configuration or a state that only one resource in an account and region, or on a server, can
// have. It returns "" if the type has none, or if they are not known.
func UniqueName(typeName string, value tfvalue.Object) string {
	if !inventory.IsAWSType(typeName) {
		if named.InTable(typeName) == nil {
			return ""
		}
		return named.ObjectOf(typeName, value).Name
	}
	row := awstypes.Of(typeName)
	if name := identifiersOf(typeName, value).name; name != "" {
		return name
	} else if row.Untaggable() && row.Key != "" {
		return discovery.KeyOf(row, value)
	} else if len(row.Unique) == 0 {
		return ""
	}
	scalars := match.ScalarsOf(value)
	var parts []string
	for _, argument := range row.Unique[0] {
		parts = append(parts, scalars[argument])
	}
	if slices.Contains(parts, "") {
		return ""
	}
	return strings.Join(parts, " ")
}

// WouldKeep reports whether a plan changes the resource of a destroyed instance at most in place, if that moves to another instance.
// old is the request of that destroy. It returns false if the provider cannot tell.
func WouldKeep(ctx context.Context, i *graph.Instance, old *graph.Request) bool {
	moved, request := *i, *i.Request
	request.Prior, request.Private, moved.Request = old.Prior, old.Private, &request
	f, err := Of(i).Imported(ctx, &moved)
	if err != nil {
		return false
	}
	c, err := compare(ctx, i, f)
	return err == nil && len(c.Replaces) == 0 &&
		!slices.ContainsFunc(i.Known.UnknownAttributes(), func(argument string) bool { return forcesReplacement(ctx, i, f, argument) })
}
