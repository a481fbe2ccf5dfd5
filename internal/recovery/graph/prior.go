package graph

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file has what an import supposes about the prior state: that an entry without a resource is not in there, and that the entry of
// a renamed block has been moved. Unrevised takes both back for the state that is stored.

// Rename is the address at which the state has the resource of another instance.
type Rename struct {
	From markers.Address
	// IsExact is set if the resource has the unique name of that instance, or all its configured values.
	IsExact bool
}

// SetGone takes the entries of some instances, whose resources no longer exist, from Prior to Gone.
func (g *Graph) SetGone(addresses map[string]bool) {
	g.Prior.Objects = slices.DeleteFunc(g.Prior.Objects, func(o tfstate.RawObject) bool {
		isGone := o.Mode == addrs.Managed && o.Deposed == "" && addresses[o.String()]
		if isGone {
			g.Gone[o.String()] = o
		}
		return isGone
	})
}

// SetRenamed moves entries of Prior to the instances that have their resources.
func (g *Graph) SetRenamed(all map[*Instance]Rename) {
	destinations := map[string]markers.Address{}
	for i, rename := range all {
		destinations[rename.From.String()], g.Renamed[i.Name] = i.Address, rename
	}
	for n, o := range g.Prior.Objects {
		if to, isMoved := destinations[o.String()]; isMoved && o.Deposed == "" {
			g.Prior.Objects[n].Address = to
		}
	}
}

// IgnoresImportBlock reports whether the stored state has a gone resource at an address, so that the CLI imports nothing there.
func (g *Graph) IgnoresImportBlock(address string) bool {
	_, isGone := g.Gone[address]
	_, isRenamed := g.Renamed[address]
	return isGone && !isRenamed
}

// Unrevised returns the objects of a rebuilt state as the backend gets them. The entry of a renamed block is at its old address, from
// which the user's moved block takes it. An entry without a resource stays, unless its instance has got another resource.
func (g *Graph) Unrevised(rebuilt []tfstate.RawObject) []tfstate.RawObject {
	out, gone := slices.Clone(rebuilt), maps.Clone(g.Gone)
	moveBack := func(o tfstate.RawObject) tfstate.RawObject {
		if rename, isMoved := g.Renamed[o.String()]; isMoved {
			o.Address = rename.From
		}
		return o
	}
	for n, o := range out {
		if _, isReplaced := gone[o.String()]; isReplaced && o.Deposed == "" {
			delete(gone, o.String())
		} else if o.Deposed == "" {
			out[n] = moveBack(o)
		}
	}
	for _, address := range slices.Sorted(maps.Keys(gone)) {
		out = append(out, moveBack(gone[address]))
	}
	return out
}
