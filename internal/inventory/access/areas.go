package access

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
)

// Areas returns the accounts of resources that have been assigned, each with the regions of its resources. main is the
// session that Assign has returned.
func (a *Accounts) Areas(main *awsclient.Session, known []inventory.StateResource) []inventory.Area {
	return a.finish(areasOf(main, known))
}

// DeclaredAreas is like Areas, but adds the accounts and regions of the provider blocks that manage resources, and of
// further blocks. "" is the environment.
func (a *Accounts) DeclaredAreas(
	ctx context.Context, main *awsclient.Session, known []inventory.StateResource, further ...string,
) []inventory.Area {
	out, blocks := areasOf(main, known), a.Settings.ManagedRegions()
	for _, block := range further {
		blocks[block] = append(blocks[block], "")
	}
	for _, block := range slices.Sorted(maps.Keys(blocks)) {
		access := a.Of(ctx, block)
		if e, ok := errors.AsType[*Error](access.Err); ok && e.Block != "" {
			a.warn(e.Summary, e.Diagnostic().Detail)
		}
		if access.Err != nil {
			continue
		}
		area := out.of(access.Session)
		for _, region := range blocks[block] {
			area.Regions = append(area.Regions, cmp.Or(region, access.Session.Region))
		}
	}
	return a.finish(out)
}

// areas has one area for each account. Its session is that of the first block that reaches it.
type areas []*inventory.Area

func (all *areas) of(s *awsclient.Session) *inventory.Area {
	i := slices.IndexFunc(*all, func(a *inventory.Area) bool { return a.Session.Account == s.Account })
	if i < 0 {
		i, *all = len(*all), append(*all, &inventory.Area{Session: s})
	}
	return (*all)[i]
}

func areasOf(main *awsclient.Session, known []inventory.StateResource) (out areas) {
	out.of(main)
	for _, res := range known {
		area := out.of(cmp.Or(res.Access.Session, main))
		if area.Known = append(area.Known, res); res.Region != "" && res.Access.Err == nil && !slices.Contains(area.Regions, res.Region) {
			area.Regions = append(area.Regions, res.Region)
		}
	}
	return out
}

func (a *Accounts) finish(all areas) (out []inventory.Area) {
	for _, area := range all {
		switch {
		case len(a.Regions) > 0:
			area.Regions = a.Regions
		case len(area.Regions) == 0:
			area.Regions = []string{area.Session.Region}
		default:
			area.Regions = slices.Compact(slices.Sorted(slices.Values(area.Regions)))
		}
		out = append(out, *area)
	}
	return out
}
