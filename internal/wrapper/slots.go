package wrapper

import (
	"cmp"
	"context"
	"maps"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

// A member of a count gets its slot tag with its other ownership tags, and keeps it. The wrapper finds resources by
// address, so a missing slot is no reason for an update, and the slot is the first tag to go at the tag limit.

// slotNote prefixes the bindings for which a refresh has found another slot than the stored state has.
const slotNote = "slot "

// slotTable has the slots in use during an apply, by block and binding.
type slotTable struct {
	mu     sync.Mutex
	blocks map[string]map[string]markers.SlotMember
	// taken has the indexes that members have or had, and shifted the blocks in which a slot differs from its index.
	taken   map[blockIndex]bool
	shifted map[string]bool
	// freed has the bindings of the resources that this apply has destroyed.
	freed sync.Map
}

type blockIndex struct {
	block string
	index uint64
}

func (t *slotTable) add(a markers.Address, binding, value string) {
	slot, err := markers.ParseSlot(value)
	if err != nil || !a.Slotted() {
		return
	}
	block := a.Block().String()
	if t.blocks[block] == nil {
		t.blocks[block] = map[string]markers.SlotMember{}
	}
	t.blocks[block][binding] = markers.SlotMember{Index: a.Index.Number, Slot: slot}
	t.taken[blockIndex{block, a.Index.Number}] = true
	t.shifted[block] = t.shifted[block] || uint64(slot) != a.Index.Number
}

// rivals returns the other members of a block, or none if they cannot keep a member from having its index as its slot.
func (t *slotTable) rivals(a markers.Address, binding string) (members []markers.SlotMember) {
	block := a.Block().String()
	if !t.shifted[block] && !t.taken[blockIndex{block, a.Index.Number}] {
		return nil
	}
	for other, member := range t.blocks[block] {
		if _, freed := t.freed.Load(other); !freed && other != binding {
			members = append(members, member)
		}
	}
	return members
}

// recordSlot tells the apply if a refresh has found another slot, or none.
func (w *wrapper) recordSlot(stored, live map[string]string) {
	if stored[markers.SlotKey] != live[markers.SlotKey] {
		w.location.Memory.Note(slotNote+stored[markers.BindingKey], cmp.Or(live[markers.SlotKey], "none"))
	}
}

// reserveSlot returns the slot for a resource: its current one, or else a free one. It returns "" if the address is not
// that of a count member.
func (w *wrapper) reserveSlot(a markers.Address, binding, current string) string {
	if !a.Slotted() {
		return ""
	}
	t := &w.slots
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.blocks == nil {
		t.blocks = map[string]map[string]markers.SlotMember{}
		t.taken, t.shifted = map[blockIndex]bool{}, map[string]bool{}
		for _, i := range w.state().Managed {
			if i.Binding != "" {
				t.add(i.Address, i.Binding, cmp.Or(w.location.Memory.Planned(slotNote+i.Binding),
					i.Private.Seen[markers.SlotKey]))
			}
		}
	}
	if _, err := markers.ParseSlot(current); err != nil {
		slot, err := markers.AssignSlot(a.Index.Number, t.rivals(a, binding))
		if err != nil {
			return "" // none is left
		}
		current = markers.FormatSlot(slot)
	}
	t.add(a, binding, current)
	return current
}

// slotFor is reserveSlot for a create or an adoption.
func (c *createRequest) slotFor(ctx context.Context, binding, current string) string {
	mayBeOutside := func() bool {
		return c.recoveryPlanned() || c.recoveryUnfinished() || c.state().Err != nil ||
			c.onExisting() == ownership.ExistingCreate
	}
	if c.address.Slotted() && current == "" && mayBeOutside() {
		memo.Value(&c.lookups, "members "+c.region+" "+c.address.Block().String(), func() bool {
			c.reserveSlotsOutsideState(ctx)
			return true
		})
	}
	return c.reserveSlot(c.address, binding, current)
}

// reserveSlotsOutsideState reserves the slots of the block's live resources that are not in the stored state.
func (c *createRequest) reserveSlotsOutsideState(ctx context.Context) {
	listing, err := c.account.List(ctx, c.typeName, c.region)
	if err != nil {
		return // the plan has reported it
	}
	blockKey := func(a markers.Address) string {
		a.Type = c.typeName // aws_x and estate_x are one type
		return a.Block().String()
	}
	byBlock := memo.Value(&c.lookups, "slotted "+c.typeName+" "+c.region, func() map[string][]string {
		out := map[string][]string{}
		for name, tags := range listing.Tags {
			if m := markers.Observe(tags, false); m.Slot != nil && !c.state().Bindings[m.Binding] {
				out[blockKey(m.Address)] = append(out[blockKey(m.Address)], name)
			}
		}
		return out
	})
	for _, name := range byBlock[blockKey(c.address)] {
		m := markers.Observe(listing.Tags[name], false)
		if !markers.SameAddress(m.Address.Block(), c.address.Block()) {
			continue
		}
		if live, err := c.resolver.ReadListed(ctx, c.query(), name); live != nil || err != nil {
			c.reserveSlot(m.Address, m.Binding, markers.FormatSlot(*m.Slot))
		}
	}
}

// withSlot adds a slot to ownership tags, if each of the resource's values has room for another tag.
func withSlot(tags map[string]string, slot, typeName string, values ...tfvalue.Object) map[string]string {
	if tags == nil || slot == "" {
		return tags
	}
	out := maps.Clone(tags)
	out[markers.SlotKey] = slot
	for _, value := range values {
		if tagrules.Refusal(typeName, value.TagCount(), out, value.GetString) != "" {
			return tags
		}
	}
	return out
}
