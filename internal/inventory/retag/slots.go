package retag

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// slotPlan has the blocks with count.
type slotPlan map[string]*slotBlock

// slotBlock assigns slots once, from the tags that all its members have before any of them is written.
type slotBlock struct {
	members []inventory.StateResource
	read    func() ([]map[string]string, error)
	once    sync.Once
	// slots are by index.
	slots map[uint64]uint32
}

// planSlots covers the hashicorp/aws resources of a whole state. Native types assign their own slots.
func planSlots(ctx context.Context, s *awsclient.Session, all []inventory.StateResource) slotPlan {
	blocks := map[string][]inventory.StateResource{}
	for _, res := range all {
		if block := res.Address.Block().String(); res.Address.Slotted() && !res.IsNative() {
			blocks[block] = append(blocks[block], res)
		}
	}
	plan := slotPlan{}
	for block, members := range blocks {
		slices.SortFunc(members, func(a, b inventory.StateResource) int {
			return cmp.Compare(a.Address.Index.Number, b.Address.Index.Number)
		})
		read := func() ([]map[string]string, error) { return readTags(ctx, s, members) }
		plan[block] = &slotBlock{members: members, read: read}
	}
	return plan
}

// assignFromBatch assigns the slots of the blocks that are wholly in a batch, which then need no read of their own.
func (p slotPlan) assignFromBatch(batch []target, live tagsByARN) {
	byBlock := map[*slotBlock]map[uint64]map[string]string{}
	for _, one := range batch {
		a := one.StateResource.Address
		if b := p[a.Block().String()]; b != nil && a.Slotted() {
			if byBlock[b] == nil {
				byBlock[b] = map[uint64]map[string]string{}
			}
			byBlock[b][a.Index.Number] = live[one.Result.ARN]
		}
	}
	for b, byIndex := range byBlock {
		if len(byIndex) < len(b.members) {
			continue
		}
		var tags []map[string]string
		for _, res := range b.members {
			tags = append(tags, byIndex[res.Address.Index.Number])
		}
		b.once.Do(func() { b.slots = assignSlots(b.members, tags) })
	}
}

// of returns the slot that a resource should have, or nil if the plan has none for it.
func (p slotPlan) of(a markers.Address) *uint32 {
	b := p[a.Block().String()]
	if b == nil || !a.Slotted() {
		return nil
	}
	b.once.Do(func() {
		if tags, err := b.read(); err == nil { // a missing slot is harmless, and a duplicate is not
			b.slots = assignSlots(b.members, tags)
		}
	})
	if slot, ok := b.slots[a.Index.Number]; ok {
		return &slot
	}
	return nil
}

// assignSlots returns distinct slots for the members of a block. A member that is renamed keeps its slot if that is free.
func assignSlots(members []inventory.StateResource, tags []map[string]string) map[uint64]uint32 {
	out, taken := map[uint64]uint32{}, map[uint32]bool{}
	var assigned []markers.SlotMember
	assign := func(index uint64, slot uint32) {
		out[index], taken[slot] = slot, true
		assigned = append(assigned, markers.SlotMember{Index: index, Slot: slot})
	}
	for _, renamed := range []bool{false, true} {
		for i, res := range members {
			live := markers.Observe(tags[i], res.FoldsCase())
			if live.Slot != nil && !taken[*live.Slot] && renamed == (live.Value != res.Address.Escaped()) {
				assign(res.Address.Index.Number, *live.Slot)
			}
		}
	}
	for _, res := range members {
		index := res.Address.Index.Number
		if _, done := out[index]; done {
			continue
		}
		if slot, err := markers.AssignSlot(index, assigned); err == nil {
			assign(index, slot)
		}
	}
	return out
}
