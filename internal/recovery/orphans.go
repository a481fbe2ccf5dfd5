package recovery

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// probeSuffix completes the name of either provider to one of its resource types.
const probeSuffix = "_vpc"

// providerProbes returns a made-up instance for each of our provider blocks in the root module. The CLI configures a
// provider only if something uses it, and all its resources may be orphans.
func (r *run) providerProbes() (out []tfstate.RawObject) {
	for reference, block := range r.tree.Root.Configurations {
		name, _, _ := strings.Cut(reference, ".")
		source := providerSource(r.tree.Root, name)
		if kind := path.Base(source); r.Orphans && block.ForEach == nil && (kind == awsProvider || kind == nativeProvider) {
			if o, err := probeOf(fmt.Sprintf("provider[%q]%s", source, reference[len(name):]), len(out)); err == nil {
				out = append(out, o)
			}
		}
	}
	return out
}

const probeID = "estate-recover-probe"

// searchArea is a region, and a provider configuration that can destroy resources there.
type searchArea struct {
	session  session
	provider string
	// prefix begins the provider's resource types. region is "" for the provider's own.
	prefix, region string
}

// searchAreas returns the providers' own regions first.
func (r *run) searchAreas() []searchArea {
	areas := map[string]searchArea{}
	for _, p := range r.last.instances {
		req := p.request.decode()
		if req == nil || len(unknownSettings(req.session.providerConfig())) > 0 || r.hasProviderKey(p.Provider) {
			continue
		}
		prefix, _, _ := strings.Cut(p.Address.Type, "_")
		regions := append([]string{""}, r.Regions...)
		if s, ok := req.session.(*awsSession); ok {
			regions = append(regions, s.RegionOf(req.config))
		} else {
			regions = append(regions, req.config.GetString("region"))
		}
		for _, region := range regions {
			areas[region+" "+p.Provider] = searchArea{req.session, p.Provider, prefix + "_", region}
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
	for reference, block := range r.tree.Root.Configurations {
		if _, alias, _ := strings.Cut(reference, "."); block.ForEach != nil && strings.HasSuffix(provider, "]."+alias) {
			return true
		}
	}
	return false
}

// findOrphans returns the resources that are tagged for this state with an address that nothing declares.
func (r *run) findOrphans(ctx context.Context) ([]*instance, error) {
	if !r.Orphans {
		if r.Matching == nil {
			r.warnAboutOldAddresses(ctx)
		}
		return nil, nil
	}
	if len(r.last.errors) > 0 {
		r.warn("Orphans were not included, because a failed plan does not show which instances are declared. Resolve its " +
			"errors, and run recover again.")
		return nil, nil
	}
	r.progress(Progress{Step: "Looking for orphans"})
	areas := r.searchAreas()
	if len(areas) == 0 {
		return nil, errors.New("orphans need an aws or estate provider block without for_each in the root module")
	}
	search, err := r.listOrphans(ctx, areas)
	if err != nil {
		return nil, fmt.Errorf("looking for orphans: %w", err)
	}
	err = r.each(ctx, "Reading orphans", search.orphans, func(ctx context.Context, i *instance) (err error) {
		if i.found, err = i.request.session.find(ctx, i); err != nil {
			return err
		}
		return restoreEntry(ctx, i)
	})
	orphans := slices.DeleteFunc(search.orphans, func(i *instance) bool {
		if i.entry == nil {
			search.skipped[i.name] = skipReason(i.problem)
		}
		return i.entry == nil
	})
	for _, name := range slices.Sorted(maps.Keys(search.skipped)) {
		r.warn("%s was not included as an orphan. %s", name, search.skipped[name])
	}
	for _, i := range orphans {
		i.problem = orphaned(i)
	}
	orderOrphans(orphans)
	return orphans, err
}

// listOrphans finds the candidates in listings, and reads none of them.
func (r *run) listOrphans(ctx context.Context, areas []searchArea) (*orphanSearch, error) {
	r.updateClaims()
	for _, i := range r.planned {
		if i.Imported && i.request != nil { // its tags may still have an earlier address
			r.claimed[keyOf(i.Address.Type, i.request.prior)] = true
		}
	}
	search := r.newOrphanSearch()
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
func skipReason(p *problem) string {
	switch p.cause {
	case OtherLocation:
		return p.reason + " If that state was moved here or no longer exists, add -anywhere."
	case OtherOwner:
		return p.reason + checkOther
	case NotFound:
		return p.reason + " It may have been deleted, and needs nothing then." + importIfOurs
	case Unreadable:
		return p.reason + " Resolve that and run recover again, or declare it in a resource block and import it."
	}
	return p.reason + importIfOurs
}

// orderOrphans makes each orphan depend on those whose ID or ARN it contains, so that it is destroyed before them.
func orderOrphans(orphans []*instance) {
	named, dependencies := map[string]string{}, map[string][]string{}
	for _, i := range orphans {
		named[i.found.ID()], named[i.found.ARN] = i.block, i.block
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
		value := i.found.State
		if s, ok := i.request.session.(*awsSession); ok { // computed attributes also name dependents
			value, _ = s.Provider.Schemas.AsConfig(i.Address.Type, value) // the schemas are loaded
		}
		texts := slices.Concat(slices.Collect(maps.Values(tfvalue.LeavesOf(value.Encode())))...)
		for _, text := range slices.Sorted(slices.Values(texts)) {
			if other := named[text]; other != "" && !reaches(other, i.block, map[string]bool{}) {
				dependencies[i.block] = tfvalue.Distinct(append(dependencies[i.block], other))
			}
		}
		i.entry.Set("dependencies", dependencies[i.block])
	}
}
