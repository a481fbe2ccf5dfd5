package recovery

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file recovers the instances that a lookup proves.

// findResources looks up and restores the instances whose configuration has changed since they were last tried.
func (r *run) findResources(ctx context.Context) error {
	all := r.graph.Where(func(i *graph.Instance) bool { return i.Request != nil && !i.IsKept() })
	for _, i := range all {
		source.NotePlainNames(i)
		if last := r.ledger.of(i).searchedWith; !last.areOf(i) && (i.Found() == nil || identityChanged(i, tfvalue.AsObject(last.known))) {
			r.ledger.Forget(i)
			r.ledger.of(i).searchedWith, i.Evidence = inputsOf(i), nil
		}
	}
	if slices.ContainsFunc(all, func(i *graph.Instance) bool { return i.Status() == graph.Pending }) {
		r.updateClaims()
		r.bindSlots(ctx)
		if err := r.solve(ctx, match.Lookups); err != nil {
			return err
		}
	}
	r.updateClaims()
	var stale []*graph.Instance
	for _, i := range all {
		if i.Found() == nil {
			i.Evidence = slices.DeleteFunc(i.Evidence, func(value tfvalue.Object) bool { return r.fetcher.IsClaimed(i.Address.Type, value) })
		}
		if i.Found() == nil || !i.HasKnownProvider() {
			continue
		}
		r.values.MaskLostValues(i)
		if last := &r.ledger.of(i).restoredWith; !last.areOf(i) {
			if !confirmAssumptions(i, *last) {
				stale = append(stale, i)
			}
			*last = inputsOf(i)
		}
	}
	return r.each(ctx, "Reading resources", stale, r.restoreEntry)
}

func (r *run) restoreEntry(ctx context.Context, i *graph.Instance) error {
	e, err := source.Of(i).Restore(ctx, i, i.Found())
	if err == nil {
		r.ledger.restore(i, e)
	}
	return err
}

// confirmAssumptions reports whether the entry still stands, now that more arguments are known. The last restore used
// the live values for unknown arguments. If those are the configured ones, it has already compared this configuration.
func confirmAssumptions(i *graph.Instance, last inputs) bool {
	e := i.Restored()
	if e == nil || !e.IsExact() || last.provider != i.Request.Provider {
		return false
	}
	before, unknowns := tfvalue.AsObject(last.known), slices.Clone(e.Unknown)
	for name, now := range i.Known {
		if slices.Equal(now, before[name]) {
			continue
		}
		at := slices.Index(unknowns, name)
		if at < 0 || !slices.Equal(now, i.Found().State[name]) || !slices.Equal(now, e.Value[name]) {
			return false
		}
		unknowns = slices.Delete(unknowns, at, at+1)
	}
	e.Unknown = unknowns
	return true
}

// identityChanged reports whether arguments identified the resource, and one of them may have another value now.
func identityChanged(i *graph.Instance, before tfvalue.Object) bool {
	if i.IsNamed() { // its reads are kept, so a lookup of the same name costs nothing
		return i.Method() == match.ByArguments
	}
	unknowns, row := i.Known.UnknownAttributes(), awstypes.Of(i.Address.Type)
	return i.Method() == match.ByArguments && slices.ContainsFunc(awstypes.Placeholders(row.Key), func(name string) bool {
		return !i.Ignores(name) && !slices.Contains(unknowns, name) && !slices.Equal(before[name], i.Known[name])
	})
}

// findOutdated reports the kept instances that have been replaced since the prior state was written, as in a backup.
func (r *run) findOutdated(ctx context.Context) error {
	r.updateClaims()
	tagged := slices.DeleteFunc(slices.Clone(r.graph.Planned), func(i *graph.Instance) bool {
		return !i.IsKept() || !i.IsInAWS() || i.Request.Prior[graph.AllTags] == nil ||
			awstypes.Of(i.Address.Type).KeepsRevisions || !i.HasKnownProvider()
	})
	return r.each(ctx, "Checking the remaining state", tagged, func(ctx context.Context, i *graph.Instance) error {
		other, err := source.Of(i).Find(ctx, i, source.Tags) // which disregards the resources in the state
		if source.IsFatal(err) {
			return err
		}
		if problem.In(err) == nil && discovery.HidesResource(err) {
			return source.Unchecked(err)
		}
		if err == nil && other.Match.Method == match.ByTag && other.ID() != i.Request.Prior.ID() {
			return outdated(i, other.ID())
		}
		return nil
	})
}

// warnAboutPreviousEstates names the recovered instances whose resource, or its parent, may belong to a previous estate.
func (r *run) warnAboutPreviousEstates(b *report.Builder) {
	byEstate := map[string][]string{}
	for _, i := range r.graph.Planned {
		if i.IsKept() || i.Found() == nil {
			continue
		}
		for _, tags := range []map[string]string{i.Found().Tags, i.Found().ParentTags} {
			if live := markers.Observe(tags, false); r.fetcher.MayBelongToPreviousEstate(i.Request.Provider, live) {
				byEstate[live.Estate] = append(byEstate[live.Estate], i.Name)
			}
		}
	}
	for _, estate := range slices.Sorted(maps.Keys(byEstate)) {
		b.WarnAs("Resources of a previous estate",
			"These instances have resources of the previous estate %q whose tags do not name this state: %s. If another "+
				"state still manages them, delete this result, remove %[1]q from previous_estates, and run "+advice.ThisCommand+" again.",
			estate, problem.List(byEstate[estate]))
	}
}

func outdated(i *graph.Instance, id string) *problem.Problem {
	reason := fmt.Sprintf("The remaining state has %s, but %s is tagged with its address.", i.Request.Prior.ID(), id)
	return problem.Incomplete(problem.Mismatch, reason, "If the first no longer exists, the next apply may duplicate the second.",
		problem.Run("If the state is out of date, remove the instance from it and run "+advice.ThisCommand+" again",
			"state rm "+problem.ThisInstance))
}
