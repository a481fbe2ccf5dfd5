package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file adds the resources that are tagged for this state, and that no block declares.

// searchArea is a region, and a provider configuration that can destroy resources there.
type searchArea struct {
	source   graph.Provider
	provider string
	// prefix begins the provider's resource types. region is "" for the provider's own.
	prefix, region string
}

// searchAreas returns the providers' own regions first.
func (r *run) searchAreas() []searchArea {
	areas := map[string]searchArea{}
	for _, p := range r.graph.Last.Instances {
		req := p.Request.Decode()
		if !req.IsInAWS() || len(graph.UnknownSettings(req.Provider.Config())) > 0 || r.hasProviderKey(p.Provider) {
			continue
		}
		prefix, _, _ := strings.Cut(p.Address.Type, "_")
		regions := slices.Concat([]string{""}, r.Regions, []string{req.Provider.RegionOf(req.Config)})
		for _, region := range regions {
			areas[region+" "+p.Provider] = searchArea{req.Provider, p.Provider, prefix + "_", region}
		}
	}
	var out []searchArea
	for _, key := range slices.Sorted(maps.Keys(areas)) {
		out = append(out, areas[key])
	}
	return out
}

// hasProviderKey reports whether a provider block has for_each. A plan file does not name its instances.
func (r *run) hasProviderKey(provider string) bool {
	for reference, block := range r.graph.Tree.Root.Configurations {
		if _, alias, _ := strings.Cut(reference, "."); block.ForEach != nil && strings.HasSuffix(provider, "]."+alias) {
			return true
		}
	}
	return false
}

// findOrphans returns the resources that are tagged for this state with an address that nothing declares.
func (r *run) findOrphans(ctx context.Context, b *report.Builder) ([]*graph.Instance, error) {
	if !r.Orphans {
		if r.fetcher.Policy.Command == match.Recover {
			r.warnAboutOldAddresses(ctx, b)
		}
		return nil, nil
	}
	if len(r.graph.Last.Errors) > 0 {
		b.WarnLeftOut("Orphans were not included, because a failed plan does not show which instances are declared. Resolve its " +
			"errors, and run recover again.")
		return nil, nil
	}
	r.progress(Progress{Step: "Looking for orphans"})
	areas := r.searchAreas()
	if len(areas) == 0 {
		return nil, errors.New("orphans need an aws or estate provider block without for_each in the root module")
	}
	search, err := r.listOrphans(ctx, areas, b)
	if err != nil {
		return nil, fmt.Errorf("looking for orphans: %w", err)
	}
	err = r.each(ctx, "Reading orphans", search.orphans, func(ctx context.Context, i *graph.Instance) error {
		if err := r.findOrphan(ctx, i); err != nil {
			return err
		}
		return r.restoreEntry(ctx, i)
	})
	orphans := slices.DeleteFunc(search.orphans, func(i *graph.Instance) bool {
		if i.Fields() == nil {
			search.skipped[i.Name] = skipReason(i.Problem())
		}
		return i.Fields() == nil
	})
	for _, name := range slices.Sorted(maps.Keys(search.skipped)) {
		b.WarnLeftOut("%s was not included as an orphan. %s", name, search.skipped[name])
	}
	for _, i := range orphans {
		r.ledger.Flag(i, orphaned())
	}
	orderOrphans(orphans)
	return orphans, err
}

func (r *run) findOrphan(ctx context.Context, i *graph.Instance) error {
	f, err := source.Of(i).Find(ctx, i, source.Tags)
	if err == nil {
		r.ledger.found(i, f)
	}
	return err
}

func orphaned() *problem.Problem {
	return &problem.Problem{
		Outcome: problem.Orphan, Reason: "It is tagged for this state, and no block declares it.",
		Consequence: "The next apply destroys it, unless a removed block keeps it.",
		Choices: []problem.Choice{
			problem.RenamedChoice("its block"),
			problem.RunAfterPush("To keep it unmanaged", "remove it from there", "state rm "+problem.ThisInstance),
		},
	}
}

// listOrphans finds the candidates in listings, and reads none of them.
func (r *run) listOrphans(ctx context.Context, areas []searchArea, b *report.Builder) (*orphanSearch, error) {
	claimed := r.updateClaims()
	for _, i := range r.graph.Planned {
		if i.Imported && i.Request != nil { // its tags may still have an earlier address
			claimed[match.KeyOf(i.Address.Type, i.Request.Prior)] = true
		}
	}
	r.fetcher.SetClaimed(claimed)
	search := r.newOrphanSearch(b)
	for _, area := range areas {
		if err := search.list(ctx, area); err != nil {
			return nil, err
		}
	}
	search.dropMixedLocations()
	return search, nil
}

// The next steps for a resource that is not included as an orphan.
const (
	importIfOurs = " If it is this state's, declare it in a resource block and import it."
	checkOther   = " Leave it to that state. If no state manages it any more, declare it in a resource block and import it."
)

// skipReason returns why an orphan that was read is not included, and the next step.
func skipReason(p *problem.Problem) string {
	switch p.Cause {
	case problem.OtherLocation:
		return p.Reason + " If that state was moved here or no longer exists, add -anywhere."
	case problem.OtherOwner:
		return p.Reason + checkOther
	case problem.NotFound:
		return p.Reason + " It may have been deleted, and needs nothing then." + importIfOurs
	case problem.Unreadable:
		return p.Reason + " Resolve that and run recover again, or declare it in a resource block and import it."
	}
	return p.Reason + importIfOurs
}

// orderOrphans makes each orphan depend on those whose ID or ARN it contains, so that it is destroyed before them.
func orderOrphans(orphans []*graph.Instance) {
	named, dependencies := map[string]string{}, map[string][]string{}
	for _, i := range orphans {
		named[i.Found().ID()], named[i.Found().ARN] = i.Block, i.Block
	}
	var reaches func(from, to string, visited map[string]bool) bool
	reaches = func(from, to string, visited map[string]bool) bool {
		if from == to || visited[from] {
			return from == to
		}
		visited[from] = true
		return slices.ContainsFunc(dependencies[from], func(next string) bool { return reaches(next, to, visited) })
	}
	for _, i := range orphans {
		value := i.Found().State
		if s, ok := i.Request.Provider.(*source.AWS); ok { // computed attributes also name dependents
			value, _ = s.Provider.Schemas.AsConfig(i.Address.Type, value) // the schemas are loaded
		}
		texts := slices.Concat(slices.Collect(maps.Values(tfvalue.LeavesOf(value.Encode())))...)
		for _, text := range slices.Sorted(slices.Values(texts)) {
			if other := named[text]; other != "" && !reaches(other, i.Block, map[string]bool{}) {
				dependencies[i.Block] = tfvalue.Distinct(append(dependencies[i.Block], other))
			}
		}
		i.Fields().Set("dependencies", dependencies[i.Block])
	}
}
