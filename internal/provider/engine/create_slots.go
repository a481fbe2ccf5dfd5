package engine

import (
	"context"
	"fmt"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// Slots bind, and addresses follow. The members of a pool that the state lacks get the free indexes in the order of their
// slots, whatever their address tags say, so that no survivor is left out while a sibling is created.

// poolBinding assigns the unmanaged members of a pool to its indexes.
type poolBinding struct {
	size uint64
	// isFixed reports the indexes that an instance in the state, or an import block, has.
	isFixed func(index uint64) bool
	byIndex map[uint64]*live
	// indexOf is the reverse of byIndex, by ID.
	indexOf map[string]uint64
	// spare are the members beyond the count, in the order of their slots.
	spare []*live
	// unused is an index from which on no instance and no member's address tag has one.
	unused uint64
}

// bindPool sets the binding for the desired address. There is none outside a pool.
func (a *lookup) bindPool(ctx context.Context) (err error) {
	pool := a.walk.poolOf(a.want.address)
	if pool == nil || a.walk.ReadOnly || a.walk.stored() == nil || a.want.mode == ownership.ExistingCreate {
		return nil
	}
	key := "slots " + a.want.address.Block().String() + " " + a.regionOf(a.s)
	a.binding, err = memo.GetContext(ctx, &a.walk.pools, key, func() (*poolBinding, error) { return a.newBinding(ctx, pool) })
	return err
}

func (a *lookup) newBinding(ctx context.Context, pool *addressing.Pool) (*poolBinding, error) {
	members, slots, err := a.unmanagedMembers(ctx)
	if err != nil {
		return nil, err
	}
	b := &poolBinding{size: pool.Size, isFixed: a.fixedIndexes(pool), byIndex: map[uint64]*live{}, indexOf: map[string]uint64{}}
	indexes, ok := markers.BindSlots(slots, b.isFixed)
	if !ok {
		return b, nil // no member is bound, so the address tags decide
	}
	for n, l := range members {
		b.byIndex[indexes[n]], b.indexOf[a.idOf(l.Key)] = l, indexes[n]
		b.unused = max(b.unused, b.size, markers.Observe(l.Tags, a.foldsCase()).Address.Index.Number+1)
	}
	for _, index := range sortedKeys(b.byIndex) {
		if b.size > 0 && index >= b.size {
			b.spare = append(b.spare, b.byIndex[index])
		}
	}
	return b, nil
}

// fixedIndexes returns a test for the indexes in the address tags of the pool's managed members.
func (a *lookup) fixedIndexes(pool *addressing.Pool) func(uint64) bool {
	w, member := a.walk, a.want.address
	isManaged := func(position uint64) bool {
		name := withIndex(member, position).String()
		return w.stored().at(name) != nil || w.isImportTarget(name)
	}
	if a.want.pool == nil {
		return isManaged
	}
	fixed := map[uint64]bool{}
	for position := range pool.Size {
		fixed[w.memberAddress(withIndex(member, position)).Index.Number] = isManaged(position)
	}
	return func(index uint64) bool { return fixed[index] }
}

// unmanagedMembers returns the members that this state lacks and could adopt, and the slot of each, which may be nil.
func (a *lookup) unmanagedMembers(ctx context.Context) (members []*live, slots []*uint32, _ error) {
	blocks := append([]markers.Address{a.want.address}, a.walk.declaration(a.want.address).MovedFrom...)
	var terms []term
	for _, estate := range a.walk.estates() {
		for _, block := range blocks {
			terms = append(terms, term{by: byMember, estate: estate, value: blockName(block)})
		}
	}
	lives, err := a.walk.index(a.kind, a.s).search(ctx, terms...)
	if err != nil {
		return nil, nil, err
	}
	for _, l := range lives {
		tags := markers.Observe(l.Tags, a.foldsCase())
		var found lookupResult
		if a.hasAddress(l, tags.Address, a.s) && !a.isManaged(l) {
			if err := a.taggedAs(l).addOwned(ctx, l, &found); err != nil {
				return nil, nil, err
			}
		}
		if found.hasAdoptable() && a.ownershipRequest().CheckAdoption(found.owned[0].Candidate) == nil {
			members, slots = append(members, found.owned[0].live), append(slots, tags.Slot)
		}
	}
	return members, slots, nil
}

// taggedAs returns a copy of the lookup for the address that a resource is tagged with.
func (a *lookup) taggedAs(l *live) *lookup {
	other := *a
	other.want.address = markers.Observe(l.Tags, a.foldsCase()).Address
	return &other
}

// isManaged reports whether the state or an import block has a resource.
func (a *lookup) isManaged(l *live) bool { return a.isInState(l) || a.importOf(a.idOf(l.Key)) != nil }

// isOfSibling reports whether a resource with the desired address belongs to another member of the pool.
func (a *lookup) isOfSibling(l *live) bool {
	b, own := a.binding, a.want.address.Index.Number
	if b == nil {
		return false
	}
	if index, isBound := b.indexOf[a.idOf(l.Key)]; isBound {
		return index != own && (!b.isFixed(own) || index < b.size)
	}
	instance := a.want.instance
	if instance.IsZero() {
		instance = a.want.address
	}
	stored := a.walk.stored()
	return a.isManaged(l) && !slices.Contains(stored.byKey[stateKey(a.Name(), a.idOf(l.Key))], stored.at(instance.String()))
}

// addBound adds the member that is bound to the desired index to the result. An instance whose resource was deleted gets a
// spare one, unless a resource has its address.
func (a *lookup) addBound(ctx context.Context, f *lookupResult) error {
	if a.binding == nil {
		return nil
	}
	l := a.binding.byIndex[a.want.address.Index.Number]
	if l == nil && f.isEmpty() && !a.want.replacing && a.binding.isFixed(a.want.address.Index.Number) {
		l = a.takeSpare()
	}
	if l == nil || slices.ContainsFunc(f.owned, func(m match) bool { return slices.Equal(m.live.Key, l.Key) }) {
		return nil
	}
	return a.taggedAs(l).addOwned(ctx, l, f)
}

// takeSpare returns the spare member that the plan has shown for this instance, or else the first that no other has taken.
func (a *lookup) takeSpare() *live {
	for _, l := range a.binding.spare {
		id := a.resourceID(a.s, l.Key)
		if a.want.plannedID != "" && a.want.plannedID != id.id {
			continue
		}
		if a.walk.spares.orPut(id, a.want.address.String) == a.want.address.String() {
			return l
		}
	}
	return nil
}

// retagSpare moves a spare member that has this instance's address to one beyond the count, before adopted gets the address.
func (c *createApply) retagSpare(ctx context.Context, adopted *live) error {
	if c.binding == nil {
		return nil
	}
	for n, l := range c.binding.spare {
		tags, own := markers.Observe(l.Tags, c.foldsCase()), c.want.address.String()
		if l.Key.String() == adopted.Key.String() || tags.Address.Index != c.want.address.Index ||
			c.walk.spares.orPut(c.resourceID(c.s, l.Key), c.want.address.String) != own {
			continue
		}
		current, err := c.recheck(ctx, l)
		if err == nil {
			_, err = c.writeTags(ctx, c.s, current, markers.Marker{
				Estate: tags.Estate, Address: withIndex(tags.Address, c.binding.unused+uint64(n)),
				Slot: tags.Slot, Binding: tags.Binding, Pending: tags.Pending,
			}, nil, nil)
		}
		if ignoreNotFound(err) != nil {
			return fmt.Errorf("taking the address from %s, a member beyond the count: %w", c.idOf(l.Key), err)
		}
	}
	return nil
}
