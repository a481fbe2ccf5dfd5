package recovery

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// Slots bind, and addresses follow. If the members of a block with count are interchangeable, the resource with the lowest
// slot gets the lowest index that the state lacks, and so on. The rest of the recovery then looks for each instance under
// the address that its resource is still tagged with.

// bindSlots sets BoundTo for the instances of each pool that has not been bound yet.
func (r *run) bindSlots(ctx context.Context) {
	if r.fetcher.Policy.IgnoresTags {
		return
	}
	pools := map[string][]*graph.Instance{}
	for _, i := range r.graph.Planned {
		if i.IsInAWS() && i.Resource != nil && i.Resource.Count != nil && i.Address.Slotted() {
			pools[i.Address.Block().String()] = append(pools[i.Address.Block().String()], i)
		}
	}
	for _, block := range slices.Sorted(maps.Keys(pools)) {
		members := pools[block]
		slices.SortFunc(members, func(a, b *graph.Instance) int { return cmp.Compare(a.Address.Index.Number, b.Address.Index.Number) })
		if lost := slices.DeleteFunc(slices.Clone(members), func(i *graph.Instance) bool { return i.IsKept() }); r.mayBind(members, lost) {
			r.bindPool(ctx, members, lost)
		}
	}
}

// mayBind reports whether a block is a pool whose lost instances have yet to be identified.
func (r *run) mayBind(members, lost []*graph.Instance) bool {
	if len(lost) == 0 || members[len(members)-1].Address.Index.Number+1 != uint64(len(members)) ||
		!r.graph.References.Interchangeable(lost[0].Address) {
		return false
	}
	return !slices.ContainsFunc(lost, func(i *graph.Instance) bool {
		return i.Found() != nil || i.Imported || i.IsBound || i.TaggedAddress().Escaped() != i.Address.Escaped() ||
			i.Known.GetString(source.IDArgument(i)) != "" || tfvalue.IsUnknown(i.Known["region"]) ||
			!i.HasKnownProvider()
	})
}

func (r *run) bindPool(ctx context.Context, members, lost []*graph.Instance) {
	first := lost[0]
	for _, i := range lost {
		i.IsBound = true
	}
	listed := r.listMembers(ctx, first)
	if len(lost) == len(members) && isInOrder(listed, len(members)) {
		return
	}
	var tagged []uint64
	var slots []*uint32
	for _, index := range slices.Sorted(maps.Keys(listed)) { // a listing may show resources that are deleted or claimed
		probe := *first
		probe.BoundTo = &index
		f, err := source.Of(first).Find(ctx, &probe, source.Tags)
		if err != nil && !problem.In(err).Has(problem.NotFound) {
			return // the lookup by address reports it
		}
		if err == nil && f.Match.Method == match.ByTag {
			tagged, slots = append(tagged, index), append(slots, markers.Observe(f.Tags, false).Slot)
		}
	}
	ranks, ok := markers.BindSlots(slots, func(uint64) bool { return false })
	if !ok {
		return
	}
	for n, rank := range ranks {
		if rank < uint64(len(lost)) {
			lost[rank].BoundTo = &tagged[n]
		}
	}
	var unused uint64
	for _, i := range lost[min(len(tagged), len(lost)):] { // these must not find a resource that another instance has
		for slices.Contains(tagged, unused) {
			unused++
		}
		i.BoundTo = new(unused)
		unused++
	}
}

// listMembers returns the slot for each index that is in the address tag of a listed resource of an instance's block.
func (r *run) listMembers(ctx context.Context, i *graph.Instance) map[uint64]*uint32 {
	blocks := append([]markers.Address{i.Address}, r.fetcher.EarlierAddresses(i)...)
	estates, out := r.fetcher.EstatesOf(i.Request.Provider.Config()), map[uint64]*uint32{}
	for _, tags := range source.Of(i).ListTags(ctx, i) {
		live := markers.Observe(tags, false)
		isOfBlock := func(a markers.Address) bool { return markers.SameAddress(a.Block(), live.Address.Block()) }
		if slices.Contains(estates, live.Estate) && live.Address.Slotted() && slices.ContainsFunc(blocks, isOfBlock) {
			out[live.Address.Index.Number] = live.Slot
		}
	}
	return out
}

// isInOrder reports whether the address tags already agree with the slots, and leave no member beyond the count.
func isInOrder(listed map[uint64]*uint32, count int) bool {
	var previous *uint32
	for index := range uint64(len(listed)) {
		slot := listed[index]
		if slot == nil || previous != nil && *slot < *previous {
			return false
		}
		previous = slot
	}
	return len(listed) <= count
}

// warnAboutBoundSlots names the recovered instances whose resource is tagged with the address of a sibling.
func (r *run) warnAboutBoundSlots(b *report.Builder) {
	var moved []string
	for _, i := range r.graph.Planned {
		if i.Found() != nil && i.BoundAddress().Index != i.Address.Index {
			moved = append(moved, fmt.Sprintf("%s (tagged as %s)", i.Name, i.BoundAddress().Index))
		}
	}
	if len(moved) > 0 {
		b.WarnAs("Slots have decided the indexes",
			"These instances of a block with count got their resources in the order of the tofu-slot tags, because the members are "+
				"interchangeable: %s. The next apply rewrites the address tags where that is needed. If you use neither the wrapper "+
				"nor the native provider, run the mark command with -readdress instead.", problem.List(moved))
	}
}
