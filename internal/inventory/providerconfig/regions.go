package providerconfig

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Regions returns the regions that provider blocks and resources set. The first is "" if a provider block sets none.
func Regions(e *configuration.Evaluation, listing configuration.Listing) []string {
	out := map[string]bool{}
	for name, c := range e.Root().Module.Configurations {
		if name, _, _ = strings.Cut(name, "."); name != "aws" && name != "estate" {
			continue
		}
		region := ""
		if a := c.Args["region"]; a != nil {
			v, _ := e.Root().Value(a.Expr, configuration.Repetition{})
			if v, _ = v.Unmark(); v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
				region = v.AsString()
			}
		}
		out[region] = true
	}
	if len(out) == 0 {
		out[""] = true
	}
	for _, i := range listing.Instances {
		if i.Mode != addrs.Managed || !inventory.IsAWSType(i.Address.Type) {
			continue
		}
		if v, ok := i.Module.Argument(i.Resource, i.Repetition, "region"); ok {
			if v, _ = v.Unmark(); v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
				out[v.AsString()] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(out))
}

// Regions returns the regions that the provider blocks set. The first is "" if one of them sets none.
func (p Settings) Regions() []string { return Regions(p.Evaluation, configuration.Listing{}) }

// MainRegion returns the region in which to open a session: that of most resources, or else of a provider block, or "".
func (p Settings) MainRegion(resources []inventory.StateResource) string {
	return cmp.Or(inventory.Regions(resources)[0], p.Regions()[0])
}
