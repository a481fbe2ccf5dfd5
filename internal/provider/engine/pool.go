package engine

import (
	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// A pool is a block with count whose instances are interchangeable. If it does not set tofu_address, the requests for its
// members are equal, so a create cannot know its index. It takes any index that this command may create. The address tags of
// a pool are therefore a permutation of its instances' addresses, which stays as it is for as long as it is valid.

// poolOf returns the pool that an instance belongs to, or nil.
func (w *Walk) poolOf(a markers.Address) *addressing.Pool {
	if w.Locator == nil || w.Location.Test {
		return nil
	}
	return w.Locator.PoolOf(a)
}

// mayTradePlaces reports whether a resource that is tagged as one member of a pool may become the planned one.
func (w *Walk) mayTradePlaces(tagged, planned markers.Address) bool {
	return w.Locator != nil && w.Locator.MayTradePlaces(tagged, planned, w.declaration(planned).MovedFrom)
}

// memberClaim is an instance of a pool that a create has taken, in its plan or in its apply.
type memberClaim struct {
	instance string
	applying bool
}

// takeMember gives a create an instance of its pool that no other create of this walk has.
func (a *lookup) takeMember(pool *addressing.Pool, members []*addressing.Instance) diag.Diagnostic {
	a.want.pool = pool
	isApply := a.walk.mutated.Load() || a.walk.Location.Saved || a.walk.Location.Memory.Planned(plannedNote+a.fullName()) != ""
	if isApply && !a.want.applying { // Create follows at once
		return nil
	}
	for _, c := range members {
		if a.walk.members.first(memberClaim{c.Name(), a.want.applying}, true) {
			a.want.instance, a.want.address = c.Address, a.walk.memberAddress(c.Address)
			return nil
		}
	}
	if !a.want.applying { // the lookup of a plan only reports
		return nil
	}
	return Report(diagnostics.MissingAddress(a.about, addressesOf(members)))
}

// memberAddress returns the address tag for an instance whose block does not set tofu_address. Outside a pool that is the
// instance's own address.
func (w *Walk) memberAddress(instance markers.Address) markers.Address {
	pool := w.poolOf(instance)
	if pool == nil {
		return instance
	}
	if pool.Size == 0 { // without the count, no tag is known to be out of range
		if i := w.stored().at(instance.String()); i != nil && isInBlock(i.tagged, instance) {
			return i.tagged
		}
		return instance
	}
	indexes := memo.Value(&w.pools, "tags "+instance.Block().String(), func() []uint64 { return w.taggedIndexes(instance, pool.Size) })
	return withIndex(instance, indexes[instance.Index.Number])
}

// taggedIndexes returns the index in the address tag for each index of a pool. Members keep a tag that is in range. The others
// get their own index if that is free, and else the lowest free one.
func (w *Walk) taggedIndexes(member markers.Address, size uint64) []uint64 {
	indexes, isSet, isTaken := make([]uint64, size), make([]bool, size), make([]bool, size)
	assign := func(choose func(position uint64) uint64) {
		for position := range size {
			if isSet[position] {
				continue
			}
			if index := choose(position); index < size && !isTaken[index] {
				indexes[position], isSet[position], isTaken[index] = index, true, true
			}
		}
	}
	assign(func(position uint64) uint64 {
		if i := w.stored().at(withIndex(member, position).String()); i != nil && isInBlock(i.tagged, member) {
			return i.tagged.Index.Number
		}
		return size
	})
	assign(func(position uint64) uint64 { return position })
	var free uint64
	assign(func(uint64) uint64 {
		for isTaken[free] {
			free++
		}
		return free
	})
	return indexes
}

func isInBlock(a, member markers.Address) bool {
	return a.Slotted() && markers.SameAddress(a.Block(), member.Block())
}

func withIndex(a markers.Address, index uint64) markers.Address {
	a.Index = markers.Index{Kind: markers.CountIndex, Number: index}
	return a
}
